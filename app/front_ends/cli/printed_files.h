// `view --rules`: turns printed logs into traces, and says what could not be read.
#pragma once

#include <string>
#include <vector>

#include "app/checking/readers/trace_runs.h"

namespace cli {

// The rules of a file, or ready ones.
Result<std::string> rules_text(const std::string& name);

struct RulesOutcome {
  std::vector<std::string> remarks;
  std::string unread;       // the first event that a value has cost; empty: there is none
  std::string why_nothing;  // for the case that no line can be checked
};

// Replaces the text of each file by its trace. Errors: those of the rules, and kCorruption if they
// find nothing.
Result<RulesOutcome> apply_rules(const std::string& name, std::vector<check::TraceText>& files);

}  // namespace cli
