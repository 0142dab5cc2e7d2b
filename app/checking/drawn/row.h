// One line of text that holds a log, or the indexes above the logs.
#pragma once

#include <string_view>

#include "app/checking/drawn/drawing.h"
#include "app/simulation/scenario/statement.h"
#include "raft/result.h"

namespace drawn {

struct Row {
  scenario::Place place;
  std::string label{};  // in small letters, without blanks or brackets; empty: it has none
  Log numbers{};
  bool first_cell_empty = false;
  bool separated = false;    // it has commas, semicolons or tabs, and no brackets
  bool spreadsheet = false;  // it has tabs, semicolons or empty cells
  bool dash = false;         // it says that the log is empty
};

Error error_at(const scenario::Place& place, const std::string& message);

// Returns nullopt for a blank line or a comment.
Result<std::optional<Row>> read_row(std::string_view line, const scenario::Place& place);

}  // namespace drawn
