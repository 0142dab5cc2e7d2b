// The outcomes in which nodes win, lose or give up the leadership.
#include <algorithm>
#include <map>

#include "tests/claims/story/outcomes.h"

namespace claims {
namespace {

using raft::Reason;
using raft::Role;

RunOutcome outcome_of_win(const Fact& win) {
  return {.at = win.event, .winner = win.node, .term = win.term.value};
}

const Fact* candidacy_before(const KnownRun& run, const Fact& win) {
  return run.last(0, win.event, [&](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.node == win.node && fact.role == Role::kCandidate;
  });
}

RunOutcomes won_elections(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* win : facts_of(run, Role::kLeader)) {
    RunOutcome& one = all.emplace_back(outcome_of_win(*win));
    one.node = win->node;
    one.clear = candidacy_before(run, *win)->core.reason == Reason::kAskedToCampaign;
  }
  return all;
}

RunOutcomes handovers(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* win : facts_of(run, Role::kLeader)) {
    const Fact* order = run.last(0, win->event, [&](const Fact& fact) {
      return fact.kind == FactKind::kReceive && fact.message_type == "timeout-now" &&
             fact.node == win->node && fact.content->term.value + 1 == win->term.value;
    });
    if (order == nullptr) continue;
    RunOutcome& one = all.emplace_back(outcome_of_win(*win));
    one.node = win->node;
    one.other = order->from.node;
  }
  return all;
}

RunOutcomes successions(const KnownRun& run, bool with_write) {
  RunOutcomes all;
  const std::vector<const Fact*> wins = facts_of(run, Role::kLeader);
  for (std::size_t i = 1; i < wins.size(); ++i) {
    RunOutcome one = outcome_of_win(*wins[i]);
    one.node = wins[i - 1]->node;
    one.writes = labels_where(run, [&](EntryName entry) {
      return run.commit(entry, one.at) && run.holds(one.winner, entry, one.at);
    });
    const auto down = run.since(one.node, one.at, [](const NodeState& is) { return !is.runs(); });
    one.clear =
        down && run.node(one.node, *down - 1).leads() && !run.node(one.node, one.at).leads();
    if (!with_write || !one.writes.empty()) all.push_back(one);
  }
  return all;
}

RunOutcomes wins_across_a_cut(const KnownRun& run) {
  RunOutcomes all = successions(run, false);
  std::erase_if(all, [&](const RunOutcome& one) {
    return !run.is_cut(one.node, one.winner, one.at) || !is_with_majority(run, one.node, one.at);
  });
  for (RunOutcome& one : all) one.clear = run.node(one.node, one.at).leads();
  return all;
}

RunOutcomes second_leaders(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* win : facts_of(run, Role::kLeader)) {
    for (const NodeId old : run.leaders(win->event)) {
      if (old == win->node) continue;
      RunOutcome& one = all.emplace_back(outcome_of_win(*win));
      one.node = old;
      one.clear = run.is_cut(win->node, old, win->event) && run.node(old, win->event).runs() &&
                  run.leaders(ticks_after(run, win->event, 3)).size() > 1;
    }
  }
  return all;
}

RunOutcomes split_votes(const KnownRun& run) {
  std::map<std::uint64_t, RunOutcome> terms;
  // A node may have stood before the boot, in the run that left its disk image.
  for (const NodeId id : run.nodes(0)) {
    if (run.node(id, 0).vote == id) terms[run.node(id, 0).term].nodes.push_back(id);
  }
  for (const Fact* stand : facts_of(run, Role::kCandidate)) {
    RunOutcome& one = terms[stand->term.value];
    if (one.nodes.size() < 2) one.at = stand->event;
    one.term = stand->term.value;
    one.nodes.push_back(stand->node);
    one.clear = one.clear && is_with_majority(run, stand->node, stand->event) &&
                is_with_majority(run, stand->node, ticks_after(run, stand->event, 3));
  }
  RunOutcomes all;
  for (auto& [term, one] : terms) {
    one.clear = one.clear && terms.contains(term + 1);
    for (const Fact* win : facts_of(run, Role::kLeader)) {
      if (win->term.value < term) one.node = win->node;
    }
    if (one.node != raft::kNoNode && one.nodes.size() > 1 &&
        run.can_talk(one.node, one.nodes.front(), one.at))
      one.node = {};
    if (one.nodes.size() > 1 && winner_of(run, term) == raft::kNoNode) all.push_back(one);
  }
  return all;
}

RunOutcomes refused_candidates(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact& vote : run.facts()) {
    if (vote.core.reason != Reason::kLogOlder) continue;
    const NodeId candidate = vote.core.peer;
    if (!vote.core.pre_vote && winner_of(run, vote.term.value) == candidate) continue;
    RunOutcome& one = all.emplace_back(RunOutcome{.at = vote.event, .node = candidate});
    one.writes = labels_where(run, [&](EntryName entry) {
      return (run.commit(entry, vote.event) || run.holds(vote.node, entry, vote.event)) &&
             !run.holds(candidate, entry, vote.event);
    });
    one.clear = !one.writes.empty() && is_with_majority(run, candidate, vote.event) &&
                is_with_majority(run, candidate, ticks_after(run, vote.event, 2));
  }
  return all;
}

