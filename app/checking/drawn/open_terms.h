// Chooses the current terms that nobody gave. Some logs need a later leader that only copies
// entries, so the highest term in the logs is not always enough.
#pragma once

#include "app/checking/drawn/occurrence.h"

namespace drawn {

// Puts the nodes with an open term into one term: the lowest in which the logs can occur, from the
// highest term of any entry on. If no term has a run, it takes the lowest that no rule refutes.
// If all are refuted, it takes the one whose refutation holds for all of them.
Drawing with_lowest_terms(Drawing drawing);

// Returns the open terms if they are higher than the term of any entry.
std::optional<raft::Term> raised_term(const Drawing& drawing);
// Says why they are that high. REQUIRES: raised_term() has a value, and `found` is not a no.
words::Phrase raised_term_words(const Drawing& drawing, const Occurrence& found);

}  // namespace drawn
