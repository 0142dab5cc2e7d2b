// Exports a run as one JSON object, or as a trace with vector clocks (docs/formats.md).
#pragma once

#include "app/export/options.h"

namespace exporter {

// The session may be at any position. Errors: those of walk().
Result<std::string> run_json(session::Session& session, const Range& range,
                             const session::Progress& progress);
Result<std::string> run_trace(session::Session& session, const Range& range,
                              const session::Progress& progress);

}  // namespace exporter
