// `view --rules`: turns printed logs into traces, and says what could not be read.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/addons/own_raft/readers/trace_runs.h"

namespace cli {

// Returns the built-in rules with this name, or else the text of the file.
Result<std::string> rules_text(const std::string& name);

// Says which ready rules can read this printed log. Returns an empty text if none can.
std::string ready_rules_hint(std::string_view printed);
// The same for a file. A pipe gives an empty text, because it can be read only once.
std::string ready_rules_hint_for_file(const std::string& name);

struct RulesOutcome {
  std::vector<std::vector<std::uint64_t>> line_numbers;  // for each file, see TraceReader
  check::LogDoubts doubts;
  std::vector<std::string> remarks;
  std::string unread;       // describes the first event with an unreadable value, if any
  std::string why_nothing;  // the error message if no line can be checked
};

// Replaces the text of each file by its trace. Errors: kIo, also if the rules find nothing.
Result<RulesOutcome> apply_rules(const std::string& name, std::vector<check::TraceText>& files);

}  // namespace cli
