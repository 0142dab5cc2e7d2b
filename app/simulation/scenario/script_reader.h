// Parses a whole file a few lines at a time. parse_script() in parser.h does it at once.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

#include "app/simulation/scenario/parser.h"

namespace scenario {

// Parses lines until `more` returns false, and returns nullopt if some are left. An empty `more`
// never stops it. Do not call it again after it has returned a result.
using ScriptReader =
    std::function<std::optional<Result<Script>>(const std::function<bool()>& more)>;

// Takes the arguments of parse_script(). `text` must outlive the reader.
ScriptReader script_reader(std::string_view text, std::string_view file, std::uint64_t nodes = 5);

}  // namespace scenario
