// What one printed line shows about its server. It is enough to judge the order of a log, and to
// tell its Raft groups apart.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/own_raft/readers/clock_time.h"

namespace check {

struct PrintedLine {
  std::uint64_t number = 0;  // in its file
  std::string kind, role;
  std::string node, group;
  std::optional<std::uint64_t> term, commit;
  // The line's own time, or else that of the line before. A counted time has no period.
  ClockTime time;
  bool timed = false;    // the time is its own
  bool counted = false;  // the time is a plain number, which may begin again with the program
  std::vector<std::string> peers;  // the other servers that it names
  bool canvasses = false;          // it asks for a vote, or counts the server's own
  bool votes_for_other = false;    // it grants a vote, and not only a pre-vote
  std::string unmatched;  // for a line of kind `role`: the text around what the rules have captured
};

// A sign that one run holds several groups.
struct GroupSign {
  std::string file;
  std::uint64_t line = 0;
  std::string why;
};

// Why a violation in a log would rest on a guess. All is empty if there is no doubt.
struct LogDoubts {
  std::string order;             // the lines may have happened in another order
  std::string run;               // the lines may come from several groups or runs
  std::vector<GroupSign> signs;  // like `run`, but each only for the run that has its line
};

}  // namespace check
