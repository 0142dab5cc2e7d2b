// Exports a run as one JSON object, or as a trace with vector clocks (docs/formats.md).
#pragma once

#include <cstddef>
#include <cstdint>

#include "app/export/options.h"

namespace exporter {

// The session may be at any position. A preview needs only the first few facts. Errors: those of
// walk().
Result<std::string> run_json(session::Session& session, const Range& range,
                             const session::Progress& progress, std::size_t most_facts = SIZE_MAX);
Result<std::string> run_trace(session::Session& session, const Range& range,
                              const session::Progress& progress, std::size_t most_facts = SIZE_MAX);

}  // namespace exporter
