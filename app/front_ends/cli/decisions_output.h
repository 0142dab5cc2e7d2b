// raftarium explain --decisions: lists a run's decisions, as text or as JSON (docs/formats.md).
#pragma once

#include <cstdint>

#include "app/front_ends/cli/arguments.h"
#include "app/simulation/decisions/record.h"

namespace cli {

bool lists_decisions(const Arguments& arguments);
// Lists those up to the event `end`. A trace has no requests. Errors: --follow names nothing
// that the run has.
Result<Exit> list_decisions(const Arguments& arguments, decisions::Reader reader, std::uint64_t end,
                            bool has_requests);

}  // namespace cli
