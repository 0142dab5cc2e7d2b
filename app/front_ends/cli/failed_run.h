// What the command line says about a scenario that fails: `why FILE failed`, and the additions to
// the output of `run`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/cli/arguments.h"

namespace cli {

Result<Exit> why_failed(const Arguments& arguments, const std::string& out);
// `run FILE --seeds A..B`
Result<Exit> run_seeds(const Arguments& arguments);

// Prints the reason that the last moment shows, if a condition has failed.
void tell_cause(session::RunOutcome& outcome);
// Returns the end of the error line, with the command that explains the failure. It is empty if no
// other command can repeat the run.
std::string hint_to_ask(const Arguments& arguments, std::optional<std::uint64_t> seed);
// Returns the lines without any one of which the failed scenario passes. Returns nullopt if they
// were not all tried: with an own core, --onto or --disk, and if that would take long.
std::optional<std::vector<std::uint64_t>> quick_passes_without(const Arguments& arguments,
                                                               const std::string& text,
                                                               const session::Session& failed);

}  // namespace cli
