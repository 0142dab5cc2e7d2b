// Watches one line of a scenario run, and puts its result into a few words.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "app/explaining/script/run.h"
#include "app/simulation/analysis/biggest_change.h"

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
  void see(const sim::Fact& fact) { changes_.see(fact); }
  // Returns the result of a line that has just ended well. OpenRequests gives that of a request.
  words::Phrase result(const Line& line, const scenario::Statement& statement,
                       const sim::Cluster& cluster, const Violations& violations) const;

 private:
  words::Phrase result_of_command(const sim::Command& command, const sim::Cluster& cluster) const;

  analysis::ChangeWatch changes_;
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
