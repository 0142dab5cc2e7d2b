// Turns a schedule from a search into a scenario, and plays it on whole nodes with servers, disks
// and clients. It should break the same rule there.
#pragma once

#include <optional>
#include <string>

#include "app/checking/checks/violation.h"
#include "app/checking/explore/search.h"

namespace explore {

struct Played {
  std::string scenario;                   // from the boot to the last move that worked
  std::optional<check::Property> broken;  // the first violation; none: see `problem`
  std::string text;                       // that violation in one sentence
  std::string problem;                    // where whole nodes differed from the search, if at all
};

// Plays the schedule on `question.from`, or on a new run if that is null.
Played play(const Question& question, const std::vector<Step>& schedule);

}  // namespace explore
