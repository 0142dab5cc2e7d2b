// Explains why one part of a condition is not as a scenario's line expects it.
#pragma once

#include "app/explaining/explain/line_parts.h"
#include "app/explaining/why/answer.h"

namespace why {

// The answer has a reason only if one of the questions says what is missing now. Its chain is that
// of the value, or of what would have changed it. It blames no mistake.
Answer answer_about_part(session::Session& session, const explain::LinePart& part);
// Returns the chain that leads to a violation. REQUIRES: the session stands at its event or later.
Chain chain_to_violation(session::Session& session, const check::Violation& violation);

}  // namespace why
