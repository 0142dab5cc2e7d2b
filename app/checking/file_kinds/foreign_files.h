// Recognises the files of other people's Rafts. The add-on own_raft defines these functions.
#pragma once

#include <string_view>
#include <vector>

namespace file_kinds {

bool reads_as_trace(std::string_view first_line);
bool reads_as_history(std::string_view text);
bool reads_as_rules(std::string_view text);
// Returns the names of the built-in rules that can read this printed log.
std::vector<std::string_view> rules_that_read(std::string_view text);

}  // namespace file_kinds
