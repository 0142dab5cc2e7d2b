// Generates the man page, the shell completions and docs/reference.md from the program's tables.
#pragma once

#include <string>
#include <string_view>

#include "raft/result.h"

namespace cli {

// `kind` is "man", "bash", "zsh" or "reference". Errors: kInvalidArgument for any other kind.
Result<std::string> generate(std::string_view kind, std::string_view version);

}  // namespace cli
