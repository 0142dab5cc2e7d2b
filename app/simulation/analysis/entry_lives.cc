#include "app/simulation/analysis/entry_lives.h"

#include <algorithm>

#include "kv/command.h"

namespace analysis {
namespace {

Life life_of(const raft::EntryPtr& entry, std::uint64_t event, EntryLives::Labeller label) {
  Life life{.entry = entry, .first_append = event};
  if (entry->type != raft::EntryType::kNormal || entry->data.empty()) return life;
  const Result<kv::Command> command = kv::decode(entry->data);
  if (!command || kv::is_read(command->op) || command->op == kv::Op::kCompact) return life;
  life.label = label(*entry);
  life.client = command->client;
  life.sequence = command->sequence;
  return life;
}

}  // namespace

void EntryLives::begin(const sim::ClusterView& view) {
  for (const sim::NodeView& node : view.nodes) {
    for (raft::Index i = node.first; node.log != nullptr && i <= node.last; ++i.value)
      append(node.id, node.log->entry(i), 0);
    commit(node.id, node.commit, 0, false, node.term);
  }
}

void EntryLives::append(raft::NodeId node, const raft::EntryPtr& entry, std::uint64_t event) {
  if (entry == nullptr) return;
  const auto [place, is_new] = lives_.try_emplace({entry->index, entry->term});
  Life& life = place->second;
  if (is_new) life = life_of(entry, event, label_);
  if (is_new && !life.label.empty()) by_label_[life.label].push_back(place->first);
  if (is_new && life.client != 0) by_sender_[{life.client, life.sequence}].push_back(place->first);
  life.last_append = event;
  auto& log = uncommitted_[node];
  log.erase(log.lower_bound(entry->index), log.end());
  log[entry->index] = entry->term;
}

void EntryLives::commit(raft::NodeId node, raft::Index through, std::uint64_t event, bool leads,
                        raft::Term term) {
  auto& log = uncommitted_[node];
  for (auto one = log.begin(); one != log.end() && one->first <= through; one = log.erase(one)) {
    Life& life = lives_.at({one->first, one->second});
    if (life.commit) continue;
    life.commit = event;
    life.commit_term = term;
    life.by_leader = leads;
  }
}

void EntryLives::on_fact(const sim::Fact& fact) {
  using enum sim::FactKind;
  const bool starts = fact.kind == kStart || fact.kind == kRestart;
  if (starts || fact.kind == kSnapshot) uncommitted_[fact.node].clear();
  if (starts || fact.kind == kAppend) {
    for (const raft::EntryPtr& entry : fact.entries) append(fact.node, entry, fact.event);
  }
  if (starts) commit(fact.node, fact.commit, fact.event, false, fact.term);
  if (fact.kind == kCommit)
    commit(fact.node, fact.core.index, fact.event, fact.role == raft::Role::kLeader, fact.term);
}

const Life& EntryLives::of(const raft::Entry& entry) const {
  static const Life kNone;
  const auto found = lives_.find({entry.index, entry.term});
  return found == lives_.end() ? kNone : found->second;
}

std::vector<const Life*> EntryLives::tries(const raft::Entry& entry, std::uint64_t by) const {
  const Life& own = of(entry);
  if (own.client == 0) return {&own};
  std::vector<const Life*> all;
  for (const Id& id : by_label_.at(own.label)) {
    const Life& life = lives_.at(id);
    if (life.client == own.client && life.sequence == own.sequence && life.first_append <= by)
      all.push_back(&life);
  }
  return all;
}

std::vector<const Life*> EntryLives::of_request(const sim::RequestView& request,
                                                std::uint64_t by) const {
  std::vector<const Life*> all;
  const auto found = by_sender_.find({request.client, request.sequence});
  if (found == by_sender_.end()) return all;
  for (const Id& id : found->second) {
    const Life& life = lives_.at(id);
    if (life.first_append >= request.call_event && life.first_append <= by) all.push_back(&life);
  }
  return all;
}

const Life* EntryLives::inherited(const sim::Fact& commit) const {
  const Life* last = nullptr;
  for (auto one = lives_.lower_bound({{commit.core.other_index.value + 1}, {}});
       one != lives_.end() && one->first.first <= commit.core.index; ++one) {
    const Life& life = one->second;
    if (life.commit == commit.event && life.entry->term < commit.term && !life.label.empty())
      last = &life;
  }
  return last;
}

bool EntryLives::shares_label(const raft::Entry& entry, std::uint64_t by) const {
  const Life& own = of(entry);
  if (own.label.empty()) return false;
  const std::vector<Id>& all = by_label_.at(own.label);
  return std::any_of(all.begin(), all.end(), [&](const Id& id) {
    return id != Id{entry.index, entry.term} && lives_.at(id).first_append <= by;
  });
}

}  // namespace analysis
