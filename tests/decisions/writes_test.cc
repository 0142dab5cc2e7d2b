// Compares the writes and the reads of the record with what the cluster shows.
#include <map>
#include <set>
#include <tuple>

#include "tests/decisions/runs.h"

namespace decisions {
namespace {

using enum ValueKind;
using Place = std::tuple<ValueKind, std::uint64_t, std::uint64_t>;  // the members of a Value
using Numbers = std::map<Place, std::uint64_t>;                     // what is missing is 0

std::uint64_t number_at(const Numbers& numbers, const Place& place) {
  const auto found = numbers.find(place);
  return found != numbers.end() ? found->second : 0;
}

// A write for follower 0 is for all followers.
void take_writes(const Decision& decision, Numbers& written) {
  for (const Write& write : decision.writes) {
    const auto [kind, owner, which] = write.value;
    if (kind == kMatch && which == 0)
      written.erase(written.lower_bound({kind, owner, 0}),
                    written.lower_bound({kind, owner + 1, 0}));
    written[{kind, owner, which}] = write.now;
  }
}

raft::Role role_in_core(sim::RoleName role) {
  using enum sim::RoleName;
  if (role == kLeader) return raft::Role::kLeader;
  if (role == kCandidate) return raft::Role::kCandidate;
  return role == kPreCandidate ? raft::Role::kPreCandidate : raft::Role::kFollower;
}

// Reports each kind of fault once for a run.
class Faults {
 public:
  void add(std::uint64_t event, const std::string& what, const Place& place, std::uint64_t shown,
           std::uint64_t written) {
    const auto [kind, owner, which] = place;
    if (!reported_.emplace(what, kind).second) return;
    ADD_FAILURE() << what << ": kind " << static_cast<int>(kind) << "\n  at " << owner << "/"
                  << which << " in event " << event << " is " << shown << ", and the record has "
                  << written;
  }

 private:
  std::set<std::pair<std::string, ValueKind>> reported_;
};

class WriteAudit {
 public:
  void after_event(session::Session& session) {
    const sim::ClusterView& view = session.view();
    event_ = view.position.events;
    decided_.clear();
    session.decisions().each(only(event_), {}, [this](const Decision& one) { take(one); });
    for (const sim::NodeView& node : view.nodes) compare(node);
    for (const sim::LinkView& link : view.links) {
      compare({kCut, end_number(link.from), end_number(link.to)}, link.cut);
      compare({kHeld, end_number(link.from), end_number(link.to)}, link.held);
    }
    for (const std::uint64_t id : std::exchange(open_, view.open_requests)) {
      const sim::Outcome outcome = view.requests[id - 1].outcome;
      if (outcome != sim::Outcome::kPending)
        compare({kAnswer, 0, id}, static_cast<std::uint64_t>(outcome));
    }
  }

 private:
  void take(const Decision& decision) {
    const std::string name(decision.info().name);
    if (!is_reported(decision.rule)) faults_.add(event_, "no rule reports " + name, {}, 0, 0);
    for (const Write& write : decision.writes) {
      const auto [kind, owner, which] = write.value;
      if (!decision.effect().writes.has_any(kind))
        faults_.add(event_, name + " does not declare a write", {kind, owner, which}, 0, write.now);
    }
    take_writes(decision, written_);
    decided_.push_back(decision);
  }

  void compare(const Place& place, std::uint64_t shown) {
    const std::uint64_t written = number_at(written_, place);
    if (written == shown) return;
    std::string rules;
    for (const Decision& one : decided_) rules += " " + std::string(one.info().name);
    faults_.add(event_, "a change has no write, after" + rules, place, shown, written);
    written_[place] = shown;
  }

  void compare(const sim::NodeView& node) {
    const std::uint64_t id = node.id.value;
    for (const auto& [kind, shown] : std::initializer_list<std::pair<ValueKind, std::uint64_t>>{
             {kRunning, static_cast<std::uint64_t>(node.state)},
             {kRole, static_cast<std::uint64_t>(role_in_core(node.role))},
             {kTerm, node.term.value},
             {kVote, node.vote.value},
             {kLeader, node.leader.value},
             {kLog, node.last.value},
             {kStored, node.durable.value},
             {kCommit, node.commit.value},
             {kApplied, node.applied.value},
             {kFirst, node.first.value},
             {kMembers, members_number(node.config)},
             {kTransfer, node.transferee.value}})
      compare({kind, id, 0}, shown);
    for (const sim::ProgressView& peer : node.progress)
      compare({kMatch, id, peer.node.value}, peer.progress.match.value);
    if (std::ranges::any_of(decided_, [&](const auto& one) { return one.who.node == node.id; }) ||
        node.rows->size() != rows_[id].size())
      compare_keys(node);
  }

