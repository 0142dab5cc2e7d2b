// Plays the open lesson or puzzle with the mouse, by the buttons of the lesson screen.
#pragma once

#include <string>

#include "tests/ui/harness.h"

namespace ui {

// Returns the button that a student who knows all the answers clicks next, or "" at the end.
std::string next_button_of_student(Harness& h);
// Goes on to the step's next question or task, or else to its last beat.
void read_on_in_step(Harness& h);
// Scrolls the pane of text until the widget is in sight. False: there is no such widget.
bool scroll_to(Harness& h, const std::string& name);

}  // namespace ui
