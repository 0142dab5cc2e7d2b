// Sentences for a server's notes and for lost messages.
#pragma once

#include "app/simulation/cluster/fact.h"
#include "app/support/words/phrase.h"

namespace words {

// Describes what a node did, without its name: "makes a snapshot of its state at entry 7".
Phrase note_words(const kv::Note& note);

// Says why a message was lost: "the link is cut".
Phrase loss_words(sim::Loss loss);

// Splits a program's output into lines and removes terminal escapes. The result is never empty.
std::vector<std::string> printed_lines(const std::string& printed);

}  // namespace words
