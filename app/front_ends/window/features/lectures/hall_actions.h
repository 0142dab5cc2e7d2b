// What a lecturer does from the floor: the keys of a presentation remote, and the actions on the
// wall. No key of a remote leaves the script, or shows the notes to the class.
#pragma once

#include <string>

namespace ui {

class App;

// True while the notes are open, or while a class sees a script.
bool in_lecture(App& app);
// True if the actions of KeyScope::kRemote have their keys.
bool listens_to_remote(App& app);
// Handles the keys that turn the page in a lecture, and the full stop. Returns true if it took one.
// REQUIRES: no dialog or menu is open.
bool take_remote_key(App& app);
// True if Tab must not begin to move the focus. Some remotes send Tab and Enter, which would press
// a button such as "End the lecture". Shift+Tab still begins.
bool ignores_tab(App& app);

void toggle_black(App& app);
std::string why_no_black(App& app);
// Opens the class's window if there is a projector, or else demo mode. It never closes either.
void start_showing(App& app);
std::string why_no_swap(App& app);
// In a lecture's demo mode, says for a few seconds which key ends it.
void hint_at_full_screen(App& app);

// Call once per frame. It ends the hint, the pointer's mark and the black screen when they are due.
void pass_hall_time(App& app, double seconds);

}  // namespace ui
