// What the panels of the welcome screen and the tour can ask for.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/common/requests.h"

namespace ui {

struct FromWelcome {
  enum class What : std::uint8_t { kTeach, kBack, kPlay, kCrashLeader, kFigures };
  What what = What::kPlay;
};

void carry_out(const FromWelcome& ask, Common& app);

}  // namespace ui
