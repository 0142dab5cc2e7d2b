// Passes keyboard and mouse input to ImGui, from a desktop, a browser or a test.
#pragma once

#include <imgui.h>

#include <array>
#include <cfloat>
#include <deque>

#include "app/front_ends/window/platform/keyboard.h"

namespace ui {

// Passes a key or a character to ImGui.
void give(const Keyboard::Event& event);

// Collects mouse input between two frames. Its clicks wait in the keyboard's queue, so that they
// never overtake a key.
class Pointer {
 public:
  // `to` is in framebuffer pixels.
  void move(ImVec2 to) { at_ = to; }
  void leave();
  // `button` is 0 for the left button and 1 for the right one.
  void press(int button, bool down, Keyboard& keyboard);
  void scroll(ImVec2 by) { wheel_ = {wheel_.x + by.x, wheel_.y + by.y}; }

  // Passes the input to ImGui. `click` says that the oldest press or release has its turn.
  void give(bool click);

 private:
  struct Click {
    int button = 0;
    bool down = false;
    ImVec2 at, wheel;  // the place, and how far the user had scrolled before it
  };

  ImVec2 at_{-FLT_MAX, -FLT_MAX}, wheel_;
  std::array<bool, 3> down_{};
  std::deque<Click> clicks_;
};

// Passes to ImGui as much of the input as the next frame can handle.
void give_input(Keyboard& keyboard, Pointer& pointer, const UiState& state);

}  // namespace ui
