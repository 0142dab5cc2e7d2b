#include "app/simulation/analysis/elections.h"

#include <algorithm>
#include "app/simulation/analysis/derived.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/reach.h"

namespace analysis {
namespace {

bool grants(const raft::Event& event) { return event.kind == raft::EventKind::kVoteGranted; }

bool turns_down(const raft::Event& event) {
  return event.kind == raft::EventKind::kVoteRefused ||
         event.kind == raft::EventKind::kMessageIgnored;
}

// True if the voter has given the candidate its vote, may have done so, or still can.
bool may_vote_for(const ClusterView& view, const NodeView& voter, const NodeView& candidate) {
  if (voter.term > candidate.term) return true;
  if (voter.term == candidate.term && voter.vote == candidate.id) return true;
  const bool is_free = voter.term < candidate.term || voter.vote == raft::kNoNode ||
                       voter.mistakes.has(raft::Mistake::kVoteTwice);
  return is_free && between(view, candidate.id, voter.id).flow() != Flow::kBlocked;
}

}  // namespace

Election::Election(const Moment& moment, const NodeView& candidate)
    : moment_(moment),
      candidate_(candidate),
      start_(moment.latest([&](const Fact& fact) {
        return fact.node == candidate.id && starts_election(moment, fact);
      })),
      pre_vote_(start_ != nullptr ? start_->core.role == raft::Role::kPreCandidate
                                  : candidate.role == sim::RoleName::kPreCandidate),
      term_{candidate.term.value + (pre_vote_ ? 1 : 0)} {}

const Fact* Election::latest(const std::function<bool(const Fact&)>& fits) const {
  return moment_.latest(fits, start_ != nullptr ? start_->id : 0);
}

bool Election::is_request(const raft::Message* message) const {
  return message != nullptr && message->term == term_ &&
         message->type == (pre_vote_ ? raft::MessageType::kPreVote : raft::MessageType::kVote);
}

bool Election::is_reply(const raft::Message* message) const {
  return message != nullptr && message->term == term_ && !message->reject &&
         message->type ==
             (pre_vote_ ? raft::MessageType::kPreVoteReply : raft::MessageType::kVoteReply);
}

const Fact* Election::grant(NodeId voter, FactKind kind) const {
  return latest([&](const Fact& fact) {
    return fact.kind == kind && goes(fact, voter, candidate_.id) && is_reply(fact.content.get());
  });
}

const Fact* Election::counted(NodeId voter) const {
  if (start_ == nullptr) return nullptr;
  for (auto fact = fact_after(moment_.facts, start_->id); fact != moment_.facts.end(); ++fact) {
    if (fact->node == candidate_.id && fact->has_core && fact->core.peer == voter &&
        fact->core.kind == raft::EventKind::kVoteCounted &&
        (moment_.is_built_in() || fact->term == candidate_.term))
      return &*fact;
  }
  return nullptr;
}

const Fact* Election::decision(NodeId voter, bool (*is)(const raft::Event&)) const {
  return latest([&](const Fact& fact) {
    if (fact.node != voter || !fact.has_core || fact.core.peer != candidate_.id || !is(fact.core))
      return false;
    const Fact* arrival = find_fact(moment_.facts, fact.cause);
    if (arrival != nullptr && arrival->content != nullptr)
      return is_request(arrival->content.get());
    // A trace may not report the request. A node that ignores one stays in its own term.
    const bool is_ignored = fact.core.reason == raft::Reason::kLeaseNotExpired &&
                            start() != nullptr && fact.id > start()->id;
    return moment_.is_trace() && !pre_vote_ && !fact.core.pre_vote &&
           (fact.term == term_ || is_ignored);
  });
}

bool Election::has_vote(NodeId voter) const {
  const Fact* answer = counted(voter);
  if (lists(candidate_.votes.granted, voter) || (answer != nullptr && answer->core.granted))
    return true;
  if (moment_.is_built_in()) return false;
  // In a trace, a candidate has voted for itself, even if it then votes a second time.
  if (voter == candidate_.id)
    return pre_vote_ || candidate_.vote == voter ||
           (moment_.is_trace() && candidate_.vote != raft::kNoNode);
  return grant(voter, FactKind::kReceive) != nullptr;
}

bool Election::has_refusal(NodeId voter) const {
  return !has_vote(voter) && (counted(voter) != nullptr || lists(candidate_.votes.rejected, voter));
}

const Fact* Election::yes_of(NodeId voter) const {
  const Fact* yes = decision(voter, grants);
  return yes == nullptr && moment_.is_trace() ? grant(voter, FactKind::kSend) : yes;
}

const Fact* Election::no_of(NodeId voter) const {
  const Fact* no = decision(voter, turns_down);
  if (no != nullptr || !moment_.is_trace()) return no;
  return latest([&](const Fact& fact) {
    return fact.kind == FactKind::kSend && goes(fact, voter, candidate_.id) &&
           fact.content != nullptr && fact.content->type == raft::MessageType::kVoteReply &&
           fact.content->reject && fact.content->term == term_;
  });
}

std::optional<Shortfall> Election::missing() const {
  return shortfall(candidate_.config, [this](NodeId voter) { return has_vote(voter); });
}

bool Election::is_turned_down() const {
  const auto may_say_yes = [this](NodeId voter) {
    if (has_refusal(voter)) return false;
    return has_vote(voter) || yes_of(voter) != nullptr || no_of(voter) == nullptr;
  };
  return shortfall(candidate_.config, may_say_yes).has_value();
}

const Fact* election_of(const Moment& moment, const NodeView& leader) {
  return moment.latest([&](const Fact& fact) {
    return fact.node == leader.id && fact.kind == FactKind::kRole && fact.term == leader.term &&
           fact.core.role == raft::Role::kLeader;
  });
}

Nodes newer_logs_against(const ClusterView& view, const NodeView& node) {
  Nodes newer;
  for (const NodeView& other : view.nodes) {
    if (raft::is_voter(node.config, other.id) && has_newer_log(other, node))
      newer.push_back(other.id);
  }
  if (!shortfall(node.config, [&](NodeId id) { return !lists(newer, id); })) newer.clear();
  return newer;
}

std::optional<Tie> tie_in(const ClusterView& view, raft::Term term) {
  Tie tie{term};
  for (const NodeView& node : view.nodes) {
    if (node.term != term) continue;
    // A trace does not show the vote of a node that is down.
    if (leads(node) || (node.unknown.disk && node.state == sim::NodeState::kDown))
      return std::nullopt;
    if (node.vote != node.id) continue;
    // It cannot store its vote, so it has asked nobody.
    const bool stalls = node.pending_epochs > 0 && at_disk(view, node).flow() == Flow::kStalled;
    if (stalls || has_full_disk(node)) return std::nullopt;
    const Tally possible = tally(view, node, [&](NodeId id) {
      return view.node(id) != nullptr && may_vote_for(view, *view.node(id), node);
    });
    if (possible.is_majority()) return std::nullopt;
    const Tally given = tally(view, node, [&](NodeId id) {
      const NodeView* voter = view.node(id);
      return voter != nullptr && voter->term == term && voter->vote == node.id;
    });
    tie.votes.emplace_back(node.id, possible.voters.is_majority() ? given.outgoing : given.voters);
    // Over a held link, only the messages that the user delivers get through.
    const Tally asked = tally(view, node, [&](NodeId id) {
      const NodeView* voter = view.node(id);
      const bool has_chosen = voter != nullptr && voter->term == term && voter->vote != id;
      return can_talk(view, node.id, id) || has_chosen || lists(node.votes.rejected, id);
    });
    tie.split = tie.split || (asked.is_majority() && !is_cut_off(view, node));
  }
  if (tie.votes.size() < 2) return std::nullopt;
  return tie;
}

std::optional<Defeat> defeat_in(std::span<const Fact> ballots) {
  const Fact& start = ballots.front();
  const bool trial = start.role == raft::Role::kPreCandidate;
  Defeat lost{&start};
  bool open = true;
  for (const Fact& fact : ballots.subspan(1)) {
    const bool late = fact.at - start.at > kElectionTime;
    if (late && !open) break;
    const bool own = fact.kind == FactKind::kRole && fact.node == start.node;
    if (fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader &&
        (own || (!late && fact.term >= start.term)))
      return std::nullopt;
    if (own && open && trial && fact.role == raft::Role::kCandidate) return std::nullopt;
    if (own && open && fact.core.reason != raft::Reason::kLostElection && !late)
      return std::nullopt;
    open = open && !own;
    if (!late && !trial && fact.kind == FactKind::kVote && fact.core.granted &&
        fact.term == start.term)
      lost.last_vote = &fact;
    if (late || fact.kind != FactKind::kVote || fact.core.peer != start.node ||
        fact.node == start.node || fact.core.pre_vote != trial)
      continue;
    lost.last = &fact;
    lost.outdated = lost.outdated || fact.core.reason == raft::Reason::kLogOlder;
    lost.forestalled = lost.forestalled || fact.core.reason == raft::Reason::kAlreadyVoted;
  }
  return lost;
}

}  // namespace analysis
