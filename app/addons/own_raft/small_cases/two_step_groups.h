// The groups for mistakes that show only at a second step: the second message of a term, the second
// append of a long log, or the second election timeout.
#pragma once

#include "app/addons/own_raft/small_cases/group.h"

namespace small_cases {

Group timeout_group();
Group pair_group();
Group batch_group();

}  // namespace small_cases
