#include "app/teaching/progress/question.h"

#include <map>
#include <string>
#include <string_view>

#include "app/simulation/cluster/digest.h"
#include "app/simulation/scenario/predicate.h"

namespace progress {
namespace {

// Stored progress knows a question by this text, in which `stabled` has always been `durable`.
std::string stored_spelling(const scenario::Predicate& predicate) {
  constexpr std::string_view kShown = "stabled n", kStored = "durable n";
  std::string text = scenario::print(predicate);
  bool is_quoted = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '"') is_quoted = !is_quoted;
    if (is_quoted && text[at] == '\\') ++at;
    if (!is_quoted && text.compare(at, kShown.size(), kShown) == 0)
      text.replace(at, kShown.size(), kStored);
  }
  return text;
}

std::string marks_of(const lesson::Predict& predict) {
  constexpr std::size_t kDigits = 16;
  sim::DigestBuilder digest;
  for (std::uint64_t number = 1; number <= predict.choices.size(); ++number) {
    const lesson::Choice& choice = *stored_choice(predict, number);
    digest.number(choice.marked ? 1 : 0);
    digest.text(choice.holds ? stored_spelling(*choice.holds) : "");
  }
  return digest.finish().text().substr(0, kDigits);
}

}  // namespace

std::uint64_t stored_number(const lesson::Predict& predict, std::size_t place) {
  return predict.stored.empty() ? place + 1 : predict.stored[place];
}

const lesson::Choice* stored_choice(const lesson::Predict& predict, std::uint64_t number) {
  for (std::size_t place = 0; place < predict.choices.size(); ++place) {
    if (stored_number(predict, place) == number) return &predict.choices[place];
  }
  return nullptr;
}

std::vector<QuestionPlace> questions_of(const lesson::Lesson& lesson) {
  std::vector<QuestionPlace> out;
  std::map<std::string, std::uint64_t> alike;
  for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
    std::uint64_t number = 0;
    for (const auto* predict : lesson::parts_of<lesson::Predict>(lesson.steps[step])) {
      std::string marks = marks_of(*predict);
      if (const std::uint64_t count = ++alike[marks]; count > 1)
        marks += "-" + std::to_string(count);
      out.push_back({std::move(marks), step + 1, ++number, predict});
    }
  }
  return out;
}

}  // namespace progress
