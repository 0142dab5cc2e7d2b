// Recognises a recording of `core check --out`. Its commands alone check nothing, so after a save
// its row must be checked again in place of a replay.
#pragma once

#include <optional>
#include <string>

#include "app/addons/own_raft/core_check/suite.h"

namespace ui {

struct UiState;

struct RecordedCheck {
  core_check::Course course{};
  std::string name{};
};
// Returns nullopt for other runs, and once the user has edited this one or added a branch. Many
// checks belong to both courses, and then the answer has `likely`.
std::optional<RecordedCheck> recorded_check(const session::Session& run, const UiState& state,
                                            core_check::Course likely = {});

}  // namespace ui
