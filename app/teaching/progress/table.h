// The results of a class as CSV, with a row for each learner (docs/formats.md).
#pragma once

#include <string>
#include <vector>

#include "app/teaching/progress/hand_in.h"

namespace progress {

struct Received {
  std::string path;
  HandedIn what;
};

// Returns the lines. The first names the columns.
std::vector<std::string> class_table(const std::vector<Received>& all);

}  // namespace progress
