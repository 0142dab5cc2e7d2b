// Decides when the window may stop drawing. It draws a few frames after each input, and then until
// the picture stays the same. So code that changes what is shown need not ask for a frame.
#pragma once

#include <imgui.h>

#include <cstddef>

namespace ui {

class Settling {
 public:
  // Call on any input, and while the window has work.
  void stir() { left_ = kAfterInput; }
  // Call after each frame.
  void drawn(const ImDrawData& frame);
  bool settled() const { return left_ == 0; }

 private:
  // A very short click takes one extra frame, and a popup that the click opens is invisible for two
  // more frames. Hovering and scrolling also take a few frames.
  static constexpr int kAfterInput = 6, kAfterChange = 2;
  int left_ = 0;             // frames
  std::size_t picture_ = 0;  // the hash of the last frame that was compared
};

}  // namespace ui
