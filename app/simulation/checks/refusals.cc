#include "app/simulation/checks/refusals.h"

#include <algorithm>
#include <string>

namespace check {
namespace {

// While a snapshot is on its way, the host hides the leader's further snapshots. So the leader may
// go back without a trace. The host repeats a chunk well within this time.
constexpr sim::Duration kSnapshotUnderWay = sim::ticks(10);

Difference difference_of(const Refusals::Stall& stall, const Refusals::Refusal& refusal) {
  using words::phrase;
  Difference out{
      .name = "refused-again",
      .at = refusal.at,
      .evidence = refusal.at.events > stall.proven_at.events ? refusal.at : stall.proven_at,
      .node = stall.leader,
      .peer = stall.follower,
      .suspicion = stall.caught_up,
      .rule = phrase("A refusal must lower nextIndex."),
      .cite = "figure 2"};
  const std::size_t count = stall.refusals.size();
  out.text = stall.went_back ? phrase("{1} had to refuse {2} appends before {3} went back",
                                      stall.follower, count + 1, stall.leader)
                             : phrase("{1} has refused {2} appends, and {3} has not gone back",
                                      stall.follower, count, stall.leader);
  out.deed = phrase("Yours does not go back before entry {1}, so {2} will refuse again.",
                    refusal.previous, stall.follower);
  if (!refusal.next_before || !refusal.next_after) return out;
  // A core that lowers `next`, and still sends the same append, has its mistake elsewhere.
  const Index before = *refusal.next_before, after = *refusal.next_after;
  if (std::min(before, after) <= refusal.previous) return out;
  if (before == after) {
    out.deed = phrase("Yours stays {1}. {2} will refuse again.", after, stall.follower);
  }
  out.value = {"next", std::to_string(before.value), std::to_string(refusal.previous.value),
               std::to_string(after.value)};
  return out;
}

}  // namespace

Refusals::Link& Refusals::link_of(NodeId leader, NodeId follower, Term term) {
  Link& link = links_[{leader, follower}];
  if (link.stall.leader == leader && link.stall.term == term) return link;
  end(link.stall);
  link = {};
  link.stall.leader = leader;
  link.stall.follower = follower;
  link.stall.term = term;
  return link;
}

void Refusals::end(Stall& stall) {
  if (stall.refusals.empty()) return;
  Stall fresh;
  fresh.leader = stall.leader;
  fresh.follower = stall.follower;
  fresh.term = stall.term;
  if (stall.proof) {
    ended_.push_back(std::move(stall));
    ++changes_;
  }
  stall = std::move(fresh);
}

// The leader may have gone back at any refusal since its last append.
void Refusals::go_back(Stall& stall) {
  if (stall.proof) {
    stall.refusals.resize(stall.ignored);
    stall.went_back = true;
  }
  end(stall);
}

void Refusals::sent(const Letter& request, const sim::Fact& fact, const sim::Position& at,
                    const Reported& reported) {
  Link& link = link_of(request.said.from, request.said.to, request.said.term);
  Stall& stall = link.stall;
  if (request.said.type == raft::MessageType::kSnapshot) {
    link.went_back = request.number;
    if (reported.simulated) link.snapshot_sent = fact.at;
    return go_back(stall);
  }
  if (!request.said.index) return;
  const Index previous = *request.said.index;
  if (previous < std::exchange(link.previous, previous)) link.went_back = request.number;
  if (stall.refusals.empty()) return;
  if (previous < stall.refusals.back().previous) return go_back(stall);
  const bool answered = std::exchange(stall.ignored, stall.refusals.size()) < stall.refusals.size();
  if (!answered || previous != stall.refusals.back().previous || stall.proof) return;
  if (std::exchange(stall.repeated, previous) != previous) stall.rounds = 0;
  if (++stall.rounds < rounds_needed(reported)) return;
  stall.proof = std::make_shared<const sim::Fact>(fact);
  stall.proven_at = at;
  stall.proven_previous = previous;
  ++changes_;
}

void Refusals::refused(const Letter& request, const sim::Fact& fact, const sim::Position& at) {
  Link& link = link_of(request.said.from, request.said.to, request.said.term);
  if (!request.said.index || request.number < link.went_back) return;
  // A leader never goes back before an entry that the follower has acknowledged.
  if (*request.said.index <= link.accepted) return;
  if (link.snapshot_sent && fact.at < *link.snapshot_sent + kSnapshotUnderWay) return;
  Stall& stall = link.stall;
  if (stall.refusals.empty()) stall.first = source_of(fact);
  stall.refusals.push_back({.at = at, .previous = *request.said.index, .next_before = link.next});
  if (stall.proof) ++changes_;
}

void Refusals::accepted(NodeId leader, NodeId follower, Term term, Index index) {
  Link& link = link_of(leader, follower, term);
  link.accepted = std::max(link.accepted, index);
  end(link.stall);
  for (Stall& stall : ended_) {
    if (stall.leader != leader || stall.follower != follower || stall.term != term) continue;
    if (!std::exchange(stall.caught_up, true)) ++changes_;
  }
}

void Refusals::see(const sim::NodeView& leader, const sim::Position& at) {
  for (auto& [ends, link] : links_) {
    if (ends.first != leader.id || link.stall.term != leader.term) continue;
    link.next.reset();
    for (const sim::ProgressView& peer : leader.progress) {
      if (peer.node == ends.second && peer.progress.next.value > 0) link.next = peer.progress.next;
    }
    Stall& stall = link.stall;
    if (stall.refusals.empty()) continue;
    const NodeId follower = ends.second;
    const auto goes_there = [follower](const auto& transfer) { return transfer.to == follower; };
    if (leader.making_snapshot ||
        std::any_of(leader.transfers.begin(), leader.transfers.end(), goes_there)) {
      go_back(stall);
    } else if (stall.refusals.back().at == at) {
      stall.refusals.back().next_after = link.next;
      if (stall.proof) ++changes_;
    }
  }
}

std::vector<const Refusals::Stall*> Refusals::proven() const {
  std::vector<const Stall*> out;
  out.reserve(ended_.size());
  for (const Stall& stall : ended_) out.push_back(&stall);
  for (const auto& [ends, link] : links_) {
    if (link.stall.proof) out.push_back(&link.stall);
  }
  return out;
}

void Refusals::add_to(std::vector<Difference>& list) const {
  for (const Stall* stall : proven()) {
    for (const Refusal& refusal : stall->refusals) list.push_back(difference_of(*stall, refusal));
  }
}

}  // namespace check
