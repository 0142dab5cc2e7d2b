// Watches one line of a scenario run, and puts its result into a few words.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <vector>

#include "app/explaining/script/run.h"
#include "app/simulation/decisions/decision.h"

namespace script {

using Violations = std::vector<check::Violation>;

// Returns a line that begins where the cluster stands.
Line begun_line(const sim::Cluster& cluster);
// Ends a line whose statement has succeeded.
void end_line(Line& line, const scenario::Statement& statement, const sim::Cluster& cluster);

class LineWatch {
 public:
  // If the coming statement is known, the watch skips what only other statements need.
  explicit LineWatch(const sim::Cluster& cluster, const scenario::Statement* coming = nullptr);
  void see(const decisions::Segment& of_event);
  // Returns the result of a line that has just ended well. OpenRequests gives that of a request.
  words::Phrase result(const Line& line, const scenario::Statement& statement,
                       const sim::Cluster& cluster, const Violations& violations) const;

 private:
  words::Phrase result_of_command(const sim::Command& command, const sim::Cluster& cluster) const;

  // Returns the biggest change that is still so: a leader that came and went is not named.
  words::Phrase change(const sim::Cluster& cluster) const;
  words::Phrase lost_write(const sim::Cluster& cluster) const;

  std::map<std::pair<raft::NodeId, decisions::ValueKind>, std::uint64_t> before_;
  raft::Term term_;
  raft::Index committed_;
  std::vector<raft::EntryPtr> open_;  // users' writes that were in a log, and were not committed
  std::set<raft::NodeId> replaced_logs_;  // by a snapshot
  std::uint64_t answered_ = 0;
  bool saw_refusal_ = false;
  bool leader_was_cut_off_ = false;
};

// Returns the result of a line that has just failed with `error`. `parts` are those of its
// condition.
words::Phrase result_of_failure(const scenario::Statement& statement,
                                const std::vector<explain::LinePart>& parts,
                                session::Session& session, const Error& error);

// Keeps the results of the lines with requests up to date, until these are answered.
class OpenRequests {
 public:
  // Call this when lines[place] has ended.
  void add(std::vector<Line>& lines, std::size_t place, const sim::Cluster& cluster);
  void update(std::vector<Line>& lines, const sim::Cluster& cluster);

 private:
  std::vector<std::size_t> places_;
};

}  // namespace script
