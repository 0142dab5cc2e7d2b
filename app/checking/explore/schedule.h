// A schedule that a search has found, as a scenario: played on whole nodes, with servers, disks and
// clients, it breaks the same rule.
#pragma once

#include <optional>
#include <string>

#include "app/checking/checks/violation.h"
#include "app/checking/explore/search.h"

namespace explore {

struct Played {
  std::string scenario;                   // as far as it could be played, from the boot on
  std::optional<check::Property> broken;  // the first violation; none: see `problem`
  std::string text;                       // of it, one sentence
  std::string problem;                    // where whole nodes went another way; empty: nowhere
};

// On a new run, or on the one with which the question begins.
Played play(const Question& question, const std::vector<Step>& schedule);

}  // namespace explore
