// Reads the environment.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace os {

// Empty if the variable is not set.
std::string_view variable(const char* name);
// Splits a value such as that of PATH.
std::vector<std::string> parts_of_list(std::string_view list);
// Where the desktop looks for the user's menu entries and icons. Empty: there is no home folder.
std::string data_folder();

}  // namespace os
