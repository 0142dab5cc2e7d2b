// Gets two facts from X that GLFW 3.3 does not expose: what a key produces with the current
// modifiers, and whether an input method has taken it. GLFW reports every key, including those that
// compose Chinese text.
//
// To get these facts, the program defines its own versions of four Xlib functions that GLFW calls.
// The dynamic linker prefers our versions to Xlib's. This does not work with GLFW 3.4, which loads
// the functions directly from Xlib, or on Wayland and macOS. There listens() is false, and keys
// that compose text look like ordinary keys.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "app/front_ends/window/platform/keyboard.h"

namespace ui::x_keyboard {

// Returns true if libglfw calls our Xlib functions.
bool listens();

struct AtHand {
  KeyGives gives;
  bool taken = false;      // the input method took the key, and may give it back
  std::uint64_t time = 0;  // X's timestamp of the key event
};
// Returns the key that GLFW is reporting. REQUIRES: listens(), and called from GLFW's key callback.
AtHand key_at_hand();
// Calls `heard` for each key press that the input method gives back, before the characters of that
// press are reported.
void on_given_back(std::function<void(int scancode, std::uint64_t time)> heard);

// Sets whether the user is typing in a field. Only then do keys go to the input method, so that a
// shortcut such as H does not start composing a word.
void set_typing(bool typing);
// Sets where the input method shows its candidates, in window pixels.
void set_caret(int x, int y);

// Returns the keys that type the character `sign` in the user's layout, such as "/" or "Shift+7".
// An empty string means that the caller should use the US name. REQUIRES: listens().
std::string keys_for(char sign);

}  // namespace ui::x_keyboard
