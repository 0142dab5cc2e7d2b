// Passes keyboard and mouse input to ImGui, from a desktop, a browser or a test.
#pragma once

#include <imgui.h>

#include <array>
#include <cfloat>

#include "app/front_ends/window/platform/keyboard.h"

namespace ui {

// Passes a key or a character to ImGui.
void give(const Keyboard::Event& event);

// Collects mouse input between two frames.
class Pointer {
 public:
  // `to` is in framebuffer pixels.
  void move(ImVec2 to) { at_ = to; }
  void leave();
  // `button` is 0 for the left button and 1 for the right one. Returns true if the button's state
  // changed.
  bool press(int button, bool down);
  void scroll(ImVec2 by) { wheel_ = {wheel_.x + by.x, wheel_.y + by.y}; }

  // Passes the input to ImGui. A press and release since the last frame still counts as a click.
  void give();

 private:
  ImVec2 at_{-FLT_MAX, -FLT_MAX}, wheel_;
  std::array<bool, 3> down_{}, pressed_{};
};

}  // namespace ui
