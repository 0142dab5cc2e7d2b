// Decides which rows are logs. A title, a sentence or another value is skipped with a remark, and
// the indexes are checked. A row that could be a log or something else is refused.
#pragma once

#include "app/checking/drawn/text/row.h"

namespace drawn {

// A line such as "currentTerm: 5" becomes the term of each log that has none.
// Errors: kInvalidArgument.
Result<Rows> log_rows(Rows rows, Remarks& remarks);

}  // namespace drawn
