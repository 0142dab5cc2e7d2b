// Finds the event of each violation in a trace. The events of a run are numbered from 1 in the
// order of its lines. The checks know a line by its own field `event`, or by its number in the
// file.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "app/simulation/checks/trace.h"

namespace explain {

// Returns the other numbers of an event, such as: line 42, where "event" is 16. The result is empty
// if they are all the same.
std::string other_numbers(const check::TraceRecord& line, std::uint64_t event);

class ViolationLines {
 public:
  struct Line {
    std::uint64_t event = 0;
    std::string other_numbers{};
  };

  // The violations are those of check_trace(). They must outlive this object.
  explicit ViolationLines(const std::vector<check::Violation>& violations);
  // Call this for each line of the run, in order.
  void see(const check::TraceRecord& line);
  const Line& of(std::size_t violation) const { return lines_[violation]; }

 private:
  const std::vector<check::Violation>& violations_;
  std::multimap<std::uint64_t, std::size_t> sought_;  // the violations, by the checks' number
  std::vector<Line> lines_;
  std::uint64_t events_ = 0;
};

}  // namespace explain
