#include "app/front_ends/window/platform/composing.h"

#include <algorithm>

namespace ui {
namespace {

constexpr int kFirstPress = 1;  // GLFW_PRESS; 2 is GLFW_REPEAT

}  // namespace

void Composing::key(const Keyboard::Event& event, bool taken, std::uint64_t time) {
  std::deque<Waiting>& waiting = waiting_[event.scancode];
  if (event.down && event.action == kFirstPress) told_.erase(event.scancode);
  if (event.down && taken) {
    constexpr std::size_t kMost = 100;  // the input method never returns the keys that it uses
    if (waiting.size() == kMost) waiting.pop_front();
    waiting.push_back({time, event, std::nullopt});
    return;
  }
  if (event.down) {
    waiting.clear();
    return hand_on(event);
  }
  // Remember the release, because the input method may still give back the press.
  if (!waiting.empty()) waiting.back().release = event;
  if (down_.count(event.scancode) != 0) hand_on(event);
}

void Composing::given_back(int scancode, std::uint64_t time) {
  std::deque<Waiting>& waiting = waiting_[scancode];
  const auto found = std::find_if(waiting.begin(), waiting.end(),
                                  [time](const Waiting& one) { return one.time == time; });
  if (found == waiting.end()) return;
  const Waiting waited = *found;
  waiting.erase(waiting.begin(), found + 1);
  // The window repeats held keys by itself, so drop a repeat that arrives after the release.
  const bool late = waited.press.action != kFirstPress && told_.count(scancode) != 0 &&
                    down_.count(scancode) == 0;
  // Also drop the press of a modifier key that has already been released. The keys that were
  // pressed with it still have its bit in `mods`.
  if (late || (modifier_of(waited.press.code) != 0 && waited.release)) return;
  hand_on(waited.press);
  if (!waited.release) return;
  // Use the current modifiers, or the window could see a released Ctrl as still down.
  Keyboard::Event release = *waited.release;
  release.mods = held_modifiers();
  hand_on(release);
}

int Composing::held_modifiers() const {
  int mods = 0;
  for (const auto& [scancode, code] : down_) mods |= modifier_of(code);
  return mods;
}

// Passes the event to the window. If a key is still held when a composition ends, its first repeat
// counts as the press.
void Composing::hand_on(Keyboard::Event event) {
  if (event.down) {
    if (down_.insert({event.scancode, event.code}).second) event.action = kFirstPress;
    told_.insert(event.scancode);
  } else {
    down_.erase(event.scancode);
  }
  take_(event);
}

}  // namespace ui
