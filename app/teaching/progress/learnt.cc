#include "app/teaching/progress/learnt.h"

#include <algorithm>
#include <iterator>
#include <random>
#include <tuple>
#include <utility>

namespace progress {
namespace {

void merge(Question& into, const Question& more) {
  const Seconds ours = into.answers.empty() ? 0 : into.answers.back().at;
  const Seconds theirs = more.answers.empty() ? 0 : more.answers.back().at;
  const auto place = [](const Question& question) {
    return std::pair(question.step, question.number);
  };
  if (theirs > ours || (theirs == ours && place(more) > place(into))) {
    into.step = more.step;
    into.number = more.number;
  }
  std::vector<Answer> all;
  std::set_union(into.answers.begin(), into.answers.end(), more.answers.begin(), more.answers.end(),
                 std::back_inserter(all));
  if (all.size() > kMostAnswers)
    all.erase(all.begin(), all.end() - static_cast<std::ptrdiff_t>(kMostAnswers));
  into.answers = std::move(all);
}

void merge(LessonLearnt& into, const LessonLearnt& more) {
  // Editing a lesson may change its number of steps, so the newer record wins.
  if (std::tie(more.at, more.steps, more.file) > std::tie(into.at, into.steps, into.file)) {
    into.steps = more.steps;
    into.file = more.file;
  }
  into.at = std::max(into.at, more.at);
  into.step = std::max(into.step, more.step);
  into.finished = into.finished || more.finished;
  for (const auto& [marks, question] : more.questions) {
    const auto [place, added] = into.questions.try_emplace(marks, question);
    if (!added) merge(place->second, question);
  }
}

}  // namespace

void merge(Learnt& into, const Learnt& more) {
  for (const auto& [name, lesson] : more.lessons) merge(into.lessons[name], lesson);
  for (const auto& [name, puzzle] : more.puzzles) {
    const auto [place, added] = into.puzzles.try_emplace(name, puzzle);
    PuzzleLearnt& best = place->second;
    if (!added && std::pair(puzzle.moves, puzzle.at) < std::pair(best.moves, best.at))
      best = puzzle;
  }
  for (const auto& [key, count] : more.practice)
    into.practice[key] = std::max(into.practice[key], count);
}

Practised practised(const Practice& practice, std::string_view kind, std::uint64_t level) {
  Practised sum;
  for (const auto& [key, count] : practice) {
    if ((!kind.empty() && key.kind != kind) || (level != 0 && key.level != level)) continue;
    sum.answered += count.answered;
    sum.right += count.right;
  }
  return sum;
}

std::string random_name() {
  constexpr std::string_view kDigits = "0123456789abcdef";
  constexpr std::size_t kLength = 16;
  std::random_device source;
  std::string out;
  while (out.size() < kLength) out += kDigits[source() % kDigits.size()];
  return out;
}

std::uint64_t right_answers(const LessonLearnt& lesson, const std::vector<std::string>& marks) {
  return static_cast<std::uint64_t>(
      std::count_if(marks.begin(), marks.end(), [&](const std::string& one) {
        const auto found = lesson.questions.find(one);
        return found != lesson.questions.end() && !found->second.answers.empty() &&
               found->second.answers.back().right;
      }));
}

}  // namespace progress
