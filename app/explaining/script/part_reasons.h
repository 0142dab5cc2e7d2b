// Explains a false part of a condition from the present moment alone, by choosing what to ask
// `why`.
#pragma once

#include "app/explaining/explain/line_parts.h"
#include "app/explaining/script/reason.h"

namespace script {

// The session stands where the line has failed. Returns no title and no events.
Reason reason_at_failure(session::Session& session, const explain::LinePart& part);

}  // namespace script
