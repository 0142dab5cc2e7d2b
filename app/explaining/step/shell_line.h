// Commands that the user is to paste into a terminal.
#pragma once

#include <string>
#include <vector>

namespace step {

// Joins the words to a command, with the quotes that the shell of this system needs.
std::string shell_line(const std::vector<std::string>& words);

}  // namespace step
