// Finds the points about who leads, and who may not.
#include <algorithm>

#include "app/simulation/analysis/elections.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/outlook.h"
#include "app/teaching/story/points/finders.h"

namespace story::points {
namespace {

using enum PointKind;

bool seeks_votes(const Watch& watch) {
  return watch.becomes(raft::Role::kCandidate) || watch.becomes(raft::Role::kPreCandidate);
}

bool reaches_majority(const Watch& watch, NodeId node) {
  return analysis::reach_of(watch.view(), watch.node(node)).is_majority();
}

// True once no request or answer of the candidate's election is on its way.
bool has_all_answers(const Watch& watch, NodeId candidate) {
  const sim::ClusterView& view = watch.view();
  const auto is_on_its_way = [&](const sim::MessageView& message) {
    return analysis::is_vote_type(message.type) &&
           (message.from.node == candidate || message.to.node == candidate) &&
           analysis::course_of(view, message) <= analysis::Course::kUnsent;
  };
  return watch.is_over() || std::none_of(view.messages.begin(), view.messages.end(), is_on_its_way);
}

// Adds a point about the election that has just been won.
Sighting& add_win(Watch& watch, Point point, Intention intention = Intention::kStaged) {
  point.winner = watch.fact().node;
  point.term = watch.fact().term;
  return watch.add(std::move(point), intention);
}

void find_election(Watch& watch) {
  if (!watch.wins()) return;
  const Candidacy candidacy = watch.memory().candidacy_of(watch.fact().node);
  const bool is_first = watch.memory().former.node == raft::kNoNode;
  if (!is_first && !candidacy.commanded) return;
  add_win(watch,
          {.kind = kElection,
           .node = candidacy.commanded ? watch.fact().node : raft::kNoNode,
           .begins = candidacy.since},
          is_first ? Intention::kAside : Intention::kRoutine);
}

void find_handover(Watch& watch) {
  if (!watch.wins()) return;
  const sim::Fact& win = watch.fact();
  const Candidacy candidacy = watch.memory().candidacy_of(win.node);
  if (candidacy.handover == raft::kNoNode) return;
  watch.add({.kind = kHandover,
             .node = win.node,
             .winner = win.node,
             .other = candidacy.handover,
             .begins = candidacy.since,
             .term = win.term});
}

// Also finds the writes that the new leader keeps.
void find_new_leader(Watch& watch) {
  if (!watch.wins()) return;
  const RunMemory& memory = watch.memory();
  const NodeId winner = watch.fact().node, old = memory.former.node;
  const Absence& absence = memory.absence_of(old);
  const Candidacy candidacy = memory.candidacy_of(winner);
  if (old == raft::kNoNode || old == winner || absence.led != memory.former.term ||
      candidacy.handover != raft::kNoNode ||
      (candidacy.healthy_leader == old &&
       (!absence.lasts() || (absence.fault == PointFault::kCut && reaches_majority(watch, old)))))
    return;
  // A leader survives a short pause or cut, but no crash.
  if (absence.fault != PointFault::kCrash &&
      &memory.absence_since(old, candidacy.since) != &absence)
    return;
  Point point{.kind = kNewLeader,
              .node = old,
              .nodes = absence.island,
              .fault = absence.fault,
              .begins = absence.since};
  await_return(watch, add_win(watch, point).rests_on(absence));
  point.kind = kKeptWrite;
  for (const LoggedWrite* write : memory.latest_writes()) {
    if (write->committed->events < absence.since.events &&
        has_stored(watch.view(), winner, write->id))
      await_read_back(watch, add_win(watch, point).rests_on(absence).is_about(write));
  }
}

void find_two_leaders(Watch& watch) {
  if (!watch.wins()) return;
  for (const sim::NodeView& old : watch.view().nodes) {
    const Absence& absence = watch.memory().absence_of(old.id);
    if (!analysis::leads(old) || old.term >= watch.fact().term || !absence.lasts() ||
        reaches_majority(watch, old.id))
      continue;
    add_win(watch,
            {.kind = kTwoLeaders,
             .node = old.id,
             .nodes = absence.island,
             .fault = absence.fault,
             .begins = absence.since},
            analysis::is_up(old) ? Intention::kStaged : Intention::kRoutine)
        .rests_on(absence);
  }
}

void find_cut_link(Watch& watch) {
  if (!watch.wins()) return;
  const sim::ClusterView& view = watch.view();
  const NodeId winner = watch.fact().node, old = watch.memory().former.node;
  const Candidacy candidacy = watch.memory().candidacy_of(winner);
  if (old == raft::kNoNode || old == winner || candidacy.healthy_leader != old ||
      candidacy.handover != raft::kNoNode || analysis::is_open(view, old, winner) ||
      !analysis::is_up(watch.node(old)) || !reaches_majority(watch, old))
    return;
  for (const sim::NodeView& other : view.nodes) {
    if (other.options.check_quorum) return;
    if (other.id != old && other.id != winner &&
        (analysis::has_cut(view, old, other.id) || analysis::has_cut(view, winner, other.id)))
      return;
  }
  add_win(watch, {.kind = kCutLink, .node = old, .begins = candidacy.since})
      .rests_on(watch.memory().absence_since(winner, candidacy.since));
}

void find_split_vote(Watch& watch) {
  if (!watch.becomes(raft::Role::kCandidate) ||
      !watch.is_first(kSplitVote, watch.fact().term.value))
    return;
  watch.follow([&watch, first = watch.fact().node, term = watch.fact().term, begins = watch.now()] {
    if (watch.memory().leadership.term >= term || watch.node(first).term != term) return true;
    const std::optional<analysis::Tie> tie = analysis::tie_in(watch.view(), term);
    if (!tie || !tie->split) return false;
    Point point{.kind = kSplitVote, .begins = begins, .term = term};
    const Leadership& last = watch.memory().leadership;
    if (const Absence& absence = watch.memory().absence_of(last.node);
        absence.lasts() && absence.led == last.term) {
      point.node = last.node;
      point.fault = absence.fault;
    }
    Intention intention = Intention::kAside;
    for (const auto& share : tie->votes) {
      if (!has_all_answers(watch, share.first)) return false;
      point.nodes.push_back(share.first);
      const Candidacy candidacy = watch.memory().candidacy_of(share.first);
      if (candidacy.commanded || candidacy.timer_was_set) intention = Intention::kStaged;
    }
    Sighting& split = watch.add(point, intention);
    await_election(watch, split);
    return true;
  });
}

// True if the candidate reaches a majority, but too many of those voters have a newer log.
bool is_stopped_by_logs(const sim::ClusterView& view, const sim::NodeView& candidate) {
  const analysis::Nodes side = analysis::side_of(view, candidate.id);
  const auto may_vote = [&](NodeId id) {
    return analysis::lists(side, id) && !analysis::has_newer_log(*view.node(id), candidate);
  };
  return !analysis::is_cut_off(view, candidate) &&
         !analysis::tally(view, candidate, may_vote).is_majority();
}

void find_refused_candidate(Watch& watch) {
  const sim::Fact& vote = watch.fact();
  if (vote.kind != sim::FactKind::kVote || vote.core.reason != raft::Reason::kLogOlder) return;
  const NodeId node = vote.core.peer;
  const Candidacy candidacy = watch.memory().candidacy_of(node);
  if (!is_stopped_by_logs(watch.view(), watch.node(node)) ||
      !watch.is_first(kRefusedCandidate, watch.memory().last_command, node))
    return;
  watch.follow([&watch, node, candidacy, voter = vote.node] {
    const RunMemory& memory = watch.memory();
    if (analysis::leads(watch.node(node))) return true;
    if (!has_all_answers(watch, node)) return false;
    const LoggedWrite* missed = memory.first_missed_by(watch.view(), node);
    // An entry makes a log newer even if it is not committed.
    const sim::NodeView& newer = watch.node(voter);
    const analysis::EntryId last{newer.last, analysis::term_in_log(newer, newer.last)};
    if (missed == nullptr && analysis::has_newer_log(newer, watch.node(node)))
      missed = memory.users_write_in(last);
    const bool is_staged = candidacy.commanded || candidacy.timer_was_set ||
                           (missed != nullptr && memory.absence_of(memory.leadership.node).lasts());
    Sighting& refused = watch.add({.kind = kRefusedCandidate,
                                   .node = node,
                                   .begins = candidacy.since,
                                   .term = candidacy.term},
                                  is_staged ? Intention::kStaged : Intention::kAside);
    refused.is_about(missed).rests_on(memory.absence_of(node));
    if (missed == nullptr) refused.point.fault = memory.absence_of(node).fault;
    // Without the leader's crash, the candidate would depose it, which is another point.
    const Absence& leaders = memory.absence_of(memory.leadership.node);
    if (leaders.lasts() && leaders.fault == PointFault::kCrash &&
        leaders.since.events < candidacy.since.events)
      refused.point.nodes = {memory.leadership.node};
    if (!memory.leadership.lasts) await_election(watch, refused);
    return true;
  });
}

// Returns the node whose needless election makes a healthy leader step down in this fact, if any.
NodeId disruptor_in(const Watch& watch) {
  const sim::Fact& fact = watch.fact();
  if (!watch.becomes(raft::Role::kFollower) || fact.core.reason != raft::Reason::kHigherTermSeen ||
      !watch.memory().deposed || !reaches_majority(watch, fact.node))
    return raft::kNoNode;
  NodeId found;
  for (const sim::NodeView& node : watch.view().nodes) {
    const Candidacy candidacy = watch.memory().candidacy_of(node.id);
    const bool was_away =
        watch.memory().absence_since(node.id, candidacy.first_try).fault != PointFault::kNone;
    if (candidacy.term != fact.term || candidacy.handover != raft::kNoNode ||
        (candidacy.commanded && !was_away) || candidacy.healthy_leader != fact.node)
      continue;
    if (found == raft::kNoNode || node.id == fact.core.peer) found = node.id;
  }
  return found;
}

void find_disruption(Watch& watch) {
  const NodeId node = disruptor_in(watch);
  if (node == raft::kNoNode) return;
  const RunMemory& memory = watch.memory();
  const sim::Position since = memory.candidacy_of(node).first_try;
  const Absence& absence = memory.absence_since(node, since);
  const bool was_away = absence.fault != PointFault::kNone;
  Sighting& disruption = watch.add({.kind = kDisruption,
                                    .node = node,
                                    .fault = absence.fault,
                                    .other = watch.fact().node,
                                    .begins = was_away ? absence.since : since,
                                    .term = watch.fact().term});
  disruption.rests_on(absence);
  // The node may have won before its term has reached the leader.
  if (memory.leadership.lasts) {
    watch.add_sequel(disruption, Sequel::Kind::kElected);
  } else {
    await_election(watch, disruption);
  }
  // A node that still hears no leader will do it again.
  watch.follow([&watch, &disruption, &absence] {
    const bool again = absence.lasts() && watch.now() != disruption.point.seen &&
                       disruptor_in(watch) == disruption.point.node;
    if (again) watch.add_sequel(disruption, Sequel::Kind::kAgain);
    return again || !absence.lasts();
  });
}

void find_pre_vote(Watch& watch) {
  if (!watch.becomes(raft::Role::kPreCandidate)) return;
  const NodeId node = watch.fact().node;
  const Candidacy candidacy = watch.memory().candidacy_of(node);
  const Absence& absence = watch.memory().absence_since(node, candidacy.since);
  const sim::Position begins = absence.lasts() ? absence.since : candidacy.since;
  if (candidacy.healthy_leader == raft::kNoNode || !watch.is_first(kPreVote, begins.events, node))
    return;
  watch.follow([&watch, &absence, node, candidacy, begins] {
    const RunMemory& memory = watch.memory();
    const NodeId leader = candidacy.healthy_leader;
    if (!memory.leadership.lasts || memory.leadership.node != leader ||
        watch.node(node).term != candidacy.term)
      return true;
    if (watch.now().at - candidacy.since.at < kVisibleWait || !has_all_answers(watch, node))
      return false;
    Sighting& peace = watch.add({.kind = kPreVote,
                                 .node = node,
                                 .fault = absence.fault,
                                 .other = leader,
                                 .begins = begins,
                                 .term = candidacy.term},
                                absence.led.value == 0 ? Intention::kStaged : Intention::kAside);
    await_return(watch, peace.rests_on(absence));
    return true;
  });
}

void find_check_quorum(Watch& watch) {
  const sim::Fact& fact = watch.fact();
  if (!watch.becomes(raft::Role::kFollower) || fact.core.reason != raft::Reason::kQuorumLost)
    return;
  const RunMemory& memory = watch.memory();
  Sighting& resigned = watch.add(
      {.kind = kCheckQuorum, .node = fact.node, .begins = watch.now(), .term = fact.term});
  for (const NodeId node : memory.absent()) resigned.rests_on(memory.absence_of(node));
  resigned.point.begins = resigned.since();
}

// A write that was sent while nobody could be elected is committed in the end.
void await_delayed_write(Watch& watch, Sighting& outage) {
  watch.follow([&watch, &outage] {
    if (outage.point.sequels.empty()) return false;
    for (const LoggedWrite* write : watch.memory().committed) {
      if (!write->by_user) continue;
      if (watch.request(write->request).call_event < outage.point.ends.events)
        watch.add_sequel(outage, Sequel::Kind::kCommitted, write->label);
      return true;
    }
    return false;
  });
}

void find_hopeless_election(Watch& watch) {
  const auto is_hopeless = [&watch] {
    return analysis::outlook_of_election(watch.view()).flow == analysis::Flow::kBlocked;
  };
  if (!seeks_votes(watch) || !is_hopeless()) return;
  watch.follow([&watch, is_hopeless, candidate = watch.fact().node, since = watch.now()] {
    if (!is_hopeless()) return true;
    if (watch.now().at - since.at < kVisibleWait && !watch.is_over()) return false;
    const RunMemory& memory = watch.memory();
    if (!watch.is_first(kNoMajority, memory.leadership.term.value)) return true;
    Sighting& outage = watch.add(
        {.kind = kNoMajority, .nodes = memory.absent(), .other = candidate, .begins = since});
    for (const NodeId node : outage.point.nodes) outage.rests_on(memory.absence_of(node));
    await_election(watch, outage);
    await_delayed_write(watch, outage);
    return true;
  });
}

}  // namespace

void watch_elections(Watch& watch) {
  for (const auto finder : {find_election, find_handover, find_new_leader, find_two_leaders,
                            find_cut_link, find_split_vote, find_refused_candidate, find_disruption,
                            find_pre_vote, find_check_quorum, find_hopeless_election})
    watch.keep([&watch, finder] { finder(watch); });
}

}  // namespace story::points
