// Writes a history as a file with one operation per line (docs/traces.md).
#pragma once

#include <string>

#include "app/simulation/checks/history.h"

namespace check {

std::string write_history(const History& history);

}  // namespace check
