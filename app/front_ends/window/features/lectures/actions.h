// The actions of lectures and demo mode.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kPreviousBookmark{"session.bookmark_before"};
inline constexpr Action kNextBookmark{"session.bookmark_behind"};
inline constexpr Action kDemo{"view.demo"};
inline constexpr Action kDemoParts{"view.demo_parts"};
inline constexpr Action kNotes{"view.notes"};
inline constexpr Action kSecondWindow{"view.second_window"};
inline constexpr Action kStartShowing{"lecture.show"};
inline constexpr Action kSwapScreens{"lecture.swap"};
inline constexpr Action kSceneStart{"lecture.scene_start"};
inline constexpr Action kLessonStart{"lecture.lesson_start"};
inline constexpr Action kHealthy{"lecture.healthy"};
inline constexpr Action kRestartClock{"lecture.clock"};
inline constexpr Action kEndDetour{"lecture.end_detour"};
inline constexpr Action kResumeLecture{"lecture.resume"};
inline constexpr Action kEndLecture{"lecture.end"};
inline constexpr Action kRoom{"room.open"};
}  // namespace action

std::span<const ActionInfo> lectures_actions();

}  // namespace ui
