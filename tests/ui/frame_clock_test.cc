#include "app/front_ends/window/platform/frame_clock.h"

#include <gtest/gtest.h>

namespace ui {
namespace {

// A frame takes 3 ms, and a sleep ends only at a multiple of `tick`. No real time passes.
int frames_in_a_second(int hertz, std::chrono::microseconds tick) {
  FrameClock clock;
  const FrameClock::Time start(std::chrono::hours(1));
  int frames = 0;
  for (FrameClock::Time now = start; now < start + std::chrono::seconds(1); ++frames) {
    const std::chrono::nanoseconds wait = clock.next_wait(now, hertz);
    if (wait.count() > 0) now = start + ((now + wait - start) / tick + 1) * tick;
    now += std::chrono::milliseconds(3);
  }
  return frames;
}

TEST(FrameClock, ItKeepsTheScreensRateEvenWithTheCoarseTimerOfWindows) {
  EXPECT_NEAR(frames_in_a_second(60, std::chrono::microseconds(15'625)), 60, 1);
  EXPECT_NEAR(frames_in_a_second(120, std::chrono::microseconds(500)), 120, 1);
  EXPECT_NEAR(frames_in_a_second(0, std::chrono::microseconds(500)), 60, 1);
}

}  // namespace
}  // namespace ui
