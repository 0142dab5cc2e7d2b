// Lists the faults and requests of a trace, in place of a scenario.
#pragma once

#include "app/explaining/script/outcome.h"

namespace explain {
class TraceRun;
}

namespace script {

// The text is only for reading: it quotes the trace, and need not parse. In its lines' positions,
// the events are the lines of the trace.
Outcome lines_of_trace(const explain::TraceRun& trace);

}  // namespace script
