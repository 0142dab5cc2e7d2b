// What a browser tells of keyboard and pointer, in the form that the window takes from GLFW.
#pragma once

#include <string_view>

#include "app/front_ends/window/platform/keyboard.h"

namespace web {

using ui::mod::kAlt, ui::mod::kControl, ui::mod::kShift, ui::mod::kSuper;

// `prints` and `place` are `key` and `code` of a KeyboardEvent: "a" and "KeyQ" on a French
// keyboard.
ui::Keyboard::Event key_event(std::string_view prints, std::string_view place, bool down, int mods);

// Whether the window wants it, or leaves it to the browser: what the table of actions has, and what
// a text field needs.
bool is_ours(const ui::Keyboard::Event& event, bool typing);

}  // namespace web
