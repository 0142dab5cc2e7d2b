// Writes a trace as a file with one JSON object per line (docs/traces.md).
#pragma once

#include <string>

#include "app/simulation/cluster/fact.h"
#include "app/support/characters/json_writer.h"

namespace check {

json::Object trace_line(const sim::Fact& fact);
// Returns the text of trace_line(), without a newline.
std::string write_trace(const sim::Fact& fact);

}  // namespace check
