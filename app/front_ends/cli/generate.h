// Generates the manual page and the shell completions of a package from the table of commands.
#pragma once

#include <string>
#include <string_view>

#include "raft/result.h"

namespace cli {

// `kind` is "man", "bash" or "zsh". Errors: kInvalidArgument for any other kind.
Result<std::string> generate(std::string_view kind, std::string_view version);

}  // namespace cli