  // A start, a stop, damage and a snapshot replace the whole store, and do not list its keys.
  void compare_keys(const sim::NodeView& node) {
    const bool is_replaced = std::ranges::any_of(decided_, [&](const Decision& one) {
      const bool writes_there = std::ranges::any_of(
          one.writes, [&](const Write& write) { return write.value.owner == node.id.value; });
      return writes_there && one.effect().writes.has_any(kKey) &&
             (one.entries.empty() || one.write_of(kRunning) != nullptr);
    });
    std::map<std::string, std::uint64_t>& rows = rows_[node.id.value];
    for (auto& [key, index] : rows) index = 0;
    for (const auto& [key, row] : *node.rows) rows[key] = row.index.value;
    for (const auto& [key, index] : rows) {
      const Place place{kKey, node.id.value, key_number(key)};
      if (is_replaced) written_[place] = index;
      compare(place, index);
    }
    std::erase_if(rows, [](const auto& row) { return row.second == 0; });
  }

  std::uint64_t event_ = 0;
  std::vector<Decision> decided_;  // in that event
  Numbers written_;
  std::map<std::uint64_t, std::map<std::string, std::uint64_t>> rows_;  // by node
  std::vector<std::uint64_t> open_;
  Faults faults_;
};

void audit_writes(std::uint64_t seed) {
  session::Session session =
      *session::Session::replay(swarm_of(seed).session.recording(), session::AtEvent{0});
  WriteAudit audit;
  audit.after_event(session);
  while (session.position().events < session.tip().events && session.step_event())
    audit.after_event(session);
}

TEST(DecisionWrites, EveryChangeHasADecisionWhoseRuleDeclaresIt) { for_each_seed(6, audit_writes); }

TEST(DecisionWrites, ASnapshotTakesBackAStoredEntryAtItsIndex) { audit_writes(90368); }

// Returns nullopt for a value that the rule has not noted as a number.
std::optional<std::uint64_t> number_seen(const Decision& decision, const Value& value) {
  const Seen& seen = decision.seen;
  if (std::holds_alternative<WorldRule>(decision.rule)) {
    const auto* loss = std::get_if<sim::Loss>(&decision.detail);
    if (value.kind == kCut && loss != nullptr && *loss == sim::Loss::kCut) return 1;
    return std::nullopt;
  }
  const bool of_core = std::holds_alternative<raft::Rule>(decision.rule);
  const std::map<ValueKind, std::optional<std::uint64_t>> numbers = {
      {kRole, static_cast<std::uint64_t>(seen.role)},
      {kTerm, seen.term.value},
      {kVote, seen.vote.value},
      {kLeader, seen.leader.value},
      {kLog, seen.last.value},
      {kCommit, seen.commit.value},
      {kApplied, seen.applied.value},
      {kFirst, seen.first.value},
      {kTransfer, seen.transferee.value},
      {kMatch, seen.match_of({value.which}).value},
      {kMembers, of_core ? std::optional<std::uint64_t>(seen.voters) : std::nullopt}};
  const auto found = numbers.find(value.kind);
  return found != numbers.end() ? found->second : std::nullopt;
}

TEST(DecisionReads, EqualTheLastWrite) {
  std::uint64_t reads = 0;
  for_each_seed(6, [&reads](std::uint64_t seed) {
    Numbers written;
    Faults faults;
    swarm_of(seed).session.decisions().each(kWholeRun, {}, [&](const Decision& one) {
      for (const Value& value : one.reads()) {
        const std::optional<std::uint64_t> seen = number_seen(one, value);
        if (!seen) continue;
        ++reads;
        const Place place{value.kind, value.owner, value.which};
        std::uint64_t last = number_at(written, place);
        if (value.kind == kMembers) last = set_of(members_in(last).voters);
        if (*seen != last)
          faults.add(one.id.event, std::string(one.info().name) + " reads", place, *seen, last);
      }
      take_writes(one, written);
    });
  });
  EXPECT_GT(reads, 0U);
}

}  // namespace
}  // namespace decisions
