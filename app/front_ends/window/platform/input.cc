#include "app/front_ends/window/platform/input.h"

#include <algorithm>
#include <utility>

#include "app/front_ends/window/widgets/imgui_versions.h"

namespace ui {
namespace {

// Returns the modifiers that are down after the event. For a modifier key, X reports the modifiers
// as they were before the event.
int modifiers_after(const Keyboard::Event& event) {
  const int own = modifier_of(event.code);
  return event.down ? event.mods | own : event.mods & ~own;
}

}  // namespace

void give(const Keyboard::Event& event) {
  if (event.character) return ImGui::GetIO().AddInputCharacter(event.value);
  imgui::add_modifiers(modifiers_after(event));
  imgui::add_key(event.code, event.down);
}

void Pointer::leave() {
  // A drag continues outside the window.
  if (std::find(down_.begin(), down_.end(), true) == down_.end()) at_ = {-FLT_MAX, -FLT_MAX};
}

bool Pointer::press(int button, bool down) {
  const auto which = static_cast<std::size_t>(button);
  if (which >= down_.size()) return false;
  pressed_[which] = pressed_[which] || down;
  return std::exchange(down_[which], down) != down;
}

void Pointer::give() {
  imgui::add_pointer(at_);
  imgui::add_wheel(std::exchange(wheel_, {}));
  for (std::size_t i = 0; i < down_.size(); ++i)
    imgui::add_button(static_cast<int>(i), std::exchange(pressed_[i], false) || down_[i]);
}

}  // namespace ui
