// What a lecturer does from the floor: the keys of a presentation remote, and the actions on the
// wall. No key of a remote leaves the script, or shows the notes to the class.
#pragma once

#include <string>

#include "raft/result.h"

namespace ui {

class Common;

// True while the notes are open, or while a class sees a script.
bool in_lecture(Common& app);
// True if the actions of KeyScope::kRemote have their keys.
bool listens_to_remote(Common& app);
// Handles the keys that turn the page in a lecture, and the full stop. Returns true if it took one.
// REQUIRES: no dialog or menu is open.
bool take_remote_key(Common& app);

void toggle_black(Common& app);
std::string why_no_black(Common& app);
// Opens the class's window if there is a projector, or else demo mode. It never closes either.
void start_showing(Common& app);
std::string why_no_swap(Common& app);
// True if the list of lessons leads to a detour, and not out of the lecture.
bool offers_detours(Common& app);
void toggle_detours(Common& app);

// Call once per frame. It ends the reply, the pointer's mark and the black screen when they are
// due.
void pass_hall_time(Common& app, double seconds);

// True for a new run of the built-in core in which only time has passed.
bool shows_untouched_run(Common& app);
// Opens "Teach a class".
void offer_lectures(Common& app);
// Opens the room that the program was started with. If it was started with nothing to show, it
// offers the lectures.
Status start_in_room(Common& app, const std::string& where);

}  // namespace ui
