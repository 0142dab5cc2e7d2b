// Keeps a run's milestones: turning points, refusals, commands and bookmarks. It also keeps the
// record of decisions, which forks with them.
#pragma once

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/simulation/cluster/command.h"
#include "app/simulation/decisions/record.h"
#include "app/simulation/session/printed.h"
#include "app/simulation/session/session.h"

namespace session {

// Finds the turning points of a run. All nodes repeat some changes, and only the first is news.
struct Turns {
  // Takes each fact in order.
  std::optional<MilestoneKind> see(const sim::Fact& fact);

  raft::Term highest_term;
  raft::Term committed_term;  // the latest term in which a leader has committed
  raft::Index compacted, members_changed;
  bool differs = false;            // later differences mostly follow from the first
  std::set<raft::NodeId> leaders;  // those that have not stepped down, crashed or halted
};

// Follows one branch from the boot on. It ignores events that it has already seen, so a replay adds
// nothing.
class MilestoneFinder {
 public:
  void see(const sim::Fact& fact);
  // Adds the decisions of one event to the record, and its refusals to the milestones.
  void see(std::uint64_t event, const decisions::Segment& decided);
  void see_refusals(const decisions::Segment& decided);
  // `repair` counts only for a `heal` or `mend`.
  void see(const sim::Command& command, const RecordedCommand& recorded, analysis::Repair repair);
  void see(const check::Violation& violation);
  void add_bookmark(const sim::Position& at, const std::string& text);
  // Marks all world events up to `events` as seen.
  void done(std::uint64_t events) { seen_ = std::max(seen_, events); }
  std::uint64_t seen() const { return seen_; }

  // Returns a copy that ends at `at`, for a branch that forks there.
  MilestoneFinder up_to(const sim::Position& at) const;
  // Replaces the bookmarks with those among `marks`.
  void set_bookmarks(const std::vector<Mark>& marks);
  // Drops the violations that are not among `found`.
  void keep_violations(const std::vector<check::Violation>& found);

  const std::vector<Milestone>& list() const { return list_; }
  const std::vector<Printed>& printed() const { return printed_.list(); }
  decisions::Record& record() { return record_; }

 private:
  void add(MilestoneKind kind, const sim::Fact& fact);
  // Takes over a milestone of another branch.
  void recall(const Milestone& milestone);
  void insert(Milestone milestone);

  std::vector<Milestone> list_;  // in the order of time
  PrintedFinder printed_;
  decisions::Record record_;
  Turns turns_;
  std::uint64_t seen_ = 0;
};

}  // namespace session
