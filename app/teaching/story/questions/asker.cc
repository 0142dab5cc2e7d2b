#include "app/teaching/story/questions/asker.h"

#include <algorithm>

#include "app/simulation/scenario/parser.h"
#include "app/teaching/story/telling/telling.h"
#include "app/teaching/story/telling/wording.h"

namespace story {

Asker::Asker(const Passage& passage) : passage_(passage), commands_(passage.deeds()) {}

bool Asker::add(Topic topic, int worth, const words::Phrase& question, std::vector<Choice> choices,
                const Decided* told) {
  constexpr std::size_t kMostForeseen = 2, kMostTold = 8;
  // The answer may hang on a command that the learner has not been told.
  const bool all_told = commands_.size() <= kMostTold;
  if (!all_told && topic != Topic::kViolation) return false;
  words::Phrase lead_in;
  const sim::Command* last_told = nullptr;
  for (const Decided* one : commands_) {
    // Nobody could tell which of two equal requests the question means.
    if (told != nullptr && one != told && told->command != nullptr &&
        *one->command == *told->command)
      return false;
    // Requests that come later do not change what the first one gets.
    const bool follows = told != nullptr && one > told &&
                         command_of<sim::Request>(*one) != nullptr && topic == Topic::kClient;
    if (!all_told || one == told || follows) continue;
    const bool repeats =
        last_told != nullptr && one->command != nullptr && *last_told == *one->command;
    lead_in = then(lead_in, repeats ? words::phrase("This happens once more.")
                                    : deed_words(passage_.played, *one));
    last_told = one->command.get();
  }
  const bool foreseeable =
      lead_in.empty() || commands_.size() <= kMostForeseen || topic == Topic::kViolation;
  return add({topic, foreseeable ? worth : 0, then(lead_in, question), std::move(choices)});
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
