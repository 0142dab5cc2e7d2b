// The actions of Draw logs and Practice.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kSetUpMode{"view.set_up"};
inline constexpr Action kStartFrom{"set_up.start"};
inline constexpr Action kPasteLogs{"set_up.paste"};
inline constexpr Action kCopyScenario{"set_up.copy"};
inline constexpr Action kExercises{"set_up.exercises"};
inline constexpr Action kOwnSheet{"set_up.sheet"};
inline constexpr Action kPlayFromHere{"set_up.play"};
inline constexpr Action kProofAgain{"proof.again"};
inline constexpr Action kKeepProof{"proof.keep"};
inline constexpr Action kProofBack{"proof.back"};
inline constexpr Action kDecidingRun{"practice.run"};
inline constexpr Action kNextProblem{"practice.next"};
inline constexpr Action kPractice{"practice.open"};
}  // namespace action

std::span<const ActionInfo> draw_logs_actions();

// Opens Practice, with other problems each time.
void practise(Common& app, std::uint64_t level);

}  // namespace ui
