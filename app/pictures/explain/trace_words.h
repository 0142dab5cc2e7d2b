// What the line of a trace says, in a sentence. It may tell less than a fact of ours does.
#pragma once

#include "app/checking/checks/trace.h"
#include "app/simulation/cluster/fact.h"
#include "app/support/words/narrate.h"

namespace explain {

// `fact`: what was made of the line.
words::Narration trace_words(const check::TraceRecord& record, const sim::Fact& fact);

}  // namespace explain
