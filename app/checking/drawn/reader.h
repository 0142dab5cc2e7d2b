// Reads a drawing from text: a scenario with `boot` lines, or one log on each line, as people type
// them and as spreadsheets save them. docs/logs.md lists the forms.
#pragma once

#include <string_view>

#include "app/checking/drawn/drawing.h"
#include "raft/result.h"

namespace drawn {

inline constexpr std::uint64_t kMostTextBytes = 1U << 20;

// Errors: kInvalidArgument, as "FILE:LINE:COLUMN: what is wrong".
Result<Drawing> read_drawing(std::string_view text, std::string_view file);

}  // namespace drawn
