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
  if (event.click) return;
  if (event.character) return ImGui::GetIO().AddInputCharacter(event.value);
  imgui::add_modifiers(modifiers_after(event));
  imgui::add_key(event.code, event.down);
}

void Pointer::leave() {
  // A drag continues outside the window.
  if (std::find(down_.begin(), down_.end(), true) == down_.end()) at_ = {-FLT_MAX, -FLT_MAX};
}

void Pointer::press(int button, bool down, Keyboard& keyboard) {
  const auto which = static_cast<std::size_t>(button);
  if (which >= down_.size() || std::exchange(down_[which], down) == down) return;
  clicks_.push_back({button, down, at_, std::exchange(wheel_, {})});
  keyboard.add_click(down);
}

void Pointer::give(bool click) {
  // While a click waits, the pointer stays at its place.
  const bool waits = !clicks_.empty();
  imgui::add_pointer(waits ? clicks_.front().at : at_);
  imgui::add_wheel(std::exchange(waits ? clicks_.front().wheel : wheel_, {}));
  if (!click || !waits) return;
  imgui::add_button(clicks_.front().button, clicks_.front().down);
  clicks_.pop_front();
}

void give_input(Keyboard& keyboard, Pointer& pointer, const UiState& state) {
  bool click = false;
  keyboard.feed(state, ImGui::GetIO().WantTextInput, [&click](const Keyboard::Event& event) {
    click = click || event.click;
    give(event);
  });
  pointer.give(click);
}

}  // namespace ui
