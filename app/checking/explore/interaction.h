// Writes a schedule as a file for `raftarium interact`. Some schedules violate a property only on
// cores without a server, because the server and disk of a simulated node hide the mistake.
#pragma once

#include <string>

#include "app/checking/explore/search.h"

namespace explore {

struct Interaction {
  std::string text;     // the file; the output of its last command names the violation
  std::string problem;  // why the file does not show the violation; empty if it does
};

// REQUIRES: the outcome's end is kBroken.
Interaction interaction_of(const Question& question, const Outcome& outcome);

}  // namespace explore
