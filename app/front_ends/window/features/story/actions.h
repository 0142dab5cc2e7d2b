// The actions of Story.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kStoryMode{"view.story"};
inline constexpr Action kMakeLesson{"lesson.make"};
}  // namespace action

std::span<const ActionInfo> story_actions();

}  // namespace ui
