// The answer to a question. It reads the state of the cluster and the latest facts, and changes
// nothing. way_on.h searches for a run in which the missing thing happens.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "app/explaining/why/chain.h"
#include "app/explaining/why/question.h"
#include "app/simulation/scenario/predicate.h"
#include "app/simulation/session/session.h"

namespace why {

// An event that an answer rests on. The user can go there.
struct Cause {
  sim::Position at;
  std::uint64_t fact = 0;  // 0 for a violation, a mistake or a difference
  words::Phrase text;      // what happened: "n3 crashes"
};

// Where an entry, a vote or a request stands at one node. The first are the nearest to done.
enum class Standing : std::uint8_t {
  kHasIt,
  kVoted,
  kAnswerOnItsWay,
  kWritesIt,
  kOnItsWay,
  kHeld,
  kDiskStalled,
  kLost,
  kRefused,
  kIgnored,  // the node has received the message, and does not answer it
  kNotSentYet,
  kLacksIt,  // no leader is known to be sending it
  kPaused,
  kHalted,
  kDown,
  kWaits,  // no entry and no vote is asked of it
};
// Returns the name in JSON, such as "answer-on-its-way".
std::string_view standing_name(Standing standing);

// All texts but Condition::text are clauses, in lower case and without a period, so that one
// answer can quote another. sentence() makes a sentence of a clause.
struct NodeLine {
  raft::NodeId node;
  Standing standing = Standing::kWaits;
  words::Phrase text;  // it names the node
  std::optional<Cause> cause{};
};

// The conditions of an answer are in the order in which they are checked. Only the last can fail.
struct Condition {
  words::Phrase text;
  bool holds = false;
};

// Where the user's Raft differs from Raft's rules, in a way that bears on the question.
struct Difference {
  std::string_view name;  // see check::Difference
  raft::NodeId node;
  bool suspicion = false;
  words::Phrase text;
  Cause cause;  // the event in which the core has acted wrongly, or not at all
};

struct Answer {
  Question question{};  // with the term of the entry that the answer is about
  bool holds = true;    // false: the question's premise is false, and `reason` says what is so
  words::Phrase reason{};
  std::vector<words::Phrase> more{};
  std::vector<Condition> conditions{};
  std::vector<NodeLine> nodes{};
  std::vector<Cause> events{};  // those of `nodes` too; the difference's first, then oldest first
  // It holds once the missing thing has happened. A question about a value has none. Nor has one
  // whose missing thing no predicate can name, such as a second entry committed at one index.
  std::optional<scenario::Predicate> goal{};
  bool never = false;  // no run can reach the goal, for the reason given
  // The run's first violation, and the mistakes that were switched on. They come before `reason`.
  std::vector<words::Phrase> breaches{};
  std::optional<Difference> difference{};  // it comes before `breaches`
  bool reported = true;          // false: a trace does not report enough, and `reason` says what
  bool counts_majority = false;  // the reason rests on who the voters are
  Chain chain{};
};

// Errors: kNotFound if the node, entry or request does not exist. The message names those that do.
// `acting` comes from experiment::acting_mistakes(). If it is known, no other mistake is mentioned.
Result<Answer> answer(session::Session& session, const Question& question,
                      const std::optional<raft::MistakeSet>& acting = {});
// The same for a caller that has a chain of its own.
Result<Answer> answer_without_chain(session::Session& session, const Question& question,
                                    const std::optional<raft::MistakeSet>& acting);

words::Phrase sentence(const words::Phrase& clause);
// Takes the chain's sentence out of an answer whose reason has said the same.
void leave_out_repeats(Answer& answer);
// Joins clauses as sentences. Empty ones are left out.
words::Phrase sentences(const std::vector<words::Phrase>& clauses);
// Returns `difference`, `breaches`, `reason` and `more` as sentences, and then what the chain says.
words::Phrase text_of(const Answer& answer);
// Returns the chain's principles, and how they differ from the paper. It may be empty.
words::Phrase principles_text(const Chain& chain);
// Returns the answer's events and the links of its chain, each once.
std::vector<Cause> all_events(const Answer& answer);

}  // namespace why
