// Splits a trace into runs, because a test often prints several clusters one after the other.
#pragma once

#include <vector>

#include "app/checking/checks/trace.h"

namespace check {

// Returns the runs in the order in which they begin. Each `group` is a separate cluster. A new run
// begins at a line of kind `run`. It also begins when known nodes start again in term 0: at least
// two nodes and at least half of them, while the others fall silent. (A node that restarts from its
// disk has a higher term.) A killed server may print a little longer; its lines belong to the
// previous run until it starts again.
std::vector<std::vector<TraceRecord>> split_runs(std::vector<TraceRecord> records);

}  // namespace check
