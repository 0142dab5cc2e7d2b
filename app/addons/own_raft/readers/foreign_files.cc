#include "app/checking/file_kinds/foreign_files.h"

#include "app/addons/own_raft/readers/history_file.h"
#include "app/addons/own_raft/readers/print_rules.h"
#include "app/addons/own_raft/readers/trace_file.h"

namespace file_kinds {

bool reads_as_trace(std::string_view first_line) {
  const auto trace = check::read_trace(first_line);
  return trace && !trace->empty();
}

bool reads_as_history(std::string_view text) {
  const auto history = check::read_history(text);
  return history && !history->operations.empty();
}

bool reads_as_rules(std::string_view text) { return check::read_print_rules(text).has_value(); }

std::vector<std::string_view> rules_that_read(std::string_view text) {
  return check::ready_rules_for(text);
}

}  // namespace file_kinds
