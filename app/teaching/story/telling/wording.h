// The parts that the sentences of a draft are made of: names, lists and joints.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace story {

// Return "n1, n2 and n3" and "n1, n2 or n3".
words::Phrase all_of(const std::vector<raft::NodeId>& nodes);
words::Phrase one_of(const std::vector<raft::NodeId>& nodes);
// Puts sentences one after the other.
words::Phrase then(const words::Phrase& first, const words::Phrase& second);
// Makes a sentence of a clause. An empty clause stays empty.
words::Phrase as_sentence(const words::Phrase& clause);
// Returns "put color=red", shortened.
std::string request_name(const sim::RequestView& request);
// True for a cas that was answered, and has found another value than it expected.
bool is_failed_cas(const sim::RequestView& request);

}  // namespace story
