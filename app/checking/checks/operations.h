// Requests as operations of a history, and operations in words.
#pragma once

#include "app/checking/checks/history.h"
#include "app/support/words/phrase.h"

namespace check {

bool answers_with_bool(HistoryOp op);
bool has_value(HistoryOp op);
// What became of a request, as far as its client can know.
Effect effect_of(const sim::RequestView& request);
// A request as one operation; a scan as a get of its first key, without an output.
Operation operation_of(const sim::RequestView& request);
// "get of "x" by client 1 (called 5, returned 9) gave "a"; no order …"
words::Phrase unexplained_text(const Operation& operation, bool of_process = false);

}  // namespace check
