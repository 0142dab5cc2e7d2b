#include "app/simulation/checks/acknowledgements.h"

#include <algorithm>
#include <string>
#include <utility>

#include "raft/quorum.h"

namespace check {
namespace {

constexpr std::uint64_t kMostSnapshotRepeats = 5;

// Programs report progress in many ways, so this takes the highest reading of the reply.
Index most_acknowledged(const Flight& reply, Index leaders_last) {
  const Said& said = reply.letter.said;
  // The follower's committed entries match those of every leader.
  Index most = std::max(said.commit, reply.sender_last ? reply.sender_commit : leaders_last);
  if (said.reject == true) return most;
  const Index index = said.index.value_or(Index{});
  most = std::max(most, index);
  if (said.type != raft::MessageType::kAppendReply) return most;
  if (reply.request) most = std::max(most, reply.request->said.last);
  return index.value > 0 ? most : std::max(most, reply.sender_last.value_or(leaders_last));
}

}  // namespace

void Acknowledgements::new_term() {
  for (auto& [id, peer] : peers_) {
    Peer fresh;
    fresh.old_match = peer.match.value_or(peer.old_match);
    fresh.old_term = peer.match ? term_ : peer.old_term;
    peer = fresh;
  }
}

void Acknowledgements::replied(const WatchedNode& leader, const Flight& reply, Index last,
                               std::optional<Index> surely) {
  const Said& said = reply.letter.said;
  if (said.term.value != 0 && said.term != leader.term) return;
  Peer& peer = peers_[said.from];
  peer.most = std::max(peer.most, most_acknowledged(reply, last));
  if (said.type != raft::MessageType::kAppendReply || reply.letter.copy) return;
  if (!surely || *surely < peer.snapshot) {
    // The follower may have lost its disk, or the leader may have stopped waiting for this reply.
    peer.acknowledged.reset();
    peer.repeats = 0;
  } else if (peer.snapshot.value > 0 && !peer.acknowledged) {
    peer.acknowledged = reply.letter.arrived;
  }
}

void Acknowledgements::sent_snapshot(const WatchedNode& leader, NodeId to, Index index,
                                     const sim::Position& at, Differences& found) {
  using words::phrase;
  Peer& peer = peers_[to];
  if (std::exchange(peer.snapshot, index) != index) {
    peer.acknowledged.reset();
    peer.repeats = 0;
  }
  if (!peer.acknowledged || ++peer.repeats != kMostSnapshotRepeats) return;
  found.push_back(std::make_shared<const Difference>(Difference{
      .name = "snapshot-again",
      .at = *peer.acknowledged,
      .evidence = at,
      .node = leader.id,
      .peer = to,
      .text = phrase("{1} has acknowledged the snapshot up to entry {2}, and {3} has sent it {4} "
                     "more times",
                     to, index, leader.id, peer.repeats),
      .rule = phrase("Once a snapshot is acknowledged, go on with the entries after it."),
      .deed = phrase("Yours sends {1} the same snapshot again and again.", to),
      .cite = "§7"}));
}

Index Acknowledgements::most(NodeId follower) const {
  const auto peer = peers_.find(follower);
  return peer == peers_.end() ? Index{} : peer->second.most;
}

bool Acknowledgements::may_have_majority(const WatchedNode& leader, Index index) const {
  if (!leader.members || leader.last_change > leader.applied) return true;
  std::size_t holders = 0;
  for (const NodeId voter : leader.members->voters) {
    if (voter == leader.id || most(voter) >= index) ++holders;
  }
  return holders >= raft::majority_of(leader.members->voters.size());
}

bool Acknowledgements::begins_beyond_log(const sim::NodeView& leader) const {
  const auto is_beyond = [&leader](const sim::ProgressView& view) {
    return view.progress.match > leader.last;
  };
  return term_.value == 0 && std::any_of(leader.progress.begin(), leader.progress.end(), is_beyond);
}

void Acknowledgements::see(const sim::NodeView& leader, const sim::Position& at,
                           Differences& found) {
  using words::phrase;
  term_ = leader.term;
  for (const sim::ProgressView& view : leader.progress) {
    Peer& peer = peers_[view.node];
    const Index match = view.progress.match;
    const std::optional<Index> before = std::exchange(peer.match, match);
    if (match <= peer.most || match <= before.value_or(Index{})) continue;
    const bool outlived = !before && match == peer.old_match;
    // Some programs keep each match at least at the index of their snapshot. That commits nothing.
    if (match == leader.snapshot_index) continue;
    Difference out{.at = at, .evidence = at, .node = leader.id, .peer = view.node};
    out.cite = "figure 2";
    if (outlived) {
      out.name = "match-outlived";
      out.text = phrase("{1} leads term {2}, and still has match {3} for {4} from term {5}",
                        leader.id, leader.term, match, view.node, peer.old_term);
      out.rule = phrase("A new leader sets every matchIndex to 0.");
      out.deed = phrase("Yours keeps {1} for {2}, whose log may have changed.", match, view.node);
    } else {
      out.name = "match-unacknowledged";
      out.text = phrase(
          "{1} has raised its match for {2} to {3}, but {2} has not acknowledged "
          "entry {3} in term {4}",
          leader.id, view.node, match, leader.term);
      out.rule = phrase("matchIndex rises only to what the follower has acknowledged.");
      out.deed = phrase("Yours rises to {1}. {2} may lack that entry.", match, view.node);
    }
    const Index from = outlived ? match : before.value_or(Index{});
    const Index demanded = outlived ? Index{} : std::max(from, peer.most);
    out.value = {"match", std::to_string(from.value), std::to_string(demanded.value),
                 std::to_string(match.value)};
    found.push_back(std::make_shared<const Difference>(std::move(out)));
  }
}

}  // namespace check
