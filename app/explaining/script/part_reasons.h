// Explains a false part of a condition from the present moment alone, by choosing what to ask
// `why`.
#pragma once

#include <cstdint>

#include "app/explaining/explain/line_parts.h"
#include "app/explaining/script/reason.h"

namespace script {

// For a comparison that is not as the line wants it: true if only a higher number would do.
bool is_too_low(std::uint64_t actual, scenario::Comparison comparison, std::uint64_t value,
                bool wanted);
// The session stands where the line has failed. Returns no title and no events.
Reason reason_at_failure(session::Session& session, const explain::LinePart& part);

}  // namespace script
