// What a fact says, in a sentence.
#pragma once

#include <string>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace words {

struct Narration {
  Phrase what;       // "n4 grants n3 its vote"
  Phrase reason;     // why; may be empty
  std::string rule;  // "§5.4.1"; may be empty
  // "grants n3 its vote", for what stands below the node's name already. Empty: `what` has no
  // other form.
  Phrase did;
};
Narration narrate(const sim::Fact& fact);

// Of somebody who did something.
Narration subject_and_deed(const Phrase& who, Phrase did);

// Whether it says no to a person: what was asked for was not done.
bool is_refusal(const sim::Fact& fact);
// A refusal that the same process of the user's program has given before.
bool is_repeated(const sim::Fact& fact);

// What a trace keeps beside the figures of a fact: "forgets nobody: …", "put x=1", "lie".
std::string trace_text(const sim::Fact& fact);

// NodeView::reason: why a node is halted, or what ails it.
Phrase trouble(const sim::NodeView& node);

}  // namespace words
