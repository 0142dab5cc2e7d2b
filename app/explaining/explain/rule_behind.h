// The rule of Raft that explains an event, in one sentence for a class.
#pragma once

#include "app/simulation/checks/violation.h"
#include "app/simulation/cluster/fact.h"
#include "app/support/words/phrase.h"

namespace explain {

// Returns an empty phrase if no single rule does. It holds only for nodes without a mistake.
words::Phrase rule_behind(const sim::Fact& fact);

// The checker's own sentence, unless that quotes the numbers of events.
words::Phrase rule_behind(const check::Violation& violation);

}  // namespace explain
