// Translates a browser's key events into the form that the window gets from GLFW.
#pragma once

#include <string_view>

#include "app/front_ends/window/platform/keyboard.h"

namespace web {

using ui::mod::kAlt, ui::mod::kControl, ui::mod::kShift, ui::mod::kSuper;

// `prints` is a KeyboardEvent's `key`, such as "a". `place` is its `code`, such as "KeyQ".
ui::Keyboard::Event key_event(std::string_view prints, std::string_view place, bool down, int mods);

// True if an action or a text field uses the key. The browser handles all other keys.
// F5 must not reload the page in a lecture, where a remote sends it, or in Step.
bool is_ours(const ui::Keyboard::Event& event, bool typing, bool lecture = false,
             bool stepping = false);

}  // namespace web
