#include "app/teaching/progress/question.h"

#include <map>

#include "app/simulation/cluster/digest.h"
#include "app/simulation/scenario/predicate.h"

namespace progress {
namespace {

std::string marks_of(const lesson::Predict& predict) {
  constexpr std::size_t kDigits = 16;
  sim::DigestBuilder digest;
  for (const lesson::Choice& choice : predict.choices) {
    digest.number(choice.marked ? 1 : 0);
    digest.text(choice.holds ? scenario::print(*choice.holds) : "");
  }
  return digest.finish().text().substr(0, kDigits);
}

}  // namespace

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
