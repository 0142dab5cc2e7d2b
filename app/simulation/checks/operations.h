// Converts requests to operations of a history, and describes operations in words.
#pragma once

#include "app/simulation/checks/history.h"
#include "app/support/words/phrase.h"

namespace check {

bool answers_with_bool(HistoryOp op);
bool has_value(HistoryOp op);
// Returns the effect of a request, as far as its client can know it.
Effect effect_of(const sim::RequestView& request);
// Returns the request as one operation. A scan becomes a get of its first key, without an output.
Operation operation_of(const sim::RequestView& request);
// Describes an operation that no order explains. The sentence begins like this: `get of "x" by
// client 1 (called 5, returned 9) gave "a"`.
words::Phrase unexplained_text(const Operation& operation, bool of_process = false);

}  // namespace check
