// The actions of the user's own core.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kBuildAgain{"session.build_again"};
inline constexpr Action kCheckCore{"checks.start"};
inline constexpr Action kStopChecks{"checks.stop"};
}  // namespace action

std::span<const ActionInfo> own_core_actions();

}  // namespace ui
