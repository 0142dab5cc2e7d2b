// What the window knows about the projector.
#pragma once

#include <cstdint>

namespace ui {

enum class Projector : std::uint8_t {
  kNone,      // there is one screen, so the class's window is an ordinary window
  kSeparate,  // there is a second screen, which the class's window fills if it is open
  kLost,      // the class's window had a screen, and waits for it out of sight
  kShared,    // the class sees the lecturer's screen: it is mirrored, or the laptop is closed
};

}  // namespace ui
