// A question that a teacher writes or changes. The teacher gives the words. Either each option gets
// a condition, and the run decides which is right, or the teacher marks the right ones.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/teaching/story/questions/conditions.h"
#include "app/teaching/story/questions/questions.h"

namespace story {

class Document;

// Stands in Option::holds for the condition that no other option is right.
inline constexpr std::string_view kNoneOfTheOthers = "none of the others";
// Stands for the number of a question that the step does not have yet.
inline constexpr std::size_t kNewQuestion = SIZE_MAX;

class OwnQuestion {
 public:
  static constexpr std::size_t kLeastOptions = 2, kMostOptions = 4;

  // `question` counts within the step. A new one is asked at the step's end, and has two empty
  // options. Call follow() next. REQUIRES: the lesson plays to its end.
  OwnQuestion(const Document& document, std::size_t step, std::size_t question);

  Proposal words;
  // If false, Option::right counts, and write() leaves out the conditions.
  bool by_run = true;

  // Call it after each edit of the document. It finds out what the run decides, and keeps `words`.
  // If the question is no longer in the step, it becomes a new one. Moves the document's session.
  Status follow(Document& document);
  bool is_new() const { return !old_; }
  // Says at which moment the conditions are tested.
  std::string moment_words() const;
  const std::vector<Condition>& conditions() const { return conditions_; }

  // Gives the option a condition. An option without a text gets the condition's sentence.
  void choose(std::size_t option, std::string_view holds);
  // Returns the option's condition as a sentence, or as written if it has none.
  std::string condition_words(std::size_t option) const;
  bool is_right(std::size_t option) const;
  // Says what the teacher must still do. Empty if write() would accept the question.
  std::string lack() const;
  // Adds the question, or replaces the old one, as one edit.
  Status write(Document& document) const;

 private:
  bool has_old_conditions() const;
  std::optional<std::size_t> number_in(const Document& document) const;

  std::size_t step_;
  std::optional<Proposal> old_;  // as the lesson has it
  sim::Instant decided_at_;
  std::optional<std::size_t> deciding_step_;  // none: no commands follow the question
  std::vector<Condition> conditions_;
  std::set<std::string> true_;  // the conditions of the list and of the options that hold
};

// A lesson cannot hold a question that is unfinished. This returns the lesson with the question's
// words at the end of the step's notes, which no class sees. The last step stands in for one that
// is gone.
std::string with_question_in_notes(std::string text, std::size_t step, const Proposal& question);

}  // namespace story
