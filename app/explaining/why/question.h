// A question about one moment of a run: why something has not happened, or where a value comes
// from (docs/why.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/analysis/entry_id.h"
#include "app/support/words/phrase.h"
#include "raft/result.h"
#include "raft/types.h"

namespace why {

// In a question, term 0 leaves the choice to the answer.
using analysis::EntryId;

// The comments name the fields of Question that are set.
enum class Asks : std::uint8_t {
  kNotCommitted,  // entry
  kNotApplied,    // node, entry
  kNoLeader,
  kNotLeader,    // node
  kNotAnswered,  // request
  kBehind,       // node
  kTerm,         // node
  kVote,         // node
  kCommit,       // node
  kValue,        // node, key
  kRole,         // node
  kApplied,      // node
  kFirst,        // node
  kMatch,        // node, peer
  kCell,         // node, entry
  kMembers,      // node
  kAnswer,       // request
  kDecision,     // event, number
  kViolated,
};

struct Question {
  Asks asks = Asks::kNoLeader;
  raft::NodeId node{};
  EntryId entry{};
  std::uint64_t request = 0;
  std::string key{};
  raft::NodeId peer{};
  std::uint64_t event = 0;
  std::uint32_t number = 0;  // of the decision in its event, from 0
  bool operator==(const Question&) const = default;
};

// False for the questions about where a value or a violation comes from.
inline bool asks_for_missing_thing(const Question& question) { return question.asks < Asks::kTerm; }

// Reads a text such as "not committed 4". Errors: kInvalidArgument, with the column.
Result<Question> parse_question(std::string_view text);
// Also reads a question as people type it, such as "Why is the leader behind?". `leader` may be no
// node.
Result<Question> parse_typed_question(std::string_view text, raft::NodeId leader);
// True for "failed". That question is about a scenario and not about a moment, so it is no
// Question.
bool asks_why_failed(std::string_view text);
// Returns a text that parses back to an equal question.
std::string print(const Question& question);
// Returns the words with which a question can begin, for completion.
std::vector<std::string> question_starts();
// Returns "4:2", or "4" if the term is 0.
std::string print(EntryId entry);
// Returns the question as a sentence: "Why is entry 4 not committed?"
words::Phrase title(const Question& question);

}  // namespace why
