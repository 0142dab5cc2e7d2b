// Writes a schedule as a file for `raftarium interact`. That command runs cores without servers.
// Some violations appear only there, because a simulated node's server and disk hide the mistake.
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
