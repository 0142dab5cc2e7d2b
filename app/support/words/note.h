// What happens around the core, in words: notes of a server, and why messages are lost.
#pragma once

#include "app/simulation/cluster/fact.h"
#include "app/support/words/phrase.h"

namespace words {

// "makes a snapshot of its state at entry 7": what a node did, without its name.
Phrase note_words(const kv::Note& note);
// Whether the node does not do what somebody asked of it.
bool is_refusal(const kv::Note& note);

// "the link is cut".
Phrase loss_words(sim::Loss loss);

// What a program printed, by lines, without what only a terminal understands. Never empty.
std::vector<std::string> printed_lines(const std::string& printed);

}  // namespace words
