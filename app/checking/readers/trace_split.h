// Where one run ends and the next begins: a test prints several clusters one after the other.
#pragma once

#include <vector>

#include "app/checking/checks/trace.h"

namespace check {

// Takes the lines apart. A cluster is new where a line of kind `run` says so, or where nodes that
// were there start again in term 0, at least two of them and at least half, and the others fall
// silent: who comes back from its disk has a term. A killed server may print a little longer; what
// it says until it starts belongs to the run before. Each `group` is a cluster of its own. The runs
// come in the order in which they begin.
std::vector<std::vector<TraceRecord>> split_runs(std::vector<TraceRecord> records);

}  // namespace check
