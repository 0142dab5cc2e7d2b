#include "app/teaching/progress/report.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace progress {
namespace {

struct Counted {
  std::map<std::pair<std::uint64_t, std::uint64_t>, std::uint64_t> places;
  std::map<std::uint64_t, std::uint64_t> wrong;  // number of learners for each wrong choice
  std::uint64_t right = 0;
};

template <class Map>
auto most_frequent(const Map& map) {
  return std::max_element(map.begin(), map.end(),
                          [](const auto& a, const auto& b) { return a.second < b.second; });
}

QuestionReport sum_up(const std::string& marks, const Counted& counted) {
  QuestionReport out;
  out.marks = marks;
  std::tie(out.step, out.number) = most_frequent(counted.places)->first;
  out.answered = out.right = counted.right;
  for (const auto& [choice, learners] : counted.wrong) {
    out.wrong.push_back({choice, learners});
    out.answered += learners;
  }
  std::stable_sort(out.wrong.begin(), out.wrong.end(),
                   [](const auto& a, const auto& b) { return a.learners > b.learners; });
  return out;
}

// Returns true if each question's answers in `earlier` are a prefix of those in `later`.
bool goes_on(const LessonLearnt& later, const LessonLearnt& earlier) {
  const auto same = [](const Answer& a, const Answer& b) { return a.choice == b.choice; };
  return std::all_of(earlier.questions.begin(), earlier.questions.end(), [&](const auto& question) {
    const auto found = later.questions.find(question.first);
    if (found == later.questions.end()) return false;
    const std::vector<Answer>&old = question.second.answers, &now = found->second.answers;
    return old.size() <= now.size() && std::equal(old.begin(), old.end(), now.begin(), same);
  });
}

bool has_puzzles_of(const HandedIn& later, const HandedIn& earlier) {
  if (!earlier.puzzles || !later.puzzles) return !earlier.puzzles;
  return std::all_of(earlier.puzzles->begin(), earlier.puzzles->end(), [&](const auto& puzzle) {
    const auto found = later.puzzles->find(puzzle.first);
    return found != later.puzzles->end() && found->second <= puzzle.second;
  });
}

bool has_practice_of(const HandedIn& later, const HandedIn& earlier) {
  if (!earlier.practice || !later.practice) return !earlier.practice;
  return std::all_of(earlier.practice->begin(), earlier.practice->end(), [&](const auto& old) {
    const Practised now = practised(*later.practice, old.first.kind, old.first.level);
    return now.answered >= old.second.answered && now.right >= old.second.right;
  });
}

}  // namespace

std::vector<LessonReport> report_on(const std::vector<HandedIn>& all) {
  std::map<std::string, LessonReport> lessons;
  std::map<std::string, std::map<std::string, Counted>> questions;
  for (const HandedIn& one : all) {
    for (const auto& [name, lesson] : one.lessons) {
      LessonReport& report = lessons[name];
      report.lesson = name;
      ++report.learners;
      report.finished += lesson.finished ? 1 : 0;
      for (const auto& [marks, question] : lesson.questions) {
        Counted& counted = questions[name][marks];
        ++counted.places[{question.step, question.number}];
        const Answer& first = question.answers.front();
        first.right ? ++counted.right : ++counted.wrong[first.choice];
      }
    }
  }
  std::vector<LessonReport> out;
  for (auto& [name, report] : lessons) {
    for (const auto& [marks, counted] : questions[name])
      report.questions.push_back(sum_up(marks, counted));
    std::sort(report.questions.begin(), report.questions.end(), [](const auto& a, const auto& b) {
      const auto wrong_a = a.answered - a.right, wrong_b = b.answered - b.right;
      return std::tie(wrong_b, a.step, a.number, a.marks) <
             std::tie(wrong_a, b.step, b.number, b.marks);
    });
    out.push_back(std::move(report));
  }
  return out;
}

bool holds_all_of(const HandedIn& later, const HandedIn& earlier) {
  if (later.copy != earlier.copy && (later.name.empty() || later.name != earlier.name))
    return false;
  if (!has_puzzles_of(later, earlier) || !has_practice_of(later, earlier)) return false;
  return std::all_of(earlier.lessons.begin(), earlier.lessons.end(), [&](const auto& lesson) {
    const auto found = later.lessons.find(lesson.first);
    return found != later.lessons.end() && goes_on(found->second, lesson.second);
  });
}

}  // namespace progress
