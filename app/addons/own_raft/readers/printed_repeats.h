// Finds servers that go through one term twice, or start twice at once. If several Raft groups
// share their servers' names and print no label, nothing else shows that there are several.
#pragma once

#include <vector>

#include "app/addons/own_raft/readers/printed_line.h"

namespace check {

// Returns the lines that repeat something, or none if one group with a bug explains them as well.
// `lines` are those of one run and group, oldest first. Set `strict` if the program is known to
// print each change of role once, and to change roles only as Raft allows.
std::vector<const PrintedLine*> repeats_in(const std::vector<const PrintedLine*>& lines,
                                           bool strict);

}  // namespace check
