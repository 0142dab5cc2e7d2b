// What a key means on the keyboard that is there. X tells it where x_keyboard.h can listen. Else,
// as under Wayland and macOS, GLFW tells what the key prints alone, and the character that follows
// it tells the rest.
#pragma once

#include "app/ui/x_keyboard.h"

namespace ui {

// REQUIRES: called by GLFW's key callback, with its arguments.
x_keyboard::AtHand key_at_hand(int place, int scancode);

// Menus and the list of keys tell how this keyboard has the signs among them.
void name_signs();

}  // namespace ui
