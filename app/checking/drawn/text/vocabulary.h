// The words that people write beside drawn logs, in English and Chinese, and what they mean.
#pragma once

#include "app/checking/drawn/text/tokens.h"

namespace drawn {

enum class Meaning : std::uint8_t {
  kUnknown,
  kNode,   // "server", or the S of S1
  kRole,   // "follower"
  kLog,    // "entries"
  kIndex,  // "log index"
  kEmpty,
  kDown,
  kFiller,  // "is"
  kTerm,
  kVote,
  kCommit,
  kValue,  // one that a drawing does not have, such as "nextIndex"
  kTitle,  // "figure"
};
// A drawing has this value for each node.
inline bool is_field(Meaning meaning) {
  return meaning == Meaning::kTerm || meaning == Meaning::kVote || meaning == Meaning::kCommit;
}

// A line with such a name holds no log.
inline bool names_something_else(Meaning meaning) {
  return is_field(meaning) || meaning == Meaning::kValue || meaning == Meaning::kTitle;
}

// Returns the words in small letters, without blanks and punctuation.
std::string key_of(TokenSpan tokens);

struct Expression {
  Meaning meaning = Meaning::kUnknown;
  std::size_t words = 0;  // 0: there is no word here
};
// The longest known expression that begins at `at`, or else the one word there.
Expression expression_at(TokenSpan tokens, std::size_t at);

}  // namespace drawn
