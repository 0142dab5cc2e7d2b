// Generates the man page and the shell completions from the table of commands, for use in packages.
#pragma once

#include <string>
#include <string_view>

#include "raft/result.h"

namespace cli {

// `kind` is "man", "bash" or "zsh". Errors: kInvalidArgument for any other kind.
Result<std::string> generate(std::string_view kind, std::string_view version);

}  // namespace cli
