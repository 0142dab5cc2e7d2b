// A schedule that breaks a rule on bare cores and none on whole nodes, whose server and disk make
// up for it, as an interaction file: `raftarium interact` plays it.
#pragma once

#include <string>

#include "app/checking/explore/search.h"

namespace explore {

struct Interaction {
  std::string text;     // with its outputs; the last says what is violated
  std::string problem;  // why it shows no such violation; empty: it does
};

// REQUIRES: the outcome's end is kBroken.
Interaction interaction_of(const Question& question, const Outcome& outcome);

}  // namespace explore
