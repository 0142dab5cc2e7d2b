// Turns a run that proves an answer about drawn logs into the first draft of a lesson.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"

namespace story {

// `scenario` is one of app/checking/drawn/witness.h. Each caption becomes the text of a step, which
// plays the commands after it. `names` are those of Lesson::names. Errors: kInvalidArgument if the
// run does not end as it claims.
Result<std::string> draft_proof(std::string_view scenario, const std::string& title,
                                const std::vector<std::string>& names = {});

}  // namespace story
