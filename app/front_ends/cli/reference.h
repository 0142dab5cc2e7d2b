// The reference of the manual, made from the same tables as the help.
#pragma once

#include <string>

namespace cli {

// Returns the text of docs/reference.md.
std::string reference();

}  // namespace cli
