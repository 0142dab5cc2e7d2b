// Turns a fact into a sentence.
#pragma once

#include <string>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace words {

struct Narration {
  Phrase what;       // what happened, such as "n4 grants n3 its vote"
  Phrase reason;     // why it happened; may be empty
  std::string rule;  // the section of the paper, such as "§5.4.1"; may be empty
  // The same as `what`, but without the node's name, for a list that has the name as its heading.
  // If this is empty, use `what`.
  Phrase did;
};
Narration narrate(const sim::Fact& fact);
// The narration in one line: "what: why (rule)".
Phrase sentence_of(const sim::Fact& fact);

// Joins a subject ("n4") and the rest of the sentence ("grants n3 its vote").
Narration subject_and_deed(const Phrase& who, Phrase did);

// Returns the English text that a trace stores with a fact, such as the command "put x=1" or the
// reason why a message was lost.
std::string trace_text(const sim::Fact& fact);

// Describes why the node has halted, or what else is wrong with it, such as a damaged log.
Phrase trouble(const sim::NodeView& node);

}  // namespace words
