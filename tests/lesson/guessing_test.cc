// A learner who does not read the questions must not do well in the lessons that come along.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/playlist.h"
#include "app/teaching/lesson/walkthrough.h"
#include "tests/source_tree.h"

namespace lesson {
namespace {

// Returns the option to choose. With a number that no option has, the question is skipped.
using Guess = std::function<std::size_t(const Predict&)>;

Score score_by(const Guess& guess, const std::string& path) {
  const Lesson text = load_lesson(path).parsed.lesson.value();
  session::Session run = *boot(text);
  Walkthrough walk(text);
  Status went = walk.begin(run);
  while (went && !walk.finished()) {
    const Predict* asked = walk.asked();
    const bool answers = asked != nullptr && guess(*asked) < asked->choices.size();
    went = answers ? walk.answer(run, guess(*asked)) : walk.go_on(run);
  }
  EXPECT_TRUE(went) << path;
  return walk.score();
}

std::size_t percent_by(const Guess& guess, const std::vector<std::string>& paths) {
  std::size_t right = 0, questions = 0;
  for (const std::string& path : paths) {
    right += score_by(guess, path).right;
    questions += parts_of<Predict>(load_lesson(path).parsed.lesson->steps).size();
  }
  EXPECT_GT(right, 0U);
  return (100 * right + questions - 1) / std::max<std::size_t>(questions, 1);
}

std::vector<std::string> all_lessons(bool chinese) {
  return *lessons_in(in_source_tree("lessons"), chinese);
}

bool is_shorter(const Choice& a, const Choice& b) {
  return characters::columns_of(plain(a.text)) < characters::columns_of(plain(b.text));
}

constexpr std::size_t kMostPercent = 45;

TEST(Guessing, NoLetterDoesWell) {
  for (std::size_t letter = 0; letter < 4; ++letter)
    EXPECT_LE(percent_by([=](const Predict&) { return letter; }, all_lessons(false)), kMostPercent)
        << letter;
}

TEST(Guessing, NoLetterDoesWellInTheFirstLecture) {
  const Playlist lecture = *load_playlist(in_source_tree("lessons/lecture.playlist"));
  std::vector<std::string> paths;
  for (const Scene& scene : lecture.scenes) {
    if (!scene.is_slide()) paths.push_back(path_of(lecture, scene));
  }
  for (std::size_t letter = 0; letter < 3; ++letter)
    EXPECT_LE(percent_by([=](const Predict&) { return letter; }, paths), kMostPercent) << letter;
}

TEST(Guessing, NeitherTheLongestNorTheShortestOptionDoesWell) {
  const Guess longest = [](const Predict& asked) {
    const auto& all = asked.choices;
    return static_cast<std::size_t>(std::max_element(all.begin(), all.end(), is_shorter) -
                                    all.begin());
  };
  const Guess shortest = [](const Predict& asked) {
    const auto& all = asked.choices;
    return static_cast<std::size_t>(std::min_element(all.begin(), all.end(), is_shorter) -
                                    all.begin());
  };
  for (const bool chinese : {false, true}) {
    EXPECT_LE(percent_by(longest, all_lessons(chinese)), kMostPercent) << chinese;
    EXPECT_LE(percent_by(shortest, all_lessons(chinese)), kMostPercent) << chinese;
  }
}

}  // namespace
}  // namespace lesson
