// One section of a failure's explanation: a few sentences, and events that the user can go to.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/cure.h"
#include "app/explaining/why/answer.h"

namespace script {

// All texts but the two titles are clauses, as in why::Answer.
struct Reason {
  words::Phrase title{};  // "x on n3 is 1, but line 12 expects 2"
  words::Phrase wrong{};  // the value in the title that is not as expected; may be empty
  std::vector<words::Phrase> clauses{};
  std::optional<why::Answer> answer{};  // it follows the clauses
  std::vector<words::Phrase> proof{};   // which of the named faults the replays prove to be causes
  std::vector<words::Phrase> rules{};   // those of Raft that the line's belief overlooks
  std::vector<Cure> cures{};            // worth a replay; none is proven yet
  words::Phrase events_title{};         // "what happened to x=2"; may be empty
  std::vector<why::Cause> events{};     // oldest first
  std::vector<std::string> printed{};   // by an own core as it failed
};

// Asks `why` at the session's moment. Returns nullopt if the question names something that does not
// exist.
std::optional<why::Answer> ask_why(session::Session& session, const why::Question& question);
void sort_by_time(std::vector<why::Cause>& events);
// Returns the clauses, the answer and the proof as sentences. It may be empty.
words::Phrase text_of(const Reason& reason);
// Returns the rules as sentences, after a few words that introduce them. It may be empty.
words::Phrase rules_text(const Reason& reason);

}  // namespace script
