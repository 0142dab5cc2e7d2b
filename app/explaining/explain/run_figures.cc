#include "app/explaining/explain/run_figures.h"

#include <algorithm>

#include "app/simulation/analysis/facts.h"
#include "kv/command.h"

namespace explain {
namespace {

std::optional<TrafficKind> traffic_kind(const sim::Fact& fact) {
  const std::string_view type = fact.message_type;
  if (type.starts_with("append")) return TrafficKind::kAppend;
  if (type.starts_with("heartbeat")) return TrafficKind::kHeartbeat;
  if (type.find("vote") != std::string_view::npos) return TrafficKind::kVote;
  if (type.starts_with("snapshot")) return TrafficKind::kSnapshot;
  if (type == "request" || type == "reply") return TrafficKind::kClient;
  return std::nullopt;
}

}  // namespace

void RunFigures::update(const std::deque<sim::Fact>& facts, const sim::ClusterView& view) {
  // Time went back or the branch changed, so the collected data is invalid.
  if (facts.empty() || facts.back().id < seen_ || facts.front().id < oldest_ ||
      view.requests.size() < requests_) {
    *this = {};
    if (facts.empty()) return;
  }
  if (oldest_ == 0 || facts.front().id > seen_ + 1) {
    // A jump ahead leaves a gap in the facts, so start over.
    *this = {};
    first_ = facts.front().at;
  }
  oldest_ = facts.front().id;
  requests_ = view.requests.size();
  for (auto fact = analysis::fact_after(facts, seen_); fact != facts.end(); ++fact) take(*fact);
  seen_ = facts.back().id;
}

void RunFigures::take(const sim::Fact& fact) {
  if (fact.node.value != 0 && fact.kind != sim::FactKind::kSend &&
      fact.kind != sim::FactKind::kReceive)
    hold(fact);
  switch (fact.kind) {
    case sim::FactKind::kApply:
      applied(fact);
      break;
    case sim::FactKind::kSend:
      counted(fact);
      if (fact.to.client != 0) answers_[fact.to.client].push_back({fact.at, fact.term});
      break;
    case sim::FactKind::kAppend:
      if (fact.role != raft::Role::kLeader) break;
      for (const raft::EntryPtr& entry : fact.entries) {
        // Skip the empty entry that starts a term, because no client waits for it.
        if (!entry->data.empty() && entry->term == fact.term)
          waiting_[{entry->index, entry->term}] = fact.at;
      }
      break;
    case sim::FactKind::kCommit:
      if (fact.role != raft::Role::kLeader) break;
      if (commits_.empty() || commits_.back().first < fact.commit)
        commits_.emplace_back(fact.commit, fact.at);
      break;
    default:
      break;
  }
}

void RunFigures::hold(const sim::Fact& fact) {
  std::vector<Held>& steps = held_[fact.node];
  Held now = steps.empty() ? Held{} : steps.back();
  now.at = fact.at;
  now.last = fact.last;
  now.commit = fact.commit;
  now.leads = fact.role == raft::Role::kLeader;
  now.term = fact.term;
  if (fact.kind == sim::FactKind::kStart || fact.kind == sim::FactKind::kRestart)
    now.first = raft::next_index(fact.base);
  if (fact.kind == sim::FactKind::kSnapshot) now.first = raft::next_index(fact.core.index);
  if (fact.kind == sim::FactKind::kApply) {
    for (const raft::EntryPtr& entry : fact.entries) {
      if (entry->type != raft::EntryType::kNormal || entry->data.empty()) continue;
      const auto command = kv::decode(entry->data);
      if (command && command->op == kv::Op::kCompact)
        now.first = std::max(now.first, raft::next_index(command->compact_index));
    }
  }
  if (!steps.empty()) {
    const Held& before = steps.back();
    if (before.first == now.first && before.last == now.last && before.commit == now.commit &&
        before.leads == now.leads && before.term == now.term)
      return;
    if (before.at == now.at) {
      steps.back() = now;
      return;
    }
  }
  steps.push_back(now);
}

void RunFigures::settle(const raft::Entry& entry, bool is_new_write) {
  if (entry.index <= settled_) return;
  settled_ = entry.index;
  const auto appended = waiting_.find({entry.index, entry.term});
  const auto commit =
      std::lower_bound(commits_.begin(), commits_.end(), entry.index,
                       [](const auto& known, raft::Index index) { return known.first < index; });
  if (is_new_write && appended != waiting_.end() && commit != commits_.end()) {
    latencies_.push_back(
        {commit->second, commit->second.millis - appended->second.millis, entry.term});
  }
  // Once this entry is applied, no other entry at or below its index can be committed.
  waiting_.erase(waiting_.begin(), waiting_.upper_bound({entry.index, raft::Term{UINT64_MAX}}));
}

void RunFigures::applied(const sim::Fact& fact) {
  for (const raft::EntryPtr& entry : fact.entries) {
    // The entries of a trace cannot be decoded. They count as writes.
    bool is_new_write = entry->type == raft::EntryType::kNormal && !entry->data.empty();
    if (const auto command = kv::decode(entry->data); is_new_write && command) {
      is_new_write = command->op != kv::Op::kCompact && !kv::is_read(command->op);
      const Effect effect{fact.at, entry->term, entry->index};
      if (command->client != 0 &&
          !effects_.try_emplace({command->client, command->sequence}, effect).second)
        is_new_write = false;
    }
    settle(*entry, is_new_write);
  }
}

void RunFigures::counted(const sim::Fact& fact) {
  const auto kind = traffic_kind(fact);
  if (!kind) return;
  std::vector<Traffic>& all = traffic_[static_cast<std::size_t>(*kind)];
  const std::uint64_t tick = fact.at.millis / 1000;
  const raft::Term term = *kind == TrafficKind::kClient ? raft::Term{} : fact.term;
  if (!all.empty() && all.back().tick == tick && all.back().term == term) {
    ++all.back().count;
    return;
  }
  all.push_back({tick, term, 1});
}

std::optional<RunFigures::Effect> RunFigures::effect_of(const sim::RequestView& request) const {
  const auto found = effects_.find({request.client, request.sequence});
  if (found != effects_.end()) return found->second;
  // A read that bypasses the log has no entry. It takes effect when the node sends its reply.
  if (!request.returned || request.outcome != sim::Outcome::kOk) return std::nullopt;
  const auto answers = answers_.find(request.client);
  if (answers == answers_.end()) return std::nullopt;
  const auto behind =
      std::upper_bound(answers->second.begin(), answers->second.end(), *request.returned,
                       [](sim::Instant at, const Effect& answer) { return at < answer.at; });
  if (behind == answers->second.begin()) return std::nullopt;
  const Effect& answer = *std::prev(behind);
  if (answer.at < request.called) return std::nullopt;
  return answer;
}

}  // namespace explain
