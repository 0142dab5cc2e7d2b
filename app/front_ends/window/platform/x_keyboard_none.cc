// Replaces x_keyboard.cc in builds without X11, or with GLFW 3.4 or later, which would not call our
// replacements for Xlib's functions.
#include "app/front_ends/window/platform/x_keyboard.h"

namespace ui::x_keyboard {

bool listens() { return false; }
AtHand key_at_hand() { return {}; }
// NOLINTNEXTLINE(performance-unnecessary-value-param): x_keyboard.cc keeps it
void on_given_back(std::function<void(int, std::uint64_t)> /*heard*/) {}
void set_typing(bool /*typing*/) {}
void set_caret(int /*x*/, int /*y*/) {}
std::string keys_for(char /*sign*/) { return ""; }

}  // namespace ui::x_keyboard
