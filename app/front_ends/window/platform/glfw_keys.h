// Finds out what a key means in the user's keyboard layout. X reports this if
// x_keyboard::listens(). Otherwise, as under Wayland and macOS, GLFW reports the key's character
// without Shift, and the character event that follows corrects it.
#pragma once

#include "app/front_ends/window/platform/x_keyboard.h"

namespace ui {

// REQUIRES: called from GLFW's key callback, with that callback's arguments.
x_keyboard::AtHand key_at_hand(int place, int scancode);

// Updates the shortcuts shown for / - , and + to match the user's keyboard layout.
void name_signs();

}  // namespace ui
