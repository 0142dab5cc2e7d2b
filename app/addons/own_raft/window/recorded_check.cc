#include "app/addons/own_raft/window/recorded_check.h"

#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/state/ui_state.h"

namespace ui {

std::optional<RecordedCheck> recorded_check(const session::Session& run, const UiState& state,
                                            core_check::Course likely) {
  using core_check::Course;
  if (run.branches() > 1 ||
      state.own<ScenarioFileState>().saved != ScenarioFileState::Saved::kNoFile)
    return std::nullopt;
  const std::string title = run.recording().title;
  if (title.empty()) return std::nullopt;
  for (const Course course : {likely, likely == Course::kMit ? Course::kTinyKv : Course::kMit}) {
    const core_check::Suite suite("", course);
    for (const core_check::Row& row : suite.rows()) {
      if (row.title.english() == title) return RecordedCheck{course, row.name};
    }
  }
  return std::nullopt;
}

}  // namespace ui
