// The program's files are gone when the tab closes. So the browser keeps the user's lectures with
// their runs and pictures, as far as it has room.
#pragma once

namespace ui {
class App;
}

namespace web {

// Call once, when the window begins.
void restore_lecture_files();
// Call after each frame. It does nothing unless the set of files has changed.
void keep_lecture_files(ui::App& app);

}  // namespace web
