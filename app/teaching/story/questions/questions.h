// Questions that a run can answer. The wrong options are the usual misconceptions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/support/words/phrase.h"
#include "app/teaching/lesson/outline/outline.h"
#include "app/teaching/lesson/outline/played.h"

namespace story {

enum class Topic : std::uint8_t {
  kLeader,
  kEntry,
  kVote,
  kClient,
  kNotCommitted,
  kCandidate,
  kRestart,
  kReturn,
  kSnapshot,
  kSurvival,
  kHandover,
  kMembers,
  kViolation
};

struct Choice {
  words::Phrase text{}, reason{};
  std::string holds{};  // the condition by which the run decides
  bool right = false;
};

struct Question {
  Topic topic = Topic::kLeader;
  int worth = 0;  // higher if learners are often wrong, and if they can work the answer out
  words::Phrase text{};
  std::vector<Choice> choices{};
  // An `expect` line, if the question is about the present. It decides the question at once.
  std::string decided_by{};
};

// Returns the questions to ask at `span.from` that the run has decided at `span.to`, best first.
// Moves the session. Errors: those of Session::seek().
Result<std::vector<Question>> questions_of(Played& played, const Span& span);

// A question in the current language, whose words a teacher may change.
struct Proposal {
  std::string question{};
  std::vector<Option> options{};
  std::string decided_by{};
};
Proposal proposal_of(const Question& question);

// Options that name a property have no condition, so a lesson's check cannot test them. Returns an
// error for each that is marked as right, although the next step does not violate its property.
std::vector<std::string> wrong_properties(const Played& played);
// True if its conditions or wrong_properties() test the question's answer.
bool is_checked_in_story(const lesson::Predict& question);

// Return lines of a `predict` block.
std::string question_line(const Proposal& proposal);
std::string option_line(const Option& option);
// Returns the blocks that ask the question in a lesson, each after an empty line.
std::vector<std::string> question_lines(const Proposal& proposal);

}  // namespace story
