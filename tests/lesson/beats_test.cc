// How a lesson's text becomes beats, and how a learner goes through them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/walkthrough.h"
#include "tests/source_tree.h"

namespace lesson {
namespace {

Parsed parsed_with(const std::string& front_matter) {
  return parse_lesson("---\ntitle: T\ngoal: G\nminutes: 1\n" + front_matter + R"(---

## One

```raft
nodes 3
```

First.

- This list belongs to the first beat.

Second.

```raft
tick 2
```

```raft answers
How long does it take?
```

## Two

Third.

```raft do
crash n1
```

A task stays in one beat.

```goal
not up n1
```
)",
                      "beats.md");
}

std::vector<std::string> sentences_of(const Lesson& lesson) {
  std::vector<std::string> all;
  for (const Beat& beat : beats_of(lesson)) {
    const Text* sentence = sentence_of(lesson, beat);
    all.push_back(sentence == nullptr ? "the whole step" : plain(*sentence));
  }
  return all;
}

TEST(Beats, EachParagraphBeginsOne) {
  const Parsed parsed = parsed_with("beats: yes\n");
  ASSERT_THAT(parsed.errors, testing::IsEmpty());
  EXPECT_THAT(sentences_of(*parsed.lesson), testing::ElementsAre("First.", "Second.", "Third."));
  EXPECT_THAT(parsed.lesson->steps[0].answers, testing::ElementsAre("How long does it take?"));
}

TEST(Beats, ALessonHasThemOnlyIfItSaysSo) {
  EXPECT_THAT(sentences_of(*parsed_with("").lesson),
              testing::ElementsAre("the whole step", "the whole step"));
  EXPECT_THAT(parsed_with("beats: some\n").errors,
              testing::ElementsAre(testing::HasSubstr("beats expects yes or no")));
}

TEST(Beats, TimeGoesOnAndBackBeatByBeat) {
  const Lesson lesson = *parsed_with("beats: yes\n").lesson;
  session::Session session = *boot(lesson);
  Walkthrough walk(lesson);
  ASSERT_TRUE(walk.begin(session));
  EXPECT_EQ(session.position().at.millis, 0U);
  ASSERT_TRUE(walk.next(session));
  EXPECT_EQ(std::pair(walk.step(), walk.beat()), std::pair(0UZ, 1UZ));
  EXPECT_EQ(session.position().at.millis, 2000U);
  EXPECT_EQ(walk.beat_begins_at().at.millis, 0U);
  ASSERT_TRUE(walk.back(session));
  EXPECT_EQ(session.position().at.millis, 0U);
}

TEST(Beats, TheBasicsHaveShortSentencesAndEachLessonListsQuestions) {
  const auto paths = lessons_in(in_source_tree("lessons"), false);
  for (const std::string& path : *paths) {
    const Lesson lesson = *load_lesson(path).parsed.lesson;
    EXPECT_TRUE(std::ranges::any_of(lesson.steps, [](const Step& step) {
      return !step.answers.empty();
    })) << path;
    if (name_of(path) >= "11") continue;
    // The last step may be a list that sums up.
    for (std::size_t step = 0; step + 1 < lesson.steps.size(); ++step)
      EXPECT_FALSE(lesson.steps[step].beats.empty()) << path;
    for (const std::string& sentence : sentences_of(lesson))
      EXPECT_LT(std::ranges::count(sentence, ' '), 15) << sentence;
  }
}

}  // namespace
}  // namespace lesson
