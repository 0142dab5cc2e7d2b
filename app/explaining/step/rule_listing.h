// The code that checks a rule, as lines with their values. It marks only what the core has
// reported: a rule's answer, and the branch that this answer alone selects.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "app/explaining/step/own_lines.h"
#include "app/explaining/step/rules.h"

namespace step {

// Lists the function that checks `rule`, folded around that line. The functions that it calls
// follow, if `opened` names them. `rule` is one of `rules`, which are all that the node has checked
// in the event.
std::vector<ListedLine> listing_of(const CheckedRule& rule, const std::vector<CheckedRule>& rules,
                                   const std::set<std::string>& opened);

}  // namespace step
