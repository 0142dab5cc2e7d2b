// Opens a panel on phones, laptops and projectors, in both languages, and checks its texts.
#pragma once

#include <functional>
#include <string>

#include "tests/ui/harness.h"

namespace ui {

// `open` brings the panel on the screen of a new window, and returns the name of its ImGui window,
// such as "###dialog". The panel is scrolled to its end. A text that overlaps another or leaves the
// panel fails the test, and so does a panel without text.
// With RAFTARIUM_PICTURES=FOLDER in the environment, each screen is also saved there.
void expect_fits_everywhere(const std::function<session::Session()>& start,
                            const std::function<std::string(Harness&)>& open);

}  // namespace ui
