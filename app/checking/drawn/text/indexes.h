// Finds the rows of indexes above and below drawn logs, and a column of the nodes' numbers.
#pragma once

#include "app/checking/drawn/text/row.h"

namespace drawn {

// Each number is one more than the one before it.
bool counts_up(const Row& row);
// Its name says that it holds the indexes.
bool holds_indexes(const Row& row);

// Leaves only the logs. Errors: kInvalidArgument, if the indexes do not begin at 1, or if a row can
// be a log as well.
Status remove_indexes(Rows& rows, Remarks& remarks);

}  // namespace drawn
