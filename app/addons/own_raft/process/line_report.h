// The optional part of the protocol by which a core reports the lines that ran in a call
// (docs/protocol.md). No run asks for it, so it is in no recording and no digest.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace own {

struct Step;

struct ReportedFunction {
  std::string file{};
  std::string name{};              // may be empty
  std::size_t line = 0;            // its first line. 0: `ran` has only some of the lines that ran
  std::vector<std::size_t> ran{};  // the one that ran last comes last
  std::size_t depth = 0;           // 0: the frame has called it
  std::size_t called_at = 0;       // the line of its last call, in its caller
  std::string raised{};            // the error that began here and ended the process
  std::string did{};               // what the last line did, such as "sent" or "wrote"
  bool ready = false;              // it ran to make the Ready, after the call's own functions
};
// The functions are in the order of their last calls.
using LineReport = std::vector<ReportedFunction>;

// Returns the call with one more field, such as "lines":true.
std::string call_with(std::string_view call, std::string_view flag);
// Returns "step" for a call of `step`.
std::string_view kind_of_call(const Step& step);

// `answer` answers the step's call with "lines":true. Returns the JSON of its lines, or "" if it
// has none. Returns nullopt if the rest of the answer does not repeat the step.
std::optional<std::string> lines_in_answer(const Step& step, std::string_view answer);
// Leaves out what it cannot understand.
LineReport read_line_report(std::string_view lines);

// Returns the lines of Go files that a panic or a logger has named in this output.
LineReport printed_lines(const std::vector<std::string>& printed);

}  // namespace own
