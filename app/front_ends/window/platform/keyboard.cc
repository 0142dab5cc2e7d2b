#include "app/front_ends/window/platform/keyboard.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "app/front_ends/window/widgets/stand_ins.h"

namespace ui {
namespace {

constexpr int kLastPrinting = 255;  // a printing key's code is its character on a US keyboard

bool is_letter(int code) { return code >= 'A' && code <= 'Z'; }
bool is_figure(int code) { return code >= '0' && code <= '9'; }

// Returns the key code for a character that can be a shortcut, or 0.
int key_of_sign(char sign) {
  if (sign >= 'a' && sign <= 'z') return sign - 'a' + 'A';
  if (sign == '+') return key::kEqual;
  const bool known = is_letter(sign) || is_figure(sign) ||
                     std::string_view(" /-=,").find(sign) != std::string_view::npos;
  return known ? static_cast<int>(sign) : 0;
}

// Returns true if Shift plus the key at `place` prints `sign` on a US keyboard.
bool is_shifted_there(int place, char sign) {
  return (place == '/' && sign == '?') || (place == '-' && sign == '_') ||
         (place == ',' && sign == '<');
}

bool opens_field(const Keyboard::Event& event) {
  if (!event.down) return false;
  const auto action =
      action_of_key(event.code, (event.mods & mod::kControl) != 0, {.stepping = true});
  return action == action::kFind || action == action::kReplace || action == action::kPropose ||
         action == action::kPalette || action == action::kStops || action == action::kNewRun ||
         action == action::kOpen || action == action::kSave;
}

}  // namespace

int modifier_of(int code) {
  if (code < key::kFirstModifier || code > key::kLastModifier) return 0;
  // The key codes are left Shift, Ctrl, Alt, Super, then the same four on the right. The modifier
  // bits have the same order.
  return 1 << ((code - key::kFirstModifier) % 4);
}

int meant_key(int place, const KeyGives& gives) {
  if (gives.named != 0) return gives.named;
  if (!gives.latin && is_letter(place)) return place;
  if (const int known = key_of_sign(gives.sign); known != 0) return known;
  if (place > kLastPrinting || !gives.latin || is_figure(place)) return place;
  // A remote sends the place of the US full stop, whatever the layout prints there.
  if (gives.sign == '.' || place == key::kPeriod) return key::kPeriod;
  // The key prints a different character than it does on a US keyboard, so it must not act as the
  // US key.
  return is_shifted_there(place, gives.sign) ? place : 0;
}

void replace_mac_shortcut(Keyboard::Event& event) {
  if (!has_mac_keyboard() || event.code != kMacLetterForF11 || event.mods != mod::kControl) return;
  event.code = key::kF11;
  event.mods = 0;
}

void Keyboard::add(Event event) {
  replace_mac_shortcut(event);
  // Drop the repeat events of non-printing keys, because ImGui repeats held keys by itself. A
  // queued repeat would also delay the key's release.
  if (event.down && event.repeated() && event.code >= key::kEscape) return;
  // Alt+F is for a menu and Super+L is for the desktop. They must not act as plain F and L.
  const bool others = (event.mods & (mod::kAlt | mod::kSuper)) != 0;
  if (event.down && others && event.code < key::kEscape) event.code = 0;
  if (event.down && event.scancode != 0) {
    held_[event.scancode] = event.code;
  } else if (event.is_release()) {
    const auto held = held_.find(event.scancode);
    if (held != held_.end()) {
      event.code = held->second;
      held_.erase(held);
    }
  }
  events_.push_back(event);
}

void Keyboard::release_all() {
  while (!held_.empty()) add({.scancode = held_.begin()->first});
}

void Keyboard::after_input(std::function<void()> next) {
  if (events_.empty()) return next();
  events_.push_back({.call = true});
  calls_.push_back(std::move(next));
}

void Keyboard::name_last(unsigned int sign) {
  if (events_.empty() || !events_.back().down || sign > kLastPrinting) return;
  Event& pressed = events_.back();
  const int code = key_of_sign(static_cast<char>(sign));
  if (code == 0 || pressed.code > kLastPrinting || is_letter(pressed.code)) return;
  pressed.code = held_[pressed.scancode] = code;
}

bool Keyboard::leads_to_text() const {
  return hold_ > 0 || std::any_of(events_.begin(), events_.end(), opens_field);
}

void Keyboard::feed(const UiState& state, bool typing,
                    const std::function<void(const Event&)>& take) {
  const bool asked = state.console.focus || state.console.awaited || state.dialog.fresh;
  // Check this even while `rest_` counts down, because the console asks for the focus after Enter.
  if (asked && !asked_) hold_ = 8;
  if (!asked) hold_ = std::min(hold_, typing ? 0 : 2);
  asked_ = asked;
  const bool waits = hold_ > 0 || rest_ > 0;
  hold_ = std::max(0, hold_ - 1);
  rest_ = std::max(0, rest_ - 1);
  if (waits) return let_go(take);
  std::set<int> touched;
  std::optional<int> pressed_with;  // the modifiers of the key that went down in this frame
  bool typed = false, has_letters = false;
  while (!events_.empty()) {
    Event event = events_.front();
    // ImGui would handle a click before the keys of the same frame.
    if ((event.click || event.call) && typed) return;
    if (event.click) return pass_click(take);
    if (event.call) {
      events_.pop_front();
      const std::function<void()> next = std::move(calls_.front());
      calls_.pop_front();
      return next();
    }
    typed = typed || !event.is_release();
    if (event.character) {
      events_.pop_front();
      event.value = for_field(event.value);
      // Skip the character that a shortcut key produced.
      if (!skip_) take(event);
      has_letters = true;
      skip_ = false;
      continue;
    }
    const bool modifier = modifier_of(event.code) != 0;
    // ImGui has one set of modifiers per frame. Changing them later in the same frame would turn
    // Ctrl+A into a plain A.
    if (pressed_with && (modifier || event.mods != *pressed_with)) return;
    // A key with Ctrl or Alt produces no character. Do not skip the next character, which may come
    // from an input method without any key.
    const bool prints =
        event.code < key::kEscape && (event.mods & (mod::kControl | mod::kAlt)) == 0;
    // The field must have its letters before Tab leaves it, or Ctrl+S saves it.
    if (has_letters && event.down && !prints) return;
    // ImGui sees a key only if it is down at the end of a frame. A field needs just its character,
    // so a slow frame takes all the letters that were typed meanwhile.
    if (!touched.insert(event.code).second && !(typing && prints)) return;
    events_.pop_front();
    take(event);
    if (!event.down) continue;
    if (!modifier) pressed_with = event.mods;
    if (!event.repeated()) shortcut_ = typing || modifier ? 0 : event.scancode;
    const bool held_on = event.repeated() && event.scancode != 0 && event.scancode == shortcut_;
    skip_ = prints && (!typing || held_on);
    // Esc and Enter may end the typing, which changes the meaning of the keys that follow.
    const bool leaves = event.code == key::kEscape || event.code == key::kEnter;
    if (leaves) rest_ = 2;                         // frames until ImGui reports the change
    if (!typing && opens_field(event)) hold_ = 2;  // frames until the field exists
    if (leaves || (!typing && !modifier)) {
      drop_character();
      return;
    }
    // ImGui does not keep the order within a frame, so what follows an arrow or Ctrl+V must wait.
    if (!prints && !modifier && event.code != 0) return;
  }
}

// Passes releases to `take` at once. Otherwise ImGui would see the key as held and repeat it.
void Keyboard::let_go(const std::function<void(const Event&)>& take) {
  while (!events_.empty() && events_.front().is_release()) {
    take(events_.front());
    events_.pop_front();
  }
  if (!events_.empty() && events_.front().click && events_.front().action == 0) pass_click(take);
}

void Keyboard::pass_click(const std::function<void(const Event&)>& take) {
  take(events_.front());
  events_.pop_front();
  rest_ = std::max(rest_, 1);
}

void Keyboard::drop_character() {
  if (skip_ && !events_.empty() && events_.front().character) {
    events_.pop_front();
    skip_ = false;
  }
}

}  // namespace ui
