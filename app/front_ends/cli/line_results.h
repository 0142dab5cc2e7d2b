// raftarium run --lines: prints each line of a scenario with its result, as the editor shows it.
#pragma once

#include <string_view>

#include "app/simulation/session/run_scenario.h"

namespace cli {

// Does what session::run_scenario_text() does, and then prints the lines.
session::RunOutcome run_and_print_lines(std::string_view text, std::string_view file,
                                        const session::RunOptions& options);

}  // namespace cli
