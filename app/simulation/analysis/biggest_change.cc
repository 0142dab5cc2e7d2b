#include "app/simulation/analysis/biggest_change.h"

#include <tuple>
#include <utility>

#include "app/simulation/analysis/changes.h"
#include "app/simulation/analysis/entries.h"
#include "kv/command.h"

namespace analysis {
namespace {

bool is_write_of_user(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal || entry.data.empty()) return false;
  const auto command = kv::decode(entry.data);
  return command && !kv::is_read(command->op) && command->client != 0 &&
         command->client < sim::kFirstWorkloadClient;
}

BiggestChange::Kind change_to_state(sim::NodeState state) {
  using enum BiggestChange::Kind;
  if (state == sim::NodeState::kUp) return kUp;
  if (state == sim::NodeState::kPaused) return kPaused;
  return state == sim::NodeState::kDown ? kDown : kHalted;
}

// Of two changes of one kind, the one with the higher number is bigger.
void keep_bigger(BiggestChange& biggest, BiggestChange change) {
  const auto rank = [](const BiggestChange& one) {
    return std::tuple(one.kind, one.number, one.entry ? one.entry->term : raft::Term{});
  };
  if (rank(change) == rank(biggest)) {
    biggest.nodes.insert(biggest.nodes.end(), change.nodes.begin(), change.nodes.end());
  } else if (rank(change) > rank(biggest)) {
    biggest = std::move(change);
  }
}

}  // namespace

ChangeWatch::ChangeWatch(const ClusterView& earlier)
    : term_(earlier.term), committed_(committed_index(earlier)) {
  for (const NodeView& node : earlier.nodes) {
    nodes_.push_back({node.id,
                      node.state,
                      node.role,
                      node.term,
                      node.vote,
                      node.commit,
                      node.applied,
                      node.durable,
                      node.snapshot_index,
                      {node.last, term_in_log(node, node.last)}});
  }
  for (const OpenEntry& open : open_entries(earlier)) {
    if (is_write_of_user(*open.entry)) open_.push_back(open.entry);
  }
}

void ChangeWatch::see(const Fact& fact) {
  if (fact.kind == FactKind::kAppend && fact.role == raft::Role::kLeader) {
    for (const raft::EntryPtr& entry : fact.entries) {
      if (is_write_of_user(*entry)) open_.push_back(entry);
    }
  }
  if (fact.kind == FactKind::kSnapshot) installed_ |= sim::node_bit(fact.node);
  if (fact.kind == FactKind::kRequest && std::holds_alternative<sim::Ending>(fact.detail))
    answered_ = fact.message;
  refusal_ = refusal_ || is_refusal(fact);
}

BiggestChange ChangeWatch::change_of_node(const Before& before, const NodeView& node,
                                          NodeId leader) const {
  using enum BiggestChange::Kind;
  const Nodes it{node.id};
  if (node.state != before.state) return {change_to_state(node.state), it};
  if (!is_up(node)) return {};
  const bool new_role = node.role != before.role || node.term != before.term;
  if (new_role && node.id == leader) return {kLeads, it};
  if (before.role == sim::RoleName::kLeader && !leads(node)) return {kStepsDown, it};
  if (node.snapshot_index > before.snapshot)
    return {(installed_ & sim::node_bit(node.id)) != 0 ? kSnapshot : kCompacts, it};
  if (new_role && is_candidate(node)) return {kCandidate, it};
  if (node.commit > before.commit) return {kLearns, it, node.commit.value};
  const raft::EntryPtr last = entry_at(node, node.last);
  if (last && (last->index > before.last.index || last->term > before.last.term))
    return {kAppends, it, last->index.value, last};
  if (node.vote != raft::kNoNode && (node.vote != before.vote || node.term != before.term))
    return {kVotes, it, node.vote.value};
  if (node.term > before.term) return {kNodeTerm, it, node.term.value};
  if (node.applied > before.applied) return {kApplies, it, node.applied.value};
  if (node.durable > before.durable && !node.disk_lies) return {kStores, it, node.durable.value};
  return {};
}

raft::EntryPtr ChangeWatch::lost_write(const ClusterView& now) const {
  const raft::Term newest = committed_term(now, committed_index(now));
  for (const raft::EntryPtr& entry : open_) {
    if (newest <= entry->term || committed_term(now, entry->index) == entry->term) continue;
    const Holders holders = holders_of(now, {entry->index, entry->term});
    if (holders.all.empty() && holders.not_known.empty()) return entry;
  }
  return nullptr;
}

BiggestChange ChangeWatch::biggest(const ClusterView& now) const {
  using enum BiggestChange::Kind;
  BiggestChange biggest;
  if (answered_ != 0) biggest = {kAnswer, {}, answered_};
  if (now.term > term_) keep_bigger(biggest, {kTerm, {}, now.term.value});
  if (const raft::Index index = committed_index(now); index > committed_)
    keep_bigger(biggest, {kCommit, {}, index.value});
  if (raft::EntryPtr lost = lost_write(now)) keep_bigger(biggest, {kLost, {}, 0, std::move(lost)});
  for (const Before& before : nodes_)
    keep_bigger(biggest, change_of_node(before, *now.node(before.id), now.leader));
  return biggest;
}

bool is_lost_for_good(const sim::Requests& requests, const raft::Entry& entry) {
  const auto command = kv::decode(entry.data);
  for (const sim::RequestView& request : requests) {
    if (!command || request.client != command->client || request.sequence != command->sequence)
      continue;
    const bool sent_once = request.request.via != raft::kNoNode;
    return request.outcome == sim::Outcome::kRefused ||
           (sent_once && request.outcome != sim::Outcome::kOk);
  }
  return false;
}

}  // namespace analysis
