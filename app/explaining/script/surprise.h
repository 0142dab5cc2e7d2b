// Chooses what to follow back for a false part of a condition: the term, the role, the entry or the
// request that is not as the line expects.
#pragma once

#include "app/explaining/explain/line_parts.h"
#include "app/explaining/script/chain.h"

namespace script {

// The session stands where the line has failed. missing_value.h explains the values of keys.
void follow_back(Chain& chain, const explain::LinePart& part);
// Tells which majority is missing, if the answer is about something that waits for one.
void tell_majority_for(Chain& chain, const why::Answer& answer);

}  // namespace script
