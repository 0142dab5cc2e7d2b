// What X knows of keys, and GLFW 3.3 keeps to itself: what a key gives on this keyboard with the
// modifiers that are down, and whether an input method has taken it. GLFW tells of every key,
// also of those with which somebody composes Chinese.
//
// So the program stands in front of four functions of Xlib that GLFW calls: the dynamic linker
// takes a program's own first. GLFW 3.4 loads them by name instead, and Wayland and macOS have
// none. Then nobody listens here, and a composition is not told apart.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "app/front_ends/window/platform/keyboard.h"

namespace ui::x_keyboard {

// False: libglfw does not call us.
bool listens();

struct AtHand {
  KeyGives gives;
  bool taken = false;      // the input method has it, and may give it back
  std::uint64_t time = 0;  // of the key, as X has it
};
// The key of which GLFW tells right now. REQUIRES: listens(), and called by its key callback.
AtHand key_at_hand();
// `heard` gets the scancode and the time of each press that the input method gives back, before its
// characters.
void on_given_back(std::function<void(int scancode, std::uint64_t time)> heard);

// Keys go to the input method only while somebody types; else H would begin a word instead of
// healing the network.
void set_typing(bool typing);
// Where the words to choose from belong, in pixels of the window.
void set_caret(int x, int y);

// How a sign is typed on this keyboard: "/", or "Shift+7". Empty: as on a US one. REQUIRES:
// listens().
std::string keys_for(char sign);

}  // namespace ui::x_keyboard
