// Turns a schedule (the moves that a search found) into a scenario, and plays it in the simulation
// with servers, disks and clients. The scenario should violate the same property as in the search.
#pragma once

#include <optional>
#include <string>

#include "app/checking/explore/search.h"
#include "app/simulation/checks/violation.h"

namespace explore {

struct Played {
  std::string scenario;                   // the commands from boot to the last successful move
  std::optional<check::Property> broken;  // the first violation; if empty, see `problem`
  std::string text;                       // that violation in one sentence
  std::string problem;                    // where the simulation differed from the search
};

// Plays the schedule on `question.from`, or on a new run if that is null.
Played play(const Question& question, const std::vector<Step>& schedule);

}  // namespace explore
