// Finds a run's milestones (notable events) by looking at its facts and commands.
#pragma once

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "app/simulation/cluster/command.h"
#include "app/simulation/session/printed.h"
#include "app/simulation/session/session.h"

namespace session {

// Follows one branch from the boot on. It ignores events that it has already seen, so a replay adds
// nothing.
class MilestoneFinder {
 public:
  void see(const sim::Fact& fact);
  // Records a command. `at` is the position before it, and `line` is its text.
  void see(const sim::Command& command, const sim::Position& at, const std::string& line);
  void see(const check::Violation& violation);
  void add_bookmark(const sim::Position& at, const std::string& text);
  // Marks all world events up to `events` as seen.
  void done(std::uint64_t events) { seen_ = std::max(seen_, events); }
  std::uint64_t seen() const { return seen_; }

  // Returns a copy that ends at `at`, for a branch that forks there.
  MilestoneFinder up_to(const sim::Position& at) const;
  // Replaces the bookmarks with those among `marks`.
  void set_bookmarks(const std::vector<Mark>& marks);

  const std::vector<Milestone>& list() const { return list_; }
  const std::vector<Printed>& printed() const { return printed_.list(); }

 private:
  void add(MilestoneKind kind, const sim::Fact& fact);
  void see_difference(const sim::Fact& fact);
  void see_snapshot(const sim::Fact& fact);
  void see_retry(const sim::Fact& fact);
  void note_leader(const Milestone& milestone);
  void insert(Milestone milestone);

  std::vector<Milestone> list_;  // in the order of time
  PrintedFinder printed_;
  raft::Index compacted_;
  bool differs_ = false;  // the list already has a kDifference
  raft::Term highest_term_;
  raft::Term committed_term_;       // the latest term in which a leader committed an entry
  std::set<raft::NodeId> leaders_;  // leaders that have not stepped down, crashed or halted
  std::uint64_t seen_ = 0;
};

}  // namespace session
