// Keys on their way through an input method. With those that it takes somebody composes text: Enter
// chooses a word there, and runs no command. Those that it gives back are keys like others.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "app/front_ends/window/platform/keyboard.h"

namespace ui {

class Composing {
 public:
  // `take` gets the keys that are meant for the window.
  explicit Composing(std::function<void(const Keyboard::Event&)> take) : take_(std::move(take)) {}

  // `taken`: the input method has it, and may give it back. `time`: as the window system has it; a
  // key that is held is taken many times before the first of them comes back.
  void key(const Keyboard::Event& event, bool taken, std::uint64_t time);
  void given_back(int scancode, std::uint64_t time);

 private:
  struct Waiting {
    std::uint64_t time;
    Keyboard::Event press;
    std::optional<Keyboard::Event> release;
  };
  int held_modifiers() const;
  void hand_on(Keyboard::Event event);

  std::function<void(const Keyboard::Event&)> take_;
  std::map<int, std::deque<Waiting>> waiting_;  // by scancode: what was taken, the oldest first
  std::map<int, int> down_;  // by scancode: codes of the keys that are down, for the window
  std::set<int> told_;       // scancodes: the window has seen that they were pressed this time
};

}  // namespace ui
