// The outcomes in which entries are committed, kept, lost or sent again.
#include <algorithm>

#include "tests/claims/story/outcomes.h"

namespace claims {
namespace {

// In the textbook cases, the node that is away is a follower.
bool stopped_as_leader(const KnownRun& run, NodeId id, Event by) {
  const Fact* stop = run.last(0, by, [id](const Fact& fact) {
    return fact.node == id && (fact.kind == FactKind::kCrash || fact.kind == FactKind::kPause);
  });
  return stop != nullptr && run.node(id, stop->event - 1).leads();
}

RunOutcomes committed_writes(const KnownRun& run, story::PointKind kind) {
  RunOutcomes all;
  for (const Commit& commit : all_commits(run)) {
    const Event at = commit.event;
    const NodeState& leader = run.node(commit.node, at);
    const auto stores = [&](NodeId id) {
      return run.holds(id, commit.name, at) && run.node(id, at).durable >= commit.name.index;
    };
    RunOutcome one{.at = at,
                   .winner = commit.node,
                   .writes = {run.labels().at(commit.name)},
                   .term = leader.term,
                   .clear = is_clients_write(run, commit.name)};
    if (kind == story::PointKind::kInheritedWrite) {
      one.node = winner_of(run, commit.name.term);
      if (commit.name.term == leader.term) continue;
    } else if (kind == story::PointKind::kMinorityFails) {
      RunOutcome stopped = one;
      for (const NodeId id : run.nodes(at)) {
        if (!stores(id) && !run.node(id, at).runs() && !stopped_as_leader(run, id, at))
          stopped.nodes.push_back(id);
        if (!stores(id) || !run.can_talk(commit.node, id, at)) one.nodes.push_back(id);
      }
      if (!stopped.nodes.empty()) all.push_back(stopped);
      one.clear = false;
      if (one.nodes.empty()) continue;
    } else if (!is_majority(leader.members, stores)) {
      continue;
    }
    all.push_back(one);
  }
  return all;
}

RunOutcomes waiting_writes(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* append : facts_of(run, FactKind::kAppend)) {
    const EntryName entry{append->core.index.value, append->term.value};
    if (append->role != raft::Role::kLeader || !is_clients_write(run, entry)) continue;
    const Event soon = ticks_after(run, append->event, 2), late = ticks_after(run, soon, 10);
    const auto is_stuck = [&](Event at) {
      return !run.commit(entry, at) &&
             (!is_with_majority(run, append->node, at) || !run.can_commit(append->node, at));
    };
    if (!is_stuck(soon) && !is_stuck(late)) continue;
    all.push_back({.at = append->event,
                   .node = append->node,
                   .writes = {run.labels().at(entry)},
                   .clear = is_stuck(late) && late < run.end()});
  }
  return all;
}

// The node gets entries from the leader. `writes` has those that come late.
RunOutcomes catch_ups(const KnownRun& run, FactKind by) {
  RunOutcomes all;
  for (const Fact* fact : facts_of(run, by)) {
    if (fact->role == raft::Role::kLeader) continue;
    const Fact* restart = run.last(0, fact->event, [&](const Fact& one) {
      return one.kind == FactKind::kRestart && one.node == fact->node;
    });
    Event earlier = fact->event;
    while (earlier > 0 && run.time_of(earlier) + sim::ticks(1) > fact->at) --earlier;
    RunOutcome one{.at = fact->event,
                   .node = fact->node,
                   .winner = run.node(fact->node, fact->event).leader,
                   .index = fact->core.index.value,
                   .clear = by == FactKind::kSnapshot};
    one.writes = labels_where(run, [&](EntryName entry) {
      if (run.holds(one.node, entry, one.at - 1) || !run.holds(one.node, entry, one.at))
        return false;
      one.clear = one.clear || (restart != nullptr && run.commit(entry, restart->event));
      // The entry has been in some log for longer than a message usually takes.
      return run.commit(entry, one.at) || run.logs({entry}, earlier) > 0;
    });
    one.clear = one.clear && !stopped_as_leader(run, one.node, one.at);
    all.push_back(one);
  }
  return all;
}

RunOutcomes replaced_entries(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* cut : facts_of(run, FactKind::kTruncate)) {
    all.push_back({.at = cut->event,
                   .node = cut->node,
                   .winner = run.node(cut->node, cut->event).leader,
                   .writes = labels_where(run,
                                          [&](EntryName entry) {
                                            return entry.index >= cut->core.index.value &&
                                                   !run.commit(entry, run.end()) &&
                                                   run.holds(cut->node, entry, cut->event - 1);
                                          }),
                   .index = cut->core.index.value});
    all.back().clear = all.back().writes.empty();
  }
  return all;
}

