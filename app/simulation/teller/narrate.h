// The one teller of events. It turns a fact into a sentence with its reason, or into a headline.
// README.md names its other parts.
#pragma once

#include <string>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace words {

struct Narration {
  Phrase what{};       // what happened, such as "n4 grants n3 its vote"
  Phrase reason{};     // the rule that decided, with the values of that moment; may be empty
  std::string rule{};  // the section of the paper, such as "§5.4.1"; may be empty
  // The same as `what`, but without the node's name, for a list that has the name as its heading.
  // If this is empty, use `what`.
  Phrase did{};
};
// For lists and for Step: it names clients, requests and messages by their numbers. If the fact
// ends a request, `request` lets it tell the answer.
Narration narrate(const sim::Fact& fact, const sim::RequestView* request = nullptr);
// For the headline of a picture: "A client asks to set x to 1". It has no such numbers.
Narration headline_of(const sim::Fact& fact, const sim::RequestView* request = nullptr);
// The narration in one line: "what: why (rule)".
Phrase sentence_of(const sim::Fact& fact, const sim::RequestView* request = nullptr);

// Returns the request that the fact begins or ends. Null for any other fact, and for a trace.
const sim::RequestView* request_of(const sim::Fact& fact, const sim::Requests& requests);

// "a vote request", or "a heartbeat". `is_part` is for one of several chunks of a snapshot.
Phrase kind_of_message(std::string_view type, bool is_part = false);
// Joins a subject ("n4") and the rest of the sentence ("grants n3 its vote").
Narration subject_and_deed(const Phrase& who, Phrase did);
// Tells a fact of this kind about a message: it is sent, received, lost or copied.
Narration passage_words(sim::FactKind kind, const Phrase& message, const Phrase& from,
                        const Phrase& to);

// Returns the English text that a trace stores with a fact, such as the command "put x=1" or the
// reason why a message was lost.
std::string trace_text(const sim::Fact& fact);

// Describes why the node has halted, or what else is wrong with it, such as a damaged log.
Phrase trouble(const sim::NodeView& node);

}  // namespace words
