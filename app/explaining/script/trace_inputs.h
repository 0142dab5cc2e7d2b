// Finds the faults and requests of a trace. They are the nearest thing to a scenario that it has.
#pragma once

#include <cstddef>
#include <vector>

#include "app/explaining/explain/trace_run.h"

namespace script {

// Returns their line numbers, in order. What a test does, and what a client hears, counts too.
std::vector<std::size_t> inputs_of(const explain::TraceRun& trace);
// Describes such a line, also one after the trace's position.
words::Phrase input_words(const check::TraceRecord& record);

}  // namespace script
