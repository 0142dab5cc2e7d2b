// The teller's words for what a client asks, and for what it hears.
#pragma once

#include <string>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"
#include "app/support/words/phrase.h"

namespace words {

// Returns a key or a value whole, or `instead` if it is too long for a headline.
Phrase whole_or(const std::string& text, const Phrase& instead);

// Labels: "write x=1" for the call, and "ok", "x is 1" or "no match" for the answer.
Phrase call_label(const sim::Request& request);
Phrase answer_label(const sim::RequestView& request, sim::Outcome outcome);
// "r2 ok", or "r2 refused". `name` is "r2".
Phrase outcome_label(const std::string& name, sim::Outcome outcome);
// The request as it stands now, in the words of a scenario: "r2 ok: 1", or "r2 refused later".
Phrase result_label(const sim::RequestView& request);

// `ending` is null at the call.
Phrase request_headline(const sim::RequestView& request, const sim::Ending* ending);
// Shows a key or a value in a list, which has room for a whole line of it.
Phrase in_list(const std::string& text);
// What the client has learnt: "x is 1". Without `show`, a long key or value is left out, as a
// headline needs it. REQUIRES: the request has succeeded.
Phrase answer_words(const sim::RequestView& request, Phrase (*show)(const std::string&) = nullptr);
// Why a client tries again.
Phrase silence_words(raft::NodeId silent);
// Why a client does not ask the leader that a refusal names. Empty if this fact is no such refusal.
Phrase ignored_redirect_words(const sim::Fact& arrival);
// Empty unless the request asks for a local read.
Phrase local_read_words(const sim::RequestView& request);
// Why the request has not succeeded. Empty if it has. `request` may be null.
Phrase failure_words(const sim::Ending& ending, const sim::RequestView* request);

}  // namespace words
