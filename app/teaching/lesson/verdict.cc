#include "app/teaching/lesson/verdict.h"

#include <algorithm>
#include <variant>
#include <vector>

#include "app/support/words/tr.h"
#include "app/teaching/lesson/goal_words.h"

namespace lesson {
namespace {

// Returns the options of the lesson's question with this index.
std::vector<Choice>& choices_at(Lesson& lesson, const Predict& predict) {
  for (auto part = lesson.steps[predict.step].parts.begin();; ++part) {
    auto* found = std::get_if<Predict>(&*part);
    if (found != nullptr && found->index == predict.index) return found->choices;
  }
}

}  // namespace

bool is_checked(const Predict& predict) {
  return std::any_of(predict.choices.begin(), predict.choices.end(),
                     [](const Choice& choice) { return choice.marked && choice.holds; });
}

void judge(Lesson& lesson, const Predict& predict, session::Session& session) {
  for (Choice& choice : choices_at(lesson, predict)) {
    if (choice.holds) choice.right = session.holds(*choice.holds);
  }
}

void copy_verdicts(const Lesson& from, Lesson& to) {
  for (const Predict* predict : parts_of<Predict>(from.steps)) {
    std::vector<Choice>& choices = choices_at(to, *predict);
    for (std::size_t i = 0; i < choices.size(); ++i) choices[i].right = predict->choices[i].right;
  }
}

std::string contradiction(const Predict& predict) {
  std::string details;
  for (const Choice& choice : predict.choices) {
    if (!choice.holds || choice.right == choice.marked) continue;
    const std::string option = plain(choice.text);
    const std::string condition = goal_words(*choice.holds).text();
    details += ' ';
    details += choice.marked
                   ? words::tr("“{1}” is marked as right, but “{2}” is false.", option, condition)
                   : words::tr("“{1}” is marked as wrong, but “{2}” is true.", option, condition);
  }
  if (details.empty()) return "";
  return words::tr("The answer key contradicts this run, and the run decides.") + details;
}

bool allows_another_try(const Predict& question, std::size_t choice) {
  const std::vector<Choice>& all = question.choices;
  return choice < all.size() && !all[choice].right &&
         std::any_of(all.begin(), all.end(), [](const Choice& one) { return one.right; });
}

}  // namespace lesson
