// What a lecturer's tab keeps over a reload: the place in the lecture, and the class's votes.
#pragma once

#include <string>

namespace ui {
class App;
}

namespace web {

// Returns "" if there is no lecture and no room.
std::string class_state(ui::App& app);
// Call it after the run and the room are open again.
void restore_class(ui::App& app, const std::string& state);
// A reload loses the user's files. Returns true if it has written this one again.
bool restore_missing_file(const std::string& path, const std::string& bytes);

}  // namespace web
