// A decision in words. They all come from its rule's row.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/simulation/decisions/decision.h"

namespace decisions {

// What the decider does, without its name. It is a whole clause for a command and the network.
words::Phrase deed_of(const Decision& decision);
// A clause with its subject: "n2 refuses n4 its vote".
words::Phrase clause_of(const Decision& decision);
// The values that the rule has compared, as sentences. It may be empty.
words::Phrase values_of(const Decision& decision);
// The general rule as a clause, and how it differs from the paper as sentences. Each may be empty.
words::Phrase principle_of(const Effect& effect);
words::Phrase principle_of(const Decision& decision);
words::Phrase difference_of(const Decision& decision);

// Adds where the rule stands in the paper or the thesis, if it does.
words::Phrase with_source(const words::Phrase& clause, const Decision& decision);
// Adds to a clause that others do the same, or that it happens several times.
words::Phrase with_repeats(words::Phrase clause, const std::vector<sim::Endpoint>& others,
                           std::uint64_t times);

}  // namespace decisions
