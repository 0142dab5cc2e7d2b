#include "app/front_ends/window/widgets/key_names.h"

namespace ui {
namespace {

bool is_mac_keyboard = false;

}  // namespace

void set_mac_keyboard(bool mac) { is_mac_keyboard = mac; }
bool has_mac_keyboard() { return is_mac_keyboard; }

std::string shortcut_name(std::string_view keys) {
  constexpr std::string_view kControl = "Ctrl+";
  const std::string command = "⌘";
  if (is_mac_keyboard && keys == "F11") return command + kMacLetterForF11;
  // ⌘H hides a Mac's window. The Ctrl key works there, too.
  if (is_mac_keyboard && keys.starts_with(kControl) && keys != "Ctrl+H")
    return command + std::string(keys.substr(kControl.size()));
  return std::string(keys);
}

}  // namespace ui
