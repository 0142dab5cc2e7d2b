// The program's files are gone when the tab closes. So the browser keeps the user's lectures with
// their runs and pictures, as far as it has room. A tab also keeps the lecture that it shows.
#pragma once

#include <string>

namespace ui {
class App;
}

namespace web {

// Call once, when the window begins.
void restore_lecture_files();
// Call after each frame. It does nothing unless the set of files has changed.
void keep_lecture_files(ui::App& app);

// Returns the lecture's place and the class's votes, or "" if there is no class.
std::string class_state(ui::App& app);
// Call it after the run and the room are open again.
void restore_class(ui::App& app, const std::string& state);

}  // namespace web
