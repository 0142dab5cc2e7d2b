#include "app/simulation/analysis/situation.h"

#include <algorithm>
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/entry_history.h"
#include "app/simulation/analysis/messages.h"
#include "kv/command.h"

namespace analysis {
namespace {

bool may_still_get_vote(const ClusterView& view, const NodeView& candidate, const NodeView& voter) {
  if (voter.id == candidate.id || lists(candidate.votes.granted, voter.id)) return true;
  if (between(view, candidate.id, voter.id).flow() == Flow::kBlocked) return false;
  const bool tries = candidate.role == sim::RoleName::kPreCandidate;
  const raft::Term term{candidate.term.value + (tries ? 1 : 0)};
  const bool has_voted = voter.term == term && voter.vote == candidate.id;
  // An own core does not report which votes it has counted.
  if (has_voted && (voter.pending_epochs > 0 || view.config.program != nullptr)) return true;
  const bool would_grant =
      (voter.term < term || (voter.term == term && voter.vote == raft::kNoNode)) &&
      !has_newer_log(voter, candidate) &&
      !(voter.options.check_quorum && voter.leader != raft::kNoNode && voter.leader == view.leader);
  if (would_grant && candidate.pending_epochs > 0) return true;
  return std::any_of(view.messages.begin(), view.messages.end(), [&](const auto& message) {
    if (message.message == nullptr || message.term != term || !is_vote_type(message.type) ||
        is_lost(course_of(view, message)))
      return false;
    return raft::is_reply(message.message->type)
               ? goes(message, voter.id, candidate.id) && !message.refusal
               : goes(message, candidate.id, voter.id) && would_grant;
  });
}

// Decoding copies the value, so this leaves out entries with more than `most` bytes.
std::optional<kv::Command> short_command_in(const raft::EntryPtr& entry, std::size_t most) {
  if (entry == nullptr || entry->type != raft::EntryType::kNormal || entry->data.empty() ||
      entry->data.size() > most)
    return std::nullopt;
  const Result<kv::Command> command = kv::decode(entry->data);
  return command ? std::optional(*command) : std::nullopt;
}

constexpr std::uint64_t kEntriesSearched = 64;

std::optional<EntryId> entry_of_request_after(const NodeView& node, const sim::RequestView& request,
                                              raft::Index before, raft::Index last) {
  constexpr std::size_t kMostBytes = 4096;
  last = std::min(last, raft::Index{before.value + kEntriesSearched});
  for (raft::Index i = raft::next_index(before); i <= last; i = raft::next_index(i)) {
    const raft::EntryPtr entry = entry_at(node, i);
    const auto command = short_command_in(entry, kMostBytes);
    if (command && command->client == request.client && command->sequence == request.sequence)
      return EntryId{i, entry->term};
  }
  return std::nullopt;
}

}  // namespace

Outlook outlook_of_cluster(const ClusterView& view) {
  Outlook best;
  for (const NodeView& node : view.nodes) {
    if (!is_up(node) || !leads(node)) continue;
    if (const Outlook own = outlook_of_commit(view, node); own.flow < best.flow) best = own;
  }
  if (best.flow <= Flow::kUncertain) return best;
  const Outlook election = outlook_of_election(view);
  return election.flow < best.flow ? election : best;
}

bool may_commit_late(const ClusterView& view) {
  // An append may bring a change of members, and with it another majority.
  for (const sim::MessageView& one : view.messages) {
    const NodeView *from = view.node(one.from.node), *to = view.node(one.to.node);
    if (one.type == "append" && from != nullptr && to != nullptr && from->config != to->config &&
        !is_lost(course_of(view, one)))
      return true;
  }
  return std::any_of(view.nodes.begin(), view.nodes.end(), [&](const NodeView& leader) {
    const auto may_count = [&](NodeId id) {
      const auto links_them = [&](const sim::MessageView& one) {
        return goes(one, id, leader.id) && !is_lost(course_of(view, one));
      };
      const NodeView* voter = view.node(id);
      return knows_of_copy(leader, id, raft::next_index(leader.commit)) ||
             can_talk(view, leader.id, id) || (voter != nullptr && voter->pending_epochs > 0) ||
             std::any_of(view.messages.begin(), view.messages.end(), links_them);
    };
    // A halted leader still counts the writes that its disk had begun.
    const bool counts =
        is_up(leader) || (leader.state == sim::NodeState::kHalted && leader.pending_epochs > 0);
    return counts && leader.role == sim::RoleName::kLeader && leader.commit < leader.last &&
           tally(view, leader, may_count).is_majority();
  });
}

std::optional<std::size_t> spare_voters(const ClusterView& view, const NodeView& leader) {
  const Tally reached = reach_of(view, leader);
  if (reached.is_joint() || outlook_of_commit(view, leader).flow != Flow::kFree) return {};
  const Tally sure = tally(view, leader, [&](NodeId id) {
    if (between(view, leader.id, id).flow() != Flow::kFree) return false;
    // After a lost disk, the leader may lack what a voter has committed. That voter will halt.
    const NodeView& voter = *view.node(id);
    return at_disk(view, voter).flow() == Flow::kFree &&
           term_at(view, voter, voter.commit) == term_at(view, leader, voter.commit);
  });
  if (sure.voters.have != reached.voters.have) return {};
  const std::size_t spare = sure.voters.have - sure.voters.need();
  if (spare > 0 && outlook_of_election(view, leader.id).flow != Flow::kFree) return {};
  // An entry in flight may give the newest log to a node that cannot win, and that blocks the rest.
  const auto may_block = [&](const sim::MessageView& one) {
    const NodeView* to = view.node(one.to.node);
    if (to == nullptr || one.message == nullptr || one.message->entries.empty() ||
        !can_talk(view, leader.id, to->id))
      return false;
    const auto is_left = [&](NodeId id) { return id != leader.id && can_talk(view, to->id, id); };
    return !tally(view, *to, is_left).is_majority();
  };
  if (spare > 0 && std::any_of(view.messages.begin(), view.messages.end(), may_block)) return {};
  return spare;
}

Obstacle worst_obstacle(const ClusterView& view) {
  Obstacle worst;
  for (const NodeView& node : view.nodes) {
    if (!is_up(node)) continue;
    worst = worse(worst, at_disk(view, node));
    for (const NodeView& other : view.nodes) {
      if (other.id != node.id) worst = worse(worst, on_link(view, node.id, other.id));
    }
  }
  return worst;
}

const NodeView* front_runner(const ClusterView& view) {
  const NodeView* best = nullptr;
  for (const NodeView& node : view.nodes) {
    const auto may_count = [&](NodeId id) {
      return view.node(id) != nullptr && may_still_get_vote(view, node, *view.node(id));
    };
    if (!is_candidate(node) || !tally(view, node, may_count).is_majority()) continue;
    if (best == nullptr || node.votes.granted.size() > best->votes.granted.size()) best = &node;
  }
  return best;
}

bool knows_of_copy(const NodeView& leader, NodeId node, raft::Index index) {
  if (node == leader.id)
    return leader.durable >= index || leader.mistakes.has(raft::Mistake::kLeaderCountsUnsynced);
  const raft::Progress* known = progress_of(leader, node);
  return known != nullptr && known->match >= index;
}

bool stays_behind(const ClusterView& view, const NodeView& leader, const NodeView& node) {
  if (node.applied >= leader.commit) return false;
  if (at_disk(view, node).flow() == Flow::kStalled) return true;
  if (node.applying && node.options.apply_latency > sim::kHealthyDelay) return true;
  if (copy_at(view, node, {leader.commit, term_at(view, leader, leader.commit)}) != Copy::kNone)
    return false;
  const raft::Progress* known = progress_of(leader, node.id);
  const bool searches = known != nullptr && known->state != raft::ProgressState::kReplicate &&
                        (!leader.options.is_figure_2() ||
                         known->next > raft::next_index(node.last) || known->next < leader.first) &&
                        raft::next_index(node.last) < leader.commit;
  return searches || std::none_of(view.messages.begin(), view.messages.end(), [&](const auto& one) {
           return goes(one, leader.id, node.id) && one.message != nullptr &&
                  !one.message->entries.empty() && one.message->index <= node.last &&
                  course_of(view, one) == Course::kArrives;
         });
}

std::optional<EntryId> uncommitted_entry_of(const NodeView& node, const sim::RequestView& request) {
  return entry_of_request_after(node, request, node.commit, node.last);
}

std::optional<EntryId> committed_entry_of(const NodeView& node, const sim::RequestView& request) {
  if (request.attempts < 2) return std::nullopt;
  const raft::Index before{node.commit.value - std::min(node.commit.value, kEntriesSearched)};
  return entry_of_request_after(node, request, before, node.commit);
}

std::optional<raft::Index> proposed_compaction(const NodeView& leader) {
  constexpr std::size_t kMostBytes = 128;
  if (leader.applied >= leader.last) return std::nullopt;
  const auto command = short_command_in(entry_at(leader, leader.last), kMostBytes);
  if (!command || command->op != kv::Op::kCompact) return std::nullopt;
  return command->compact_index;
}

Agreement agreement_of_stores(const ClusterView& view, const NodeView& leader) {
  constexpr std::size_t kMostBytes = 8192, kBytesOfRow = 64;
  std::size_t bytes = 0;
  for (auto row = leader.rows->begin(); row != leader.rows->end() && bytes <= kMostBytes; ++row)
    bytes += kBytesOfRow + row->first.size() + row->second.value.size();
  const auto is_same = [](const auto& a, const auto& b) {
    return a.first == b.first && a.second.value == b.second.value;
  };
  Agreement found = bytes > kMostBytes ? Agreement::kSameIndex : Agreement::kSameRows;
  for (const NodeView& node : view.nodes) {
    if (!raft::is_member(leader.config, node.id)) continue;
    if (node.applied != leader.applied) return Agreement::kOtherIndexes;
    if (found == Agreement::kSameRows &&
        !std::equal(node.rows->begin(), node.rows->end(), leader.rows->begin(), leader.rows->end(),
                    is_same))
      found = Agreement::kOtherRows;
  }
  return found;
}

}  // namespace analysis
