// Reads a drawing from text: a scenario with `boot` lines, JSON, or one log on each line, as people
// type them and as tables hold them. docs/logs.md lists the forms.
#pragma once

#include <string_view>
#include <vector>

#include "app/checking/drawn/drawing.h"
#include "raft/result.h"

namespace drawn {

inline constexpr std::uint64_t kMostTextBytes = 1U << 20;
// `raftarium logs` prints this line between the logs and its answers, so reading can stop there.
inline constexpr std::string_view kFirstQuestion = "Can these logs occur?";
// In a scenario, this comment names the nodes whose terms nobody gave.
inline constexpr std::string_view kOpenTermsLine = "# open terms:";

// Adds to `remarks` what the user should know: skipped lines, and names that have changed.
// Errors: kInvalidArgument, as "FILE:LINE:COLUMN: what is wrong".
Result<Drawing> read_drawing(std::string_view text, std::string_view file,
                             std::vector<words::Phrase>* remarks = nullptr);

}  // namespace drawn
