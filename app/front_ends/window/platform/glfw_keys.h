// What a key means on the user's keyboard. X reports it where x_keyboard.h can listen. Elsewhere,
// as under Wayland and macOS, GLFW reports what the key prints without Shift, and the character
// that follows the key corrects that.
#pragma once

#include "app/front_ends/window/platform/x_keyboard.h"

namespace ui {

// REQUIRES: called by GLFW's key callback, with its arguments.
x_keyboard::AtHand key_at_hand(int place, int scancode);

// Lets menus and the list of keys show which keys of this keyboard type the signs.
void name_signs();

}  // namespace ui
