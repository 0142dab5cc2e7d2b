// One frame of Play, for the window, the wall, the phones and films. A headline that has to be read
// forbids a skip. Otherwise idle time is skipped, and all other time passes at its pace.
#pragma once

#include <cstdint>

#include "app/presenting/idle_skip.h"
#include "app/presenting/play_pace.h"

namespace presenting {

enum class PlayStyle : std::uint8_t {
  kEven,      // time never slows down, as in a lesson's step or a game
  kPaced,     // it slows down at a stop
  kSkipping,  // idle time is skipped, too
  kForClass,  // one action may lead to several waits in a row, so these skips are shorter
};

struct PlayFrame {
  PlayStyle style;
  double seconds;
  double ticks_per_second;  // as the user has chosen
};

// Without `advance`, it moves the session itself. Returns the ticks per second of this frame.
double play_frame(session::Session& session, PlayPace& pace, IdleSkip& skip, const PlayFrame& frame,
                  const IdleSkip::Advance& advance = {});

}  // namespace presenting
