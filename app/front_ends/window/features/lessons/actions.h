// The actions of lessons and puzzles.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kAskAgain{"lesson.ask_again"};
inline constexpr Action kThisLesson{"lesson.this"};
inline constexpr Action kLessonNext{"lesson.menu_next"};
inline constexpr Action kLessonFollowing{"lesson.menu_following"};
inline constexpr Action kLessonBack{"lesson.menu_back"};
inline constexpr Action kLessonHint{"lesson.menu_hint"};
inline constexpr Action kLessonAgain{"lesson.menu_again"};
inline constexpr Action kLessonMoveBack{"lesson.menu_move_back"};
inline constexpr Action kAllTools{"lesson.all_tools"};
inline constexpr Action kLessonInside{"lesson.menu_inside"};
inline constexpr Action kLessonClose{"lesson.menu_close"};
inline constexpr Action kHandIn{"lesson.hand_in"};
inline constexpr Action kThisPuzzle{"puzzle.this"};
inline constexpr Action kPuzzleNext{"puzzle.menu_next"};
inline constexpr Action kPuzzleBack{"puzzle.menu_back"};
inline constexpr Action kPuzzleAgain{"puzzle.menu_again"};
inline constexpr Action kPuzzleHint{"puzzle.menu_hint"};
inline constexpr Action kPuzzleCopy{"puzzle.menu_copy"};
inline constexpr Action kPuzzleClose{"puzzle.menu_close"};
}  // namespace action

std::span<const ActionInfo> lessons_actions();

}  // namespace ui
