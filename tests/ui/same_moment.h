// Compares what two windows show of one moment. Used by the tests that reach it in different ways.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tests/ui/harness.h"

namespace ui {

// Returns the number in this environment variable, or `usual`. scripts/night raises them.
std::uint64_t amount(const char* variable, std::uint64_t usual);

// Draws frames until no seek or comparison is under way.
void settle(Harness& h);

// Returns where UiState::shown disagrees with what is really open, or "".
std::string misfit_of_shown(Harness& h);

// The things that a window shows, each as lines of text.
using Contents = std::map<std::string, std::vector<std::string>>;

// The state, the facts, and what the window's panels have derived from them.
Contents contents_of(Harness& h);
// The texts and triangles of each pane in each view. It first removes what marks the last input:
// the notice and the highlights of a step.
Contents pictures_of(Harness& h);

// Returns the first line that differs, or "".
std::string difference(const Contents& one, const Contents& other);

}  // namespace ui
