// Finds the order in which the lines of a printed log happened. Log viewers put the newest line
// first, and people join the files of several servers or days.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/addons/own_raft/readers/printed_line.h"

namespace check {

struct LineOrder {
  std::vector<std::uint64_t> numbers;  // the lines, oldest first; empty: as in the file
  std::string remark;                  // says how the order was changed
  LogDoubts doubts;
};

LineOrder order_of(const std::vector<PrintedLine>& lines);

}  // namespace check
