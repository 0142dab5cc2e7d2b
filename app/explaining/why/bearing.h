// Chooses the difference between the user's Raft and Raft's rules that bears on a question. A
// difference at another node, about another matter, or whose harm is over, does not.
#pragma once

#include <vector>

#include "app/explaining/why/moment.h"
#include "app/simulation/checks/differences.h"

namespace why {

// Lets the complete answer and its events begin with that difference. It leaves out those whose
// evidence comes after the moment.
void add_difference(const Moment& moment, const std::vector<check::Difference>& all,
                    Answer& answer);

}  // namespace why
