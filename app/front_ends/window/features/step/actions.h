// The actions of Step.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kNewScenario{"file.new_scenario"};
inline constexpr Action kSaveScenario{"file.save_scenario"};
inline constexpr Action kStops{"session.stops"};
inline constexpr Action kStepAhead{"session.step"};
inline constexpr Action kStepBack{"session.step_back"};
inline constexpr Action kFollow{"session.follow"};
inline constexpr Action kNextStop{"session.next_stop"};
inline constexpr Action kPreviousStop{"session.previous_stop"};
inline constexpr Action kToggleStop{"session.toggle_stop"};
inline constexpr Action kNextLine{"session.next_line"};
inline constexpr Action kPreviousLine{"session.previous_line"};
inline constexpr Action kDebugEvent{"session.debug_event"};
inline constexpr Action kRunScenario{"session.run_scenario"};
inline constexpr Action kFind{"file.find"};
inline constexpr Action kReplace{"file.replace"};
}  // namespace action

std::span<const ActionInfo> step_actions();

// Opens Step, and stops time.
void begin_stepping(Common& app);

}  // namespace ui
