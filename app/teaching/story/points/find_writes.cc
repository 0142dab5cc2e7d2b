// Finds the points about what becomes of an entry: it is committed, it waits, or it is lost.
#include <algorithm>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/outlook.h"
#include "app/simulation/analysis/reach.h"
#include "app/teaching/story/points/finders.h"

namespace story::points {
namespace {

using enum PointKind;

// Adds a point about a write that has just been committed.
Sighting& add_commit(Watch& watch, const LoggedWrite& write, Point point, Intention intention) {
  point.winner = watch.fact().node;
  point.term = watch.fact().term;
  point.begins = call_of(watch.request(write.request));
  return watch.add(std::move(point), intention).is_about(&write);
}

void find_failed_minority(Watch& watch, const LoggedWrite& write) {
  const RunMemory& memory = watch.memory();
  const sim::NodeView& leader = watch.node(write.leader);
  std::vector<NodeId> away = memory.absent();
  std::erase_if(away, [&](NodeId id) {
    // A node whose replies alone are lost gets the entry like any other.
    const bool gets_entries = analysis::is_up(watch.node(id)) &&
                              !analysis::has_full_disk(watch.node(id)) &&
                              analysis::is_open(watch.view(), leader.id, id);
    return !raft::is_voter(leader.config, id) || id == leader.id || gets_entries ||
           has_stored(watch.view(), id, write.id);
  });
  if (away.empty()) return;
  const Absence& first = memory.absence_of(away.front());
  // A write after a leader's failure is mostly about the new leader.
  const bool is_old_leader = away.size() == 1 && first.led.value != 0;
  Sighting& commit =
      add_commit(watch, write, {.kind = kMinorityFails, .nodes = away, .fault = first.fault},
                 is_old_leader ? Intention::kRoutine : Intention::kStaged);
  for (const NodeId id : away) commit.rests_on(memory.absence_of(id));
  await_answer(watch, commit);
}

void find_commits(Watch& watch) {
  for (const LoggedWrite* write : watch.memory().committed) {
    if (!write->by_user || watch.memory().first_commit_of(write->request) != write) continue;
    if (write->id.term == watch.fact().term) {
      await_answer(watch, add_commit(watch, *write, {.kind = kReplication},
                                     watch.memory().last_write_up_to(write->id.index) == write
                                         ? Intention::kRoutine
                                         : Intention::kAside));
      find_failed_minority(watch, *write);
    } else {
      const Absence& absence = watch.memory().absence_since(write->leader, write->appended);
      await_read_back(
          watch,
          add_commit(watch, *write,
                     {.kind = kInheritedWrite, .node = write->leader, .fault = absence.fault},
                     Intention::kStaged)
              .rests_on(absence));
    }
  }
}

// Waits for the commit of the write, or of a rival's write to the same key.
void await_commit(Watch& watch, Sighting& waiting) {
  watch.follow([&watch, &waiting] {
    for (const LoggedWrite* write : watch.memory().committed) {
      const bool is_own = write->request == waiting.point.request;
      if (!is_own && (write->key != waiting.point.key || write->id.term <= waiting.point.term))
        continue;
      watch.add_sequel(waiting, Sequel::Kind::kCommitted, write->label);
      return true;
    }
    return false;
  });
}

void find_waiting_write(Watch& watch, const LoggedWrite& write) {
  watch.follow([&watch, &write] {
    const RunMemory& memory = watch.memory();
    if (memory.first_commit_of(write.request) != nullptr) return true;
    if (watch.now().at - write.appended.at < kVisibleWait) return false;
    const sim::NodeView& leader = watch.node(write.leader);
    if (!analysis::is_up(leader) || !analysis::leads(leader) || leader.term != write.id.term)
      return true;
    const analysis::Outlook outlook = analysis::outlook_of_commit(watch.view(), leader);
    if (!analysis::is_cut_off(watch.view(), leader) &&
        outlook.obstacle.kind != analysis::Obstacle::Kind::kDiskFull &&
        outlook.obstacle.kind != analysis::Obstacle::Kind::kHeld)
      return false;
    if (!watch.is_first(kNoMajority, write.request, leader.id)) return true;
    Sighting& waiting = watch.add({.kind = kNoMajority,
                                   .node = leader.id,
                                   .nodes = memory.absent(),
                                   .begins = call_of(watch.request(write.request)),
                                   .term = leader.term});
    waiting.is_about(&write);
    for (const NodeId id : waiting.point.nodes) waiting.rests_on(memory.absence_of(id));
    await_commit(watch, waiting);
    return true;
  });
}

// Follows an entry until it is committed or lost.
class LossFinder {
 public:
  // `write` is null for an entry with which the nodes have booted.
  LossFinder(Watch& watch, analysis::EntryId entry, const LoggedWrite* write)
      : watch_(watch), entry_(entry), write_(write) {}

