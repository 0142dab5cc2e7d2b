// The teller's words for the reasons that the core reports with its decisions.
#pragma once

#include <string_view>

#include "app/support/words/phrase.h"
#include "raft/observer.h"

namespace words {

// Returns the reason as a clause in lower case, without a period: "its last entry (term 2, index 5)
// is older than mine (term 2, index 7)". "I" is the node that decided. Empty if there is no reason.
Phrase describe(const raft::Event& event);

// What a node has counted: "a majority, 2 of 3 voters". A joint configuration has both counts.
// REQUIRES: `votes.voters` is set.
Phrase majority_words(const raft::VoteCount& votes);

// Why a leader sends a snapshot.
Phrase snapshot_reason();

// The source of the rule: "§5.4.1" in the paper, or "thesis §9.6". Empty if neither has it.
std::string_view rule(const raft::Event& event);

}  // namespace words
