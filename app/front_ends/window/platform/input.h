// Keys and pointer on their way to ImGui, from a desktop, a browser or a test.
#pragma once

#include <imgui.h>

#include <array>
#include <cfloat>

#include "app/front_ends/window/platform/keyboard.h"

namespace ui {

// Hands ImGui a key or a character.
void give(const Keyboard::Event& event);

// Whether the key with this code (actions.h) went down in this frame, or repeats.
bool key_pressed(int code, bool repeat = true);

// The mouse between two frames.
class Pointer {
 public:
  // In pixels of what is drawn.
  void move(ImVec2 to) { at_ = to; }
  void leave();
  // 0 is the left button, 1 the right one. Returns whether that is a change.
  bool press(int button, bool down);
  void scroll(ImVec2 by) { wheel_ = {wheel_.x + by.x, wheel_.y + by.y}; }

  // Hands it to ImGui. A button that went down and up since the last frame is a click all the same.
  void give();

 private:
  ImVec2 at_{-FLT_MAX, -FLT_MAX}, wheel_;
  std::array<bool, 3> down_{}, pressed_{};
};

}  // namespace ui
