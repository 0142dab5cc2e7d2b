// Runs for the sentences of drafts, which depend on bookmarks and have words for every command.
#pragma once

#include "tests/claims/runs.h"

namespace claims {

// Returns run_of_seed(). Every third run goes on with rare commands, and every third gets bookmarks
// without names at any moments.
Run story_run_of_seed(std::uint64_t seed);

}  // namespace claims
