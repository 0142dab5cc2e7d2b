// A Mac has other keys than the rest: ⌘ for Ctrl, and ⌘J for F11, which shows its desktop.
#pragma once

#include <string>
#include <string_view>

namespace ui {

// With ⌘, this key acts as F11. Ctrl+⌘+F is taken by GLFW's own menu.
inline constexpr char kMacLetterForF11 = 'J';

// The setting is global. A browser learns only when it starts whether it runs on a Mac.
void set_mac_keyboard(bool mac);
bool has_mac_keyboard();

// Returns a shortcut such as "Ctrl+S" or "F11" as it is called on this keyboard.
std::string shortcut_name(std::string_view keys);

}  // namespace ui
