#include "app/simulation/analysis/outlook.h"

#include <algorithm>
#include <functional>
#include <map>
#include "app/simulation/analysis/applying.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/timers.h"

namespace analysis {
namespace {

// A timer with fewer ticks left may fire before a request has been committed.
constexpr std::uint64_t kTicksOfCommit = 4;

bool is_slow_disk(const ClusterView& view, const Obstacle& obstacle) {
  if (obstacle.kind != Obstacle::Kind::kDiskStalled) return false;
  const NodeView& node = *view.node(obstacle.node);
  const sim::Duration timeout = sim::ticks(sim::NodeOptions().election_tick);
  return node.options.sync_latency < timeout && node.disk_busy_until < view.position.at + timeout;
}

// `in_way` returns what keeps a voter from counting for the node.
Outlook outlook_of_majority(const ClusterView& view, const NodeView& node,
                            const std::function<Obstacle(const NodeView&)>& in_way) {
  std::map<NodeId, Obstacle> obstacles;
  for (const NodeView& voter : view.nodes) {
    if (node.config.voters.empty() || raft::is_voter(node.config, voter.id))
      obstacles[voter.id] = in_way(voter);
  }
  const Obstacle* least = nullptr;
  for (const auto& one : obstacles) {
    const Obstacle::Kind kind = one.second.kind;
    if (least != nullptr && least->kind <= kind) continue;
    const auto counts = [&](NodeId id) {
      return obstacles.contains(id) && obstacles.at(id).kind <= kind;
    };
    if (tally(view, node, counts).is_majority()) least = &one.second;
  }
  return least == nullptr ? Outlook{} : Outlook{least->flow(), *least, is_slow_disk(view, *least)};
}

// A node that has lost confirmed entries halts when a heartbeat tells it to commit them.
Obstacle at_storage(const ClusterView& view, const NodeView& node) {
  const auto asks_too_much = [&](const sim::MessageView& one) {
    return one.to.node == node.id && one.message != nullptr && !node.options.is_figure_2() &&
           one.message->type == raft::MessageType::kHeartbeat && one.message->commit > node.last;
  };
  const auto counts_too_much = [&](const NodeView& leader) {
    return leader.term >= node.term &&
           std::any_of(leader.progress.begin(), leader.progress.end(), [&](const auto& peer) {
             return peer.node == node.id && peer.progress.match > node.last;
           });
  };
  const bool has_forgotten =
      !node.unknown.disk &&
      (std::any_of(view.messages.begin(), view.messages.end(), asks_too_much) ||
       std::any_of(view.nodes.begin(), view.nodes.end(), counts_too_much));
  return worse(at_disk(view, node),
               has_forgotten ? Obstacle{Obstacle::Kind::kAiling, node.id} : Obstacle{});
}

// True if the leader may lose its place before a commit is through.
bool may_be_deposed(const ClusterView& view, const NodeView& leader) {
  if (leader.transferee != raft::kNoNode || at_disk(view, leader).flow() != Flow::kFree)
    return true;
  const Nodes side = side_of(view, leader.id);
  const auto disturbs = [&](const NodeView& node) {
    const bool is_restless = node.term > leader.term || is_candidate(node) ||
                             (!leads(node) && ticks_left(node) < kTicksOfCommit);
    const auto hears_it = [&](NodeId id) { return is_open(view, node.id, id); };
    return is_up(node) && is_restless && std::any_of(side.begin(), side.end(), hears_it);
  };
  const auto brings_newer_term = [&](const sim::MessageView& message) {
    return message.term > leader.term && lists(side, message.to.node) &&
           course_of(view, message) == Course::kArrives;
  };
  return std::any_of(view.nodes.begin(), view.nodes.end(), disturbs) ||
         std::any_of(view.messages.begin(), view.messages.end(), brings_newer_term);
}

// True if a change of members may take effect before the next commit, which then needs another
// majority. `flow` is that among the present members.
bool may_change_members(const ClusterView& view, const NodeView& leader, Flow flow) {
  const auto acknowledges = [&](const sim::MessageView& one) {
    return one.to.node == leader.id && one.message != nullptr &&
           one.message->type == raft::MessageType::kAppendReply &&
           course_of(view, one) == Course::kArrives;
  };
  const bool may_commit = flow == Flow::kFree || leader.pending_epochs > 0 ||
                          std::any_of(view.messages.begin(), view.messages.end(), acknowledges);
  for (raft::Index i = may_commit ? leader.last : leader.commit;
       leader.log != nullptr && i > leader.applied && i >= leader.first && i <= leader.last;
       --i.value) {
    const raft::EntryPtr entry = leader.log->entry(i);
    if (entry != nullptr && entry->type != raft::EntryType::kNormal) return true;
  }
  return false;
}

// True if votes that were asked for before a fault may still make the candidate win.
bool may_win_late(const ClusterView& view, const NodeView& candidate) {
  const auto may_count = [&](NodeId id) {
    const auto concerns_it = [&](const sim::MessageView& message) {
      return is_vote_type(message.type) && !message.refusal &&
             course_of(view, message) == Course::kArrives &&
             (goes(message, id, candidate.id) ||
              (goes(message, candidate.id, id) && is_open(view, id, candidate.id)));
    };
    const NodeView* voter = view.node(id);
    const bool stores_vote = voter != nullptr && voter->vote == candidate.id &&
                             voter->pending_epochs > 0 && is_open(view, id, candidate.id);
    return lists(candidate.votes.granted, id) || can_talk(view, candidate.id, id) || stores_vote ||
           std::any_of(view.messages.begin(), view.messages.end(), concerns_it);
  };
  return is_candidate(candidate) && tally(view, candidate, may_count).is_majority();
}

Outlook outlook_of_candidate(const ClusterView& view, const NodeView& node, NodeId without) {
  // It campaigns only after it has applied the change, and then needs another majority.
  if (waiting_change(node)) return {Flow::kUncertain};
  const auto in_way = [&](const NodeView& voter) {
    if (voter.id == without) return Obstacle{Obstacle::Kind::kDown, without};
    return worse(between(view, node.id, voter.id),
                 worse(at_storage(view, node), at_storage(view, voter)));
  };
  const Outlook outlook = outlook_of_majority(view, node, in_way);
  if (outlook.obstacle.kind >= Obstacle::Kind::kHeld && may_win_late(view, node))
    return {Flow::kUncertain};
  if (outlook.flow != Flow::kFree) return outlook;
  const auto would_vote = [&](NodeId id) {
    const NodeView* voter = view.node(id);
    return voter != nullptr && in_way(*voter).flow() == Flow::kFree && !has_newer_log(*voter, node);
  };
  return tally(view, node, would_vote).is_majority() ? outlook : Outlook{Flow::kUncertain};
}

}  // namespace

bool may_break_rules(const ClusterView& view) {
  return view.config.program != nullptr ||
         std::any_of(view.nodes.begin(), view.nodes.end(), [](const NodeView& node) {
           return node.unknown.disk || !node.mistakes.empty();
         });
}

Outlook outlook_of_commit(const ClusterView& view, const NodeView& leader) {
  const Outlook outlook = outlook_of_majority(view, leader, [&](const NodeView& voter) {
    const Obstacle obstacle = worse(between(view, leader.id, voter.id), at_storage(view, voter));
    const bool is_ahead = voter.term > leader.term && !leader.unknown.term;
    return is_ahead ? worse(obstacle, {Obstacle::Kind::kNewerTerm, voter.id}) : obstacle;
  });
  if (may_change_members(view, leader, outlook.flow)) return {Flow::kUncertain};
  // A leader that was removed takes no writes.
  const bool is_removed = !raft::is_member(leader.config, leader.id);
  // Entries count against this limit until they are applied.
  const bool may_drop = leader.applying && leader.options.max_uncommitted_size > 0;
  if (outlook.flow == Flow::kFree &&
      (is_removed || may_drop || may_break_rules(view) || may_be_deposed(view, leader)))
    return {Flow::kUncertain};
  return outlook;
}

Outlook outlook_of_election(const ClusterView& view, NodeId without) {
  Outlook best;
  for (const NodeView& node : view.nodes) {
    const bool votes = node.config.voters.empty() || raft::is_voter(node.config, node.id);
    if (!is_up(node) || !votes || node.id == without) continue;
    const Outlook own = outlook_of_candidate(view, node, without);
    if (own.flow < best.flow) best = own;
  }
  return best;
}

}  // namespace analysis
