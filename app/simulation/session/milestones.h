// Keeps a run's milestones: the turning points that the analysis finds, commands and bookmarks.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "app/simulation/analysis/changes.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/decisions/record.h"
#include "app/simulation/session/printed.h"
#include "app/simulation/session/session.h"

namespace session {

// Follows one branch from the boot on. It ignores events that it has already seen, so a replay adds
// nothing.
class MilestoneFinder {
 public:
  void see(const sim::Fact& fact);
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
  analysis::Turns turns_;
  std::uint64_t seen_ = 0;
};

}  // namespace session
