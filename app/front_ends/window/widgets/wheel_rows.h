// Turns the mouse wheel into whole rows of a list. A trackpad reports small parts of a notch, so
// the rest is kept for the next frames.
#pragma once

#include <imgui.h>

namespace ui {

class WheelRows {
 public:
  // Returns how many rows further down the list moves in this frame. Call it once in a frame.
  int take(int rows_per_notch = 1) {
    const float rows = -ImGui::GetIO().MouseWheel * static_cast<float>(rows_per_notch);
    if (rows * rest_ < 0) rest_ = 0;  // the user has turned round
    rest_ += rows;
    const int whole = static_cast<int>(rest_);
    rest_ -= static_cast<float>(whole);
    return whole;
  }

 private:
  float rest_ = 0;
};

}  // namespace ui
