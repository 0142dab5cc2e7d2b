// Says why a command was impossible, in words that can be translated. The cluster's own errors are
// English.
#pragma once

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace script {

// Returns a clause if the command's node or the leader is missing, or is in the wrong state. It is
// empty for other reasons. REQUIRES: the cluster has just refused the command.
words::Phrase refusal_words(const sim::Command& command, const sim::ClusterView& view);

}  // namespace script
