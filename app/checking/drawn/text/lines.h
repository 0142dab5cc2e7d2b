// Turns a text into rows. It removes a table's border, gives each log of a line its own row, and
// applies the headings of columns such as "term".
#pragma once

#include "app/checking/drawn/text/row.h"

namespace drawn {

// Errors: kInvalidArgument, if the headings leave open where the logs are.
Result<Rows> rows_of(const std::vector<std::string_view>& lines, std::string_view file,
                     Remarks& remarks);

}  // namespace drawn
