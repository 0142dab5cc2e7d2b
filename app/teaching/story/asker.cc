#include "app/teaching/story/asker.h"

#include <algorithm>

#include "app/simulation/scenario/parser.h"
#include "app/teaching/story/telling.h"
#include "app/teaching/story/wording.h"

namespace story {

Asker::Asker(const Passage& passage) : passage_(passage) {
  constexpr std::size_t kMostForeseen = 2, kMostTold = 8;
  std::vector<const Headline*> commands;
  for (const Headline& one : passage.headlines()) {
    if (one.commanded) commands.push_back(&one);
  }
  foreseeable_ = commands.size() <= kMostForeseen;
  all_told_ = commands.size() <= kMostTold;
  if (!all_told_) return;
  for (const Headline* one : commands) lead_in_ = then(lead_in_, deed_words(passage, *one));
}

bool Asker::add(Topic topic, int worth, const words::Phrase& question,
                std::vector<Choice> choices) {
  // The answer may hang on a command that the learner has not been told.
  if (!all_told_ && topic != Topic::kViolation) return false;
  return add({topic, foreseeable_ || topic == Topic::kViolation ? worth : 0,
              then(lead_in_, question), std::move(choices)});
}

bool Asker::add(Question question) {
  std::size_t right = 0;
  for (Choice& one : question.choices) {
    one.text = one.text.capitalised();
    if (!one.holds.empty()) {
      const Result<scenario::Predicate> holds = scenario::parse_predicate(one.holds);
      if (!holds) return false;
      one.right = passage_.played.session.holds(*holds);
    }
    right += one.right ? 1 : 0;
  }
  if (right == 1) found_.push_back(std::move(question));
  return right == 1;
}

void Asker::shuffle(std::vector<Choice>& choices) const {
  const auto turn = static_cast<std::ptrdiff_t>(passage_.span.from.events % choices.size());
  std::rotate(choices.begin(), choices.begin() + turn, choices.end());
}

}  // namespace story