// `count` is the number of the leader's steps back, and `writes` has what the follower drops.
RunOutcomes walks_back(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* append : facts_of(run, FactKind::kAppend)) {
    RunOutcome one{
        .at = append->event, .node = append->node, .index = append->core.index.value - 1};
    const Fact* earlier = run.last(0, one.at - 1, [&](const Fact& fact) {
      return fact.kind == FactKind::kAppend && fact.node == one.node;
    });
    for (const Fact& fact : run.facts()) {
      if (fact.core.kind != raft::EventKind::kProgressLowered || fact.core.peer != one.node ||
          fact.term != append->term || fact.event > one.at ||
          (earlier != nullptr && fact.event < earlier->event))
        continue;
      one.winner = fact.node;
      ++one.count;
    }
    if (one.count < 2) continue;
    one.writes = labels_where(run, [&](EntryName entry) {
      return run.holds(one.node, entry, one.at - 1) && !run.holds(one.node, entry, one.at);
    });
    all.push_back(one);
  }
  return all;
}

// A later leader lacks an entry that is never committed. `count` nodes have dropped it for its own.
RunOutcomes lost_entries(const KnownRun& run, bool from_majority) {
  RunOutcomes all;
  for (const auto& labelled : run.labels()) {
    const EntryName entry = labelled.first;
    if (run.commit(entry, run.end())) continue;
    std::size_t most = run.disks({entry}, 0);
    for (const Fact* stored : facts_of(run, FactKind::kDurable))
      most = std::max(most, run.disks({entry}, stored->event));
    for (const Fact* win : facts_of(run, raft::Role::kLeader)) {
      if (win->term.value <= entry.term || run.holds(win->node, entry, win->event) ||
          (2 * most > run.node(win->node, win->event).members.voters.size()) != from_majority)
        continue;
      RunOutcome one{.at = win->event,
                     .node = winner_of(run, entry.term),
                     .winner = win->node,
                     .writes = {labelled.second},
                     .term = entry.term,
                     .index = entry.index};
      for (const Fact& fact : run.facts()) {
        if ((fact.kind == FactKind::kTruncate || fact.kind == FactKind::kSnapshot) &&
            fact.term >= win->term && run.holds(fact.node, entry, fact.event - 1) &&
            !run.holds(fact.node, entry, fact.event))
          ++one.count;
      }
      // A write is not lost if its client's next try is committed.
      if (!from_majority && run.any_committed(run.tries(entry, run.end()), run.end())) continue;
      one.clear = one.count > 0 && run.logs({entry}, run.end()) == 0 &&
                  (from_majority || is_clients_write(run, entry));
      all.push_back(one);
    }
  }
  return all;
}

RunOutcomes blackouts(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* crash : facts_of(run, FactKind::kCrash)) {
    const auto has_memory = [&](NodeId id) {
      const NodeState& node = run.node(id, crash->event);
      return node.runs() || node.state == sim::NodeState::kPaused;
    };
    const Fact* win = run.first(crash->event, run.end(), [](const Fact& fact) {
      return fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader;
    });
    if (win == nullptr || std::ranges::any_of(run.nodes(crash->event), has_memory)) continue;
    const std::set<std::string> kept = labels_where(run, [&](EntryName entry) {
      return run.commit(entry, crash->event) && run.holds(win->node, entry, win->event);
    });
    if (!kept.empty()) all.push_back({.at = win->event, .winner = win->node, .writes = kept});
  }
  return all;
}

RunOutcomes restarts(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* start : facts_of(run, FactKind::kRestart)) {
    all.push_back(
        {.at = start->event,
         .node = start->node,
         .writes = labels_where(
             run, [&](EntryName entry) { return run.holds(start->node, entry, start->event); }),
         .term = start->term.value,
         .clear = !stopped_as_leader(run, start->node, start->event)});
  }
  return all;
}

RunOutcomes compactions(const KnownRun& run) {
  RunOutcomes all;
  for (const Fact* fact : facts_of(run, FactKind::kNote)) {
    const auto* note = std::get_if<kv::Note>(&fact->detail);
    if (note == nullptr || note->kind != kv::NoteKind::kCompacted) continue;
    all.push_back({.at = fact->event,
                   .winner = fact->node,
                   .writes = labels_where(run,
                                          [&](EntryName entry) {
                                            return entry.index <= note->entry.value &&
                                                   run.commit(entry, fact->event);
                                          }),
                   .index = note->entry.value,
                   .clear = run.leader(fact->event) == fact->node});
  }
  return all;
}

}  // namespace

RunOutcomes log_outcomes(const KnownRun& run, story::PointKind kind) {
  using enum story::PointKind;
  switch (kind) {
    case kReplication:
    case kMinorityFails:
    case kInheritedWrite:
      return committed_writes(run, kind);
    case kNoMajority:
      return waiting_writes(run);
    case kCatchUp:
      return catch_ups(run, FactKind::kAppend);
    case kSnapshot:
      return catch_ups(run, FactKind::kSnapshot);
    case kWalkBack:
      return walks_back(run);
    case kLogRepair:
      return replaced_entries(run);
    case kLostWrite:
    case kLostMajorityEntry:
      return lost_entries(run, kind == kLostMajorityEntry);
    case kBlackout:
      return blackouts(run);
    case kRestart:
      return restarts(run);
    case kCompaction:
      return compactions(run);
    default:
      return {};
  }
}

}  // namespace claims
