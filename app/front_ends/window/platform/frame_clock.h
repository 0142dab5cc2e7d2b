// Says how long to sleep before each frame, where the screen itself cannot pace them.
#pragma once

#include <algorithm>
#include <chrono>

namespace ui {

class FrameClock {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // `hertz` is the screen's rate, or 0 if the system does not say. A late frame makes the next wait
  // shorter, so a coarse timer does not lower the rate. Whole frames that were missed stay missed.
  std::chrono::nanoseconds next_wait(Time now, int hertz) {
    constexpr int kUsualHertz = 60;
    constexpr std::chrono::nanoseconds kSecond = std::chrono::seconds(1);
    const std::chrono::nanoseconds frame = kSecond / (hertz > 0 ? hertz : kUsualHertz);
    due_ += frame;
    if (due_ + frame < now) due_ = now;
    return std::max(due_, now) - now;
  }

 private:
  Time due_;
};

}  // namespace ui
