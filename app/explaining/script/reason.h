// One section of a failure's explanation: a few sentences, and events that the user can go to.
#pragma once

#include <string>
#include <vector>

#include "app/explaining/why/answer.h"

namespace script {

// All texts but the two titles are clauses, as in why::Answer.
struct Reason {
  words::Phrase title{};  // "x on n3 is 1, but line 12 expects 2"
  words::Phrase wrong{};  // the value in the title that is not as expected; may be empty
  std::vector<words::Phrase> clauses{};
  why::Answer answer{};                // it follows the clauses; its reason may be empty
  std::vector<words::Phrase> proof{};  // which of the named faults the replays prove to be causes
  std::vector<why::Cause> events{};    // oldest first, besides the answer's chain
  std::vector<std::string> printed{};  // by an own core as it failed
};

// Asks `why` at the session's moment. The answer is empty if the question names something that does
// not exist.
why::Answer ask_why(session::Session& session, const why::Question& question);
// Keeps the reason of the first node that has refused, and only names the others.
why::Answer with_short_refusals(why::Answer answer);
void sort_by_time(std::vector<why::Cause>& events);
// Returns the clauses, the answer and the proof as sentences. It may be empty.
words::Phrase text_of(const Reason& reason);

}  // namespace script
