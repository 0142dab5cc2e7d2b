#include "app/teaching/story/drafting/picking.h"

#include <algorithm>

namespace story {
namespace {

// Two questions are the same if their words are, or the reason of their right option.
bool is_same_question(const Question& one, const Question& other) {
  const auto reason = [](const Question& question) {
    const auto right = std::find_if(question.choices.begin(), question.choices.end(),
                                    [](const Choice& choice) { return choice.right; });
    // The last sentence has the rule.
    const words::Phrase& words = right->reason;
    return words.key() == "{1} {2}" ? words.arguments().back().key() : words.key();
  };
  return one.text == other.text || (one.topic == other.topic && one.topic != Topic::kViolation &&
                                    reason(one) == reason(other));
}

// A question must be worth more if it is the second in its step, or if the run has a great one.
void drop_easy(Offers& offers, const std::vector<DraftStep>& steps) {
  constexpr int kFair = 3, kGood = 6, kVeryGood = 8, kGreat = 9;
  int least_first = kFair;
  for (const DraftStep& step : steps) {
    for (const Question& asked : step.questions) {
      if (asked.worth >= kGreat) least_first = kGood;
    }
  }
  for (std::size_t i = 0; i < offers.size(); ++i) {
    const int least = steps[i].questions.empty() ? least_first : kVeryGood;
    std::erase_if(offers[i], [least](const Question& one) { return one.worth < least; });
  }
}

// Prefers topics and steps that have no question yet.
bool take_best(Offers& offers, std::vector<DraftStep>& steps) {
  constexpr int kSameTopic = 4, kSameStep = 8;
  const auto worth = [&steps](std::size_t step, const Question& offer) {
    int left = offer.worth - kSameStep * static_cast<int>(steps[step].questions.size());
    for (const DraftStep& other : steps) {
      for (const Question& asked : other.questions)
        left -= asked.topic == offer.topic ? kSameTopic : 0;
    }
    return left;
  };
  Question* best = nullptr;
  std::size_t step = 0;
  for (std::size_t i = 0; i < offers.size(); ++i) {
    for (Question& offer : offers[i]) {
      if (best != nullptr && worth(i, offer) <= worth(step, *best)) continue;
      best = &offer;
      step = i;
    }
  }
  if (best == nullptr) return false;
  // A question about the present goes first, because its block would decide the open ones.
  std::vector<Question>& asked = steps[step].questions;
  asked.insert(best->decided_by.empty() ? asked.end() : asked.begin(), *best);
  const Question taken = *best;
  for (std::vector<Question>& others : offers)
    std::erase_if(others, [&](const Question& other) { return is_same_question(taken, other); });
  return true;
}

}  // namespace

void pick_questions(Offers offers, std::size_t most, std::vector<DraftStep>& steps) {
  constexpr std::size_t kFew = 5;
  for (std::size_t taken = 0; taken < most && take_best(offers, steps); ++taken) {
    if (most <= kFew) drop_easy(offers, steps);
  }
}

}  // namespace story
