// Without the add-on own_raft, only the name of a file says that it is a trace.
#include "app/checking/file_kinds/foreign_files.h"

namespace file_kinds {

bool reads_as_trace(std::string_view /*first_line*/) { return false; }
bool reads_as_history(std::string_view /*text*/) { return false; }
bool reads_as_rules(std::string_view /*text*/) { return false; }
std::vector<std::string_view> rules_that_read(std::string_view /*text*/) { return {}; }

}  // namespace file_kinds
