// The actions of the welcome screen and the tour.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kTour{"help.tour"};
}  // namespace action

std::span<const ActionInfo> welcome_actions();

}  // namespace ui
