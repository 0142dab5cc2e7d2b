// A file without a `rules` line plays under the newest model, but it may have been written for an
// older one. This header decides when a lesson, lecture or puzzle plays under that older model.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "app/simulation/session/run_scenario.h"

namespace session {

// The newest model of Raftarium 0.2.0 to 0.5.0.
inline constexpr std::uint64_t kRulesOfOlderFiles = 7;

// Plays a file under the given model, and returns true if all that the file claims is so.
using HoldsUnder = std::function<bool(std::uint64_t rules)>;

// True if the file fails under the newest model, and holds under kRulesOfOlderFiles. Ask only about
// a file that has no `rules` line.
bool needs_older_rules(const HoldsUnder& holds);
// Returns the note for the author of such a file. `what` is "lesson", "puzzle" and so on.
std::string older_rules_note(std::string_view what);

// True if the header of these commands has a `rules` line.
bool names_rules(std::string_view commands);
// Puts a `rules` line for kRulesOfOlderFiles before the commands.
std::string with_older_rules(std::string_view commands);

// Like run_scenario(), for a scenario that is a scene of a lecture. If it needs the older rules, it
// runs under them, and the outcome's `note` says so.
RunOutcome run_scene(const std::string& path);

}  // namespace session
