// Filters keys that pass through an input method. Keys that the input method consumes only compose
// text: Enter then picks a word and must not run a command. Keys that it gives back are ordinary
// keys.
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
  // `take` receives the keys that are meant for the window.
  explicit Composing(std::function<void(const Keyboard::Event&)> take) : take_(std::move(take)) {}

  // `taken` means that the input method has taken the key and may give it back. The window system's
  // timestamp `time` identifies the press, because a held key may be taken many times before the
  // first press comes back.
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
  std::map<int, std::deque<Waiting>> waiting_;  // taken keys by scancode, oldest first
  std::map<int, int> down_;  // scancode to key code, for keys that the window sees as down
  std::set<int> told_;       // scancodes whose latest press has reached the window
};

}  // namespace ui
