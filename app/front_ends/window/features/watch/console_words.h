// The lines that only the console takes, because they are about the window: help, why, back, show,
// undo and the like.
#pragma once

#include <string>

namespace ui {

class Common;

// Returns false if the line is not one of these.
bool run_console_words(Common& app, const std::string& line);

}  // namespace ui
