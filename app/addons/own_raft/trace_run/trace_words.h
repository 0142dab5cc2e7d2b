// Describes a line of a trace in a sentence. The line may have less data than a simulated fact.
#pragma once

#include "app/addons/own_raft/trace_checks/trace_check.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/teller/narrate.h"

namespace explain {

// `fact` is the fact that was built from `record`.
words::Narration trace_words(const check::TraceRecord& record, const sim::Fact& fact);

}  // namespace explain