  bool operator()() {
    if (write_ != nullptr && write_->committed) return true;
    const sim::ClusterView& view = watch_.view();
    if (analysis::committed_term(view, entry_.index) == entry_.term) return true;
    note_holders(view);
    // A committed entry of a later term, here or before, rules this one out for ever.
    const raft::Index last = std::min(entry_.index, analysis::committed_index(view));
    const raft::Term committed = analysis::committed_term(view, last);
    if (committed <= entry_.term && (last < entry_.index || committed.value == 0)) return false;
    if (!on_majority_ && !is_last_try()) return true;
    const auto is_away = [&](NodeId id) { return watch_.memory().absence_of(id).lasts(); };
    const auto is_down = [&](NodeId id) { return view.node(id)->state == sim::NodeState::kDown; };
    if (replaced_ > 0 && std::all_of(holders_.begin(), holders_.end(), is_away)) {
      add_replacement();
      return true;
    }
    if (lost_ == nullptr && std::all_of(holders_.begin(), holders_.end(), is_down)) add_loss();
    return holders_.empty();
  }

 private:
  void note_holders(const sim::ClusterView& view) {
    const sim::Fact& fact = watch_.fact();
    const analysis::Holders now = analysis::holders_of(view, entry_);
    const auto stores = [&now](NodeId id) { return analysis::lists(now.stored, id); };
    if (!on_majority_ && analysis::tally(*view.members(), stores).is_majority())
      on_majority_ = watch_.now();
    // Of the nodes that lose an entry, only those that crash get no other one for it.
    if (analysis::lists(holders_, fact.node) && !analysis::lists(now.all, fact.node) &&
        analysis::is_up(*view.node(fact.node))) {
      if (replaced_++ == 0 || (write_ != nullptr && fact.node == write_->leader))
        replacer_ = watch_.memory().sender();
    }
    holders_ = now.all;
  }

  // True if the write is lost with this entry. A client that tries again has lost nothing.
  bool is_last_try() const {
    if (write_ == nullptr || watch_.memory().first_commit_of(write_->request) != nullptr)
      return false;
    const sim::RequestView& request = watch_.request(write_->request);
    return request.request.via != raft::kNoNode || request.returned.has_value();
  }

  void add_loss() {
    const RunMemory& memory = watch_.memory();
    lost_ = &watch_.add({.kind = on_majority_ ? kLostMajorityEntry : kLostWrite,
                         .node = write_ == nullptr ? raft::kNoNode : write_->leader,
                         .winner = memory.leadership.node,
                         .term = entry_.term,
                         .index = entry_.index});
    if (on_majority_ && on_majority_->events > 0) lost_->point.turns = {*on_majority_};
    if (write_ == nullptr) return;
    const Absence& absence = memory.absence_since(write_->leader, write_->appended);

    lost_->point.nodes = absence.island;
    lost_->point.begins = call_of(watch_.request(write_->request));
    lost_->is_about(write_).rests_on(absence);
    // After a later write to the key, a read says nothing about this one.
    const LoggedWrite* last = memory.last_write_of(write_->key);
    if (last == nullptr || last->appended.events < write_->appended.events)
      await_read_back(watch_, *lost_);
  }

  void add_replacement() {
    if (lost_ == nullptr) add_loss();
    Point& point = lost_->point;
    point.seen = watch_.now();
    point.count = replaced_;
    if (replacer_ != raft::kNoNode) point.winner = replacer_;
    watch_.add_sequel(*lost_, Sequel::Kind::kReturned);
  }

  Watch& watch_;
  analysis::EntryId entry_;
  const LoggedWrite* write_;
  analysis::Nodes holders_;
  std::optional<sim::Position> on_majority_;  // when a majority had first stored it
  std::uint64_t replaced_ = 0;
  NodeId replacer_;
  Sighting* lost_ = nullptr;
};

void find_log_repair(Watch& watch) {
  const sim::Fact& fact = watch.fact();
  if (fact.kind != sim::FactKind::kTruncate || !analysis::is_up(watch.node(fact.node))) return;
  const RunMemory& memory = watch.memory();
  const NodeId leader = memory.sender();
  if (leader == raft::kNoNode || fact.core.term == fact.core.other_term) return;
  Sighting& repair = watch.add({.kind = kLogRepair,
                                .node = fact.node,
                                .winner = leader,
                                .begins = memory.candidacy_of(leader).since,
                                .term = fact.core.term,
                                .index = fact.core.index});
  repair.rests_on(memory.absence_since(fact.node, repair.point.begins));
  const LoggedWrite* write = memory.users_write_in({fact.core.index, fact.core.term});
  repair.is_about(write);
  if (write != nullptr)
    repair.point.nodes = memory.absence_since(fact.node, write->appended).island;
  // The class watches the old leader, and not the followers on its side.
  if (write != nullptr && write->leader != fact.node && !memory.absence_of(write->leader).lasts())
    repair.intention = Intention::kAside;
}

}  // namespace

void watch_writes(Watch& watch) {
  for (const analysis::OpenEntry& drawn : analysis::open_entries(watch.view()))
    watch.follow(LossFinder(watch, {drawn.entry->index, drawn.entry->term}, nullptr));
  watch.keep([&watch] {
    find_commits(watch);
    find_log_repair(watch);
    for (const LoggedWrite* write : watch.memory().appended) {
      if (!write->by_user) continue;
      find_waiting_write(watch, *write);
      watch.follow(LossFinder(watch, write->id, write));
    }
  });
}

}  // namespace story::points