std::vector<const Fact*> steps_down(const KnownRun& run, Reason reason) {
  std::vector<const Fact*> all = facts_of(run, Role::kFollower);
  std::erase_if(all, [&](const Fact* fact) {
    return fact->core.reason != reason || !run.node(fact->node, fact->event - 1).leads();
  });
  return all;
}

bool has_stood_behind_a_cut(const KnownRun& run, NodeId node, const Fact& fall) {
  const Event elected = *run.since(fall.node, fall.event - 1, &NodeState::leads);
  return nullptr != run.last(elected, fall.event, [&](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == Role::kCandidate && fact.node == node &&
           run.is_cut(fall.node, node, fact.event);
  });
}

RunOutcomes deposed_leaders(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* fall : steps_down(run, Reason::kHigherTermSeen)) {
    if (!is_with_majority(run, fall->node, fall->event - 1)) continue;
    for (const Fact* stand : facts_of(run, Role::kCandidate)) {
      if (stand->term != fall->term || stand->event > fall->event) continue;
      all.push_back({.at = fall->event,
                     .node = stand->node,
                     .other = fall->node,
                     .term = fall->term.value,
                     .clear = has_stood_behind_a_cut(run, stand->node, *fall) &&
                              is_with_majority(run, fall->node, stand->event)});
    }
  }
  return all;
}

RunOutcomes failed_pre_votes(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* trial : facts_of(run, Role::kPreCandidate)) {
    const Event later = ticks_after(run, trial->event, 2);
    const NodeId leader = run.leader(later);
    if (leader == raft::kNoNode || run.node(trial->node, later).term != trial->term.value) continue;
    all.push_back({.at = trial->event,
                   .node = trial->node,
                   .other = leader,
                   .term = trial->term.value,
                   .clear = run.is_cut(leader, trial->node, later) &&
                            run.node(trial->node, run.end()).leader == leader});
  }
  return all;
}

RunOutcomes lost_quorums(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* fall : steps_down(run, Reason::kQuorumLost))
    all.push_back({.at = fall->event, .node = fall->node, .term = fall->term.value});
  return all;
}

RunOutcomes hopeless_elections(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* stand : facts_of(run, FactKind::kRole)) {
    if (stand->role == Role::kLeader || stand->role == Role::kFollower) continue;
    const auto is_broken_up = [&](Event at) {
      return std::ranges::none_of(run.nodes(at),
                                  [&](NodeId id) { return is_with_majority(run, id, at); });
    };
    const bool broken_up = is_broken_up(stand->event);
    // A pre-candidate is still in the term of the old leader.
    const bool is_won =
        stand->role == Role::kCandidate && winner_of(run, stand->term.value) != raft::kNoNode;
    if (!broken_up && (is_won || run.can_elect(stand->event))) continue;
    const Event later = ticks_after(run, stand->event, 20);
    all.push_back({.at = stand->event,
                   .other = stand->node,
                   .clear = broken_up && later < run.end() && is_broken_up(later)});
  }
  return all;
}

}  // namespace

bool has_election_of(const KnownRun& run, const RunOutcome& outcome, const story::Point& point) {
  const Fact* win = run.last(0, outcome.at, [](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == Role::kLeader;
  });
  if (win == nullptr) return true;
  const Fact* former = run.last(0, win->event - 1, [](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role == Role::kLeader;
  });
  if (point.won_by_command && (former == nullptr || former->node != point.node)) return false;
  // A refused candidate names the leader that has crashed before its election.
  if (point.kind == story::PointKind::kRefusedCandidate && !point.nodes.empty() &&
      (win->node != point.nodes.front() || lists(run.running(outcome.at), win->node)))
    return false;
  return (!point.won_at_once || win->term.value == 1 ||
          winner_of(run, win->term.value - 1) != raft::kNoNode) &&
         (!point.won_by_command ||
          candidacy_before(run, *win)->core.reason == Reason::kAskedToCampaign);
}

RunOutcomes election_outcomes(const KnownRun& run, story::PointKind kind) {
  using enum story::PointKind;
  switch (kind) {
    case kElection:
      return won_elections(run);
    case kHandover:
      return handovers(run);
    case kNewLeader:
    case kKeptWrite:
      return successions(run, kind == kKeptWrite);
    case kCutLink:
      return wins_across_a_cut(run);
    case kTwoLeaders:
      return second_leaders(run);
    case kSplitVote:
      return split_votes(run);
    case kRefusedCandidate:
      return refused_candidates(run);
    case kDisruption:
      return deposed_leaders(run);
    case kPreVote:
      return failed_pre_votes(run);
    case kCheckQuorum:
      return lost_quorums(run);
    case kNoMajority:
      return hopeless_elections(run);
    default:
      return {};
  }
}

}  // namespace claims
