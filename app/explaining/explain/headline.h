// The words for a fact in the headline of a picture: "A client asks to set x to 1". They have no
// numbers of clients, requests or messages. plain_words() has those, for lists and for Step.
#pragma once

#include <string>

#include "app/simulation/cluster/view.h"
#include "app/simulation/fact_words/narrate.h"

namespace explain {

// Returns a key or a value whole, or `instead` if it is too long for a headline.
words::Phrase whole_or(const std::string& text, const words::Phrase& instead);

// `requests` are those of the run at the fact, or later. A long key or value is left out whole.
words::Narration headline_words(const sim::Fact& fact, const sim::Requests& requests);

}  // namespace explain
