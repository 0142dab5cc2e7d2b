// Finds the points about nodes that come back: from their disks, from the log or from a snapshot.
#include <algorithm>
#include <variant>

#include "app/simulation/analysis/entries.h"
#include "app/teaching/story/points/finders.h"

namespace story::points {
namespace {

using enum PointKind;

// Returns null unless the fact is a server's note of this kind.
const kv::Note* server_note(const Watch& watch, kv::NoteKind kind) {
  const auto* note = std::get_if<kv::Note>(&watch.fact().detail);
  return note != nullptr && note->kind == kind ? note : nullptr;
}

// Follows a node that lacks committed entries up to `goal`.
void follow_catch_up(Watch& watch, NodeId node, analysis::EntryId goal) {
  const Absence& absence = watch.memory().absence_of(node);
  const LoggedWrite* missed = watch.memory().first_missed_by(watch.view(), node);
  watch.follow(
      [&watch, &absence, node, goal, missed, back = watch.now(), leader = NodeId()]() mutable {
        const RunMemory& memory = watch.memory();
        const sim::Fact& fact = watch.fact();
        if (memory.absence_of(node).lasts()) return true;
        if (fact.node != node) return false;
        if (fact.kind == sim::FactKind::kSnapshot) return true;
        if (fact.kind == sim::FactKind::kAppend && leader == raft::kNoNode)
          leader = memory.sender();
        if (leader == raft::kNoNode || !has_stored(watch.view(), node, goal)) return false;
        // Each new leader appends a no-op, so an old leader always lacks an entry.
        watch
            .add({.kind = kCatchUp,
                  .node = node,
                  .fault = absence.fault,
                  .winner = leader,
                  .begins = back,
                  .index = missed != nullptr ? missed->id.index : goal.index},
                 absence.led.value != 0 ? Intention::kRoutine : Intention::kStaged)
            .is_about(missed)
            .rests_on(absence);
        return true;
      });
}

void find_catch_up(Watch& watch) {
  if (watch.returned().empty() && watch.now().events > 0) return;
  const sim::ClusterView& view = watch.view();
  const raft::Index commit = analysis::committed_index(view);
  const analysis::EntryId goal{commit, analysis::committed_term(view, commit)};
  for (const sim::NodeView& node : view.nodes) {
    // A node may also boot with a short log.
    const bool is_back = watch.now().events == 0 || analysis::lists(watch.returned(), node.id);
    if (is_back && analysis::copy_at(view, node, goal) == analysis::Copy::kNone)
      follow_catch_up(watch, node.id, goal);
  }
}

// A follower also catches up after a single append was lost.
void find_resent_append(Watch& watch) {
  const sim::Fact& fact = watch.fact();
  const RunMemory& memory = watch.memory();
  if (fact.kind != sim::FactKind::kAppend || !analysis::is_up(watch.node(fact.node))) return;
  for (const raft::EntryPtr& entry : fact.entries) {
    const LoggedWrite* write = memory.users_write_in({entry->index, entry->term});
    if (memory.sender() == raft::kNoNode || write == nullptr || write->mislaid != fact.node ||
        memory.absence_since(fact.node, write->appended).fault != PointFault::kNone)
      continue;
    watch
        .add({.kind = kCatchUp,
              .node = fact.node,
              .winner = memory.sender(),
              .begins = write->appended})
        .is_about(write);
  }
}

// Returns the user's write that was sent first of those that a follower drops. It may be empty.
std::string first_write_in_tail(const Watch& watch, const raft::Event& cut) {
  const LoggedWrite* first = nullptr;
  for (raft::Index index = cut.index;; index = raft::next_index(index)) {
    const LoggedWrite* write = watch.memory().users_write_in({index, cut.term});
    if (write == nullptr) return first == nullptr ? "" : first->label;
    if (first == nullptr || write->request < first->request) first = write;
  }
}

void add_walk_back(Watch& watch, const WalkBack& walk, const sim::Fact& last_cut) {
  constexpr std::size_t kLongWalk = 3;  // a draft shows so many steps of it
  const sim::Fact& append = watch.fact();
  const NodeId leader = watch.memory().sender();
  if (leader == raft::kNoNode) return;
  const bool is_staged =
      walk.refusals.size() >= kLongWalk || !watch.node(leader).options.fast_backtracking;
  Sighting& found = watch.add({.kind = kWalkBack,
                               .node = append.node,
                               .drops_tail = last_cut.event == append.event,
                               .winner = leader,
                               .begins = walk.refusals.front(),
                               .turns = walk.refusals,
                               .term = walk.term,
                               .index = raft::previous_index(append.core.index),
                               .count = walk.refusals.size()},
                              is_staged ? Intention::kStaged : Intention::kAside);
  if (found.point.drops_tail) found.point.write = first_write_in_tail(watch, last_cut.core);
  found.point.turns.resize(std::min(kLongWalk, walk.refusals.size()));
  found.rests_on(watch.memory().absence_of(append.node));
}

// One refusal is part of any catch-up, so a walk takes at least two.
void find_walk_back(Watch& watch) {
  watch.keep([&watch, last_cut = sim::Fact()]() mutable {
    const sim::Fact& fact = watch.fact();
    if (fact.kind == sim::FactKind::kTruncate) last_cut = fact;
    if (fact.kind != sim::FactKind::kAppend || !analysis::is_up(watch.node(fact.node))) return;
    const WalkBack* walk = watch.memory().walk_back_for(fact.node);
    if (walk != nullptr && walk->refusals.size() > 1 && walk->term == fact.term &&
        walk->next <= fact.core.index && fact.core.index <= walk->refused &&
        watch.is_first(kWalkBack, walk->refusals.front().events, fact.node))
      add_walk_back(watch, *walk, last_cut);
  });
}

void find_restart(Watch& watch) {
  const sim::Fact& fact = watch.fact();
  const RunMemory& memory = watch.memory();
  if (fact.kind != sim::FactKind::kRestart || fact.term.value == 0 ||
      memory.lost_disks.contains(fact.node))
    return;
  const sim::NodeView& node = watch.node(fact.node);
  const std::vector<session::Milestone>& all = watch.session().milestones();
  const auto crash = std::find_if(all.rbegin(), all.rend(), [&](const auto& one) {
    return one.kind == session::MilestoneKind::kCrash && one.node == node.id;
  });
  if (crash == all.rend() || crash->at == watch.now() || !analysis::is_up(node) || node.damage)
    return;
  const LoggedWrite* write = memory.last_write_up_to(node.last);
  Sighting& restart = watch.add({.kind = kRestart,
                                 .node = node.id,
                                 .fault = PointFault::kCrash,
                                 .begins = crash->at,
                                 .term = fact.term},
                                Intention::kRoutine);
  if (write != nullptr && has_stored(watch.view(), node.id, write->id)) restart.is_about(write);
  await_return(watch, restart.rests_on(memory.absence_of(node.id)));
}

std::size_t nodes_down(const Watch& watch) {
  const auto& nodes = watch.view().nodes;
  return static_cast<std::size_t>(
      std::count_if(nodes.begin(), nodes.end(),
                    [](const sim::NodeView& node) { return node.state == sim::NodeState::kDown; }));
}

void find_blackout(Watch& watch) {
  if (watch.fact().kind != sim::FactKind::kCrash || nodes_down(watch) < watch.view().nodes.size() ||
      !watch.is_first(kBlackout, watch.memory().leadership.term.value))
    return;
  Sighting dark{{.begins = watch.now()}};
  for (const NodeId node : watch.memory().absent()) dark.rests_on(watch.memory().absence_of(node));
  watch.follow([&watch, dark] {
    if (!watch.wins()) return false;
    const NodeId winner = watch.fact().node;
    for (const LoggedWrite* write : watch.memory().latest_writes()) {
      if (!has_stored(watch.view(), winner, write->id)) continue;
      Sighting& kept = watch.add({.kind = kBlackout,
                                  .fault = PointFault::kCrash,
                                  .winner = winner,
                                  .begins = dark.since(),
                                  .term = watch.fact().term});
      kept.is_about(write);
      await_read_back(watch, kept);
      // The power returns to all nodes, although a majority would be enough.
      if (std::none_of(dark.faults.begin(), dark.faults.end(),
                       [](const Absence* one) { return one->lasts(); }))
        watch.add_sequel(kept, Sequel::Kind::kReturned);
    }
    return true;
  });
}

void find_compaction(Watch& watch) {
  const kv::Note* note = server_note(watch, kv::NoteKind::kCompacted);
  const NodeId leader = watch.fact().node;
  if (note == nullptr || leader != watch.memory().leadership.node) return;

  Sighting& compaction = watch.add(
      {.kind = kCompaction, .winner = leader, .begins = watch.now(), .index = note->entry});
  compaction.is_about(watch.memory().last_write_up_to(note->entry));
  if (!compaction.point.write.empty()) await_read_back(watch, compaction);
}

void find_snapshot(Watch& watch) {
  const kv::Note* sending = server_note(watch, kv::NoteKind::kSendsSnapshot);
  if (sending == nullptr || watch.view().node(sending->peer) == nullptr ||
      !watch.is_first(kSnapshot, sending->entry.value, sending->peer))
    return;
  const LoggedWrite* missed = watch.memory().first_missed_by(watch.view(), sending->peer);
  watch.follow([&watch, missed, leader = watch.fact().node, node = sending->peer,
                index = sending->entry, sent = watch.now()] {
    const kv::Note* placed = server_note(watch, kv::NoteKind::kPlacedSnapshot);
    if (placed == nullptr || watch.fact().node != node) return false;
    if (placed->entry != index) return placed->entry > index;
    const RunMemory& memory = watch.memory();
    const Absence& absence =
        missed == nullptr ? memory.absence_of(node) : memory.absence_since(node, missed->appended);
    Sighting& snapshot = watch.add(
        {.kind = kSnapshot, .node = node, .winner = leader, .begins = sent, .index = index});
    if (missed != nullptr && missed->id.index <= index) {
      snapshot.is_about(missed);
      snapshot.point.begins = missed->appended;
    }
    snapshot.rests_on(absence);
    return true;
  });
}

}  // namespace

void watch_recoveries(Watch& watch) {
  for (const auto finder : {find_catch_up, find_resent_append, find_restart, find_blackout,
                            find_compaction, find_snapshot})
    watch.keep([&watch, finder] { finder(watch); });
  find_walk_back(watch);
}

}  // namespace story::points
