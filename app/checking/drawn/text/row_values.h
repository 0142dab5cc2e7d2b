// Turns the numbers of the rows into logs: plain terms, a box for each entry, or pairs of index and
// term. It also checks the terms, votes and commit indexes beside them.
#pragma once

#include "app/checking/drawn/drawing.h"
#include "app/checking/drawn/text/row.h"

namespace drawn {

// A node without a given term is in term 0, and that term is open. Errors: kInvalidArgument.
Result<Drawing> drawing_of_rows(const Rows& rows, Remarks& remarks);

}  // namespace drawn
