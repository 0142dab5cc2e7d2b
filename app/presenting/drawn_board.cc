#include "app/presenting/drawn_board.h"

#include "app/support/words/tr.h"
#include "app/teaching/exercises/practice.h"

namespace presenting {
namespace {

lesson::Text as_text(const words::Phrase& phrase) {
  lesson::Span span;
  span.text = phrase.text();
  return {span};
}

}  // namespace

DrawnBoard::DrawnBoard(const exercises::Practice& practice, std::size_t number)
    : logs_(logs_of(practice)), decided_(practice.decided()) {
  const exercises::Problem& problem = practice.problem();
  lesson::Predict& question = question_.emplace();
  question.index = number;
  question.question = as_text(problem.question);
  for (std::size_t i = 0; i < problem.options.size(); ++i) {
    lesson::Choice& choice = question.choices.emplace_back();
    choice.marked = choice.right = i == problem.right;
    choice.text = as_text(problem.options[i].text);
    choice.comment = as_text(choice.right ? problem.why : problem.options[i].feedback);
  }
}

Board DrawnBoard::board() const {
  Board board{.title = words::tr("Drawn logs")};
  if (question_) board.question = {&*question_, !decided_, decided_};
  return board;
}

}  // namespace presenting
