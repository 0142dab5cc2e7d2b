// A random user of the lecture editor, and the claims about what the editor then shows.
#pragma once

#include <string>

#include "raft/rng.h"
#include "tests/ui/harness.h"

namespace ui {

void press_with_alt(Harness& h, int code);
// Clicks, types or presses a key, and returns what it did. REQUIRES: the editor is shown.
std::string edit_lecture_at_random(Harness& h, raft::Rng& rng);
// Compares the screen with the playlist that Save would write. Returns what differs, or "".
std::string misfit_of_lecture_editor(Harness& h);

}  // namespace ui
