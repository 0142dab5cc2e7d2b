// Draws every step of every lesson, as a slide and as the presses of a lecture.
#include <gmock/gmock.h>

#include "app/pictures/class_picture/description.h"
#include "app/presenting/for_class/deck.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/outline/played.h"
#include "tests/class_picture/flaws.h"
#include "tests/source_tree.h"

namespace presenting {
namespace {

using picture::MarkKind;
using testing::HasSubstr;
using testing::Not;

Deck deck_of(story::Played& played, const story::Outline& outline) {
  return *Deck::of(std::make_shared<story::Outline>(outline), played.session);
}

flaws::Drawn drawn(const Deck& deck, std::size_t press,
                   const picture::Frame& frame = flaws::slide_frames().front()) {
  return flaws::drawn(
      frame, [&](const auto& pen, const auto& in) { return deck.draw(pen, in, press, {}); });
}

std::string flaws_of(story::Played& played, const story::Outline& outline) {
  const Deck deck = deck_of(played, outline);
  std::string found;
  for (std::size_t press = 0; press < deck.size(); ++press) {
    EXPECT_TRUE(played.session.seek(session::AtPosition{deck.scene().cue(press).at}));
    // tests/claims/close_ups compares the close-ups with the run.
    const bool is_cluster = !deck.scene().content(press).exhibit;
    const bool has_wall = !played.lesson.steps[outline.scenes[press].step].wall.empty();
    for (const picture::Frame& frame : flaws::slide_frames()) {
      const flaws::Drawn picture = drawn(deck, press, frame);
      // A long text gets a smaller stage. What is written for a class is not long.
      const std::string own =
          flaws::of_layout(picture) + flaws::of_words(picture, deck.words(press)) +
          (is_cluster ? flaws::of_terms(picture) + flaws::of_state(picture, played.session.view())
                      : "") +
          (has_wall ? flaws::of_sizes(picture) : "");
      if (!own.empty())
        found += "\"" + deck.words(press).headline + "\" at " + std::to_string(frame.box.w) +
                 ":\n" + own;
    }
    if (press > 0 && drawn(deck, press).list.looks_as(drawn(deck, press - 1).list))
      found += "a press changes nothing\n";
  }
  return found;
}

class ClassPictureOfLessons : public testing::TestWithParam<bool> {};

TEST_P(ClassPictureOfLessons, HasNoFlaw) {
  const words::LanguageScope language(GetParam() ? words::Language::kChinese
                                                 : words::Language::kEnglish);
  const std::vector<std::string> paths = *lesson::lessons_in(in_source_tree("lessons"), GetParam());
  ASSERT_GT(paths.size(), 40U);
  for (const std::string& path : paths) {
    story::Played played = *story::play(lesson::load_lesson(path).parsed.lesson.value());
    EXPECT_EQ(flaws_of(played, story::outline_of(played)), "") << path;
  }
}
INSTANTIATE_TEST_SUITE_P(Chinese, ClassPictureOfLessons, testing::Bool());

story::Played played(const std::string& steps, const std::string& header = "") {
  lesson::Parsed parsed = lesson::parse_lesson(
      "---\ntitle: T\ngoal: G\nminutes: 1\n" + header + "---\n" + steps, "t.md");
  EXPECT_THAT(parsed.errors, testing::IsEmpty());
  return *story::play(parsed.lesson.value());
}

constexpr const char* kOneWrite = R"(## Start
```raft
nodes 3
set election-tick 100
set heartbeat-tick 90
network perfect
campaign n1
until converged within 20
tick 2
```
```raft wall
# n1 leads
Nothing is **written** yet.
```
```raft
hold *->n1
put x 1
until in-flight append-reply *->n1 = 2 within 9
```
```focus
log 2
```
```raft wall
# All have it
n1 does not know.
```
## Ask
```cover
log n3, majority
```
```raft wall
We deliver the answer of n2.
```
```predict
Q: Does n1 commit?
- [x] Yes | Two of three. | holds: commit n1 = 2
- [ ] No | It does. | holds: commit n1 = 1
```
```raft
deliver append-reply n2->n1
```
)";

TEST(ClassPresses, EachHeadingIsAPressWhereItStands) {
  story::Played run = played(kOneWrite);
  const Deck deck = deck_of(run, story::outline_for_class(run));
  ASSERT_EQ(deck.size(), 4U);
  EXPECT_EQ(deck.words(0).headline, "n1 leads");
  EXPECT_TRUE(deck.words(0).text.at(0).at(1).strong);
  EXPECT_THAT(drawn(deck, 0).text(), Not(HasSubstr("x=1")));
  EXPECT_THAT(drawn(deck, 1).text(), HasSubstr("x=1"));
  EXPECT_EQ(deck.words(2).text.at(0).at(0).text, "We deliver the answer of n2.");
  EXPECT_FALSE(deck.words(2).options.at(0).right);
  EXPECT_TRUE(deck.words(3).options.at(0).right);
  EXPECT_EQ(deck.words(3).text.at(0).at(0).text, "Two of three.");
  EXPECT_EQ(story::outline_for_class(run, 0, {2}).scenes.size(), 2U);
}

TEST(ClassPresses, TheNodesKeepTheirPlacesWithinAScene) {
  story::Played run = played(kOneWrite);
  const Deck deck = deck_of(run, story::outline_for_class(run));
  for (const picture::Frame& frame : flaws::slide_frames()) {
    const auto first = drawn(deck, 0, frame).all(MarkKind::kNode);
    for (std::size_t press = 1; press < deck.size() && !frame.narrow; ++press) {
      const auto later = drawn(deck, press, frame).all(MarkKind::kNode);
      for (std::size_t i = 0; i < first.size(); ++i)
        EXPECT_EQ(later.at(i).box, first[i].box) << "press " << press;
    }
  }
}

TEST(ClassPresses, WhatIsCoveredIsNeitherDrawnNorCountedNorRead) {
  story::Played run = played(kOneWrite);
  const Deck deck = deck_of(run, story::outline_for_class(run));
  const picture::Content &asked = deck.scene().content(2), &answered = deck.scene().content(3);
  EXPECT_FALSE(asked.nodes[2].log);
  EXPECT_THAT(asked.counts, testing::IsEmpty());
  EXPECT_THAT(picture::description_of(asked, picture::Form::kRows),
              testing::Contains("n3 is in term 1. Its log is not shown."));
  EXPECT_THAT(
      picture::description_of(answered, picture::Form::kRows),
      testing::AllOf(
          testing::Contains(
              "n1 leads term 1. Entry 1 of term 1: committed. Entry 2 of term 1, x=1: committed."),
          testing::Contains(
              "n3 is in term 1. Entry 1 of term 1: committed. Entry 2 of term 1, x=1: stored.")));
}

TEST(ClassPresses, AFocusShowsValuesBesideTheLogs) {
  const auto last_press = [](const std::string& focus) {
    story::Played run = played(kOneWrite + ("## End\n```focus\n" + focus + "\n```\nText.\n"));
    return drawn(deck_of(run, story::outline_for_class(run)), 4).text();
  };
  EXPECT_THAT(last_press("panel store"), HasSubstr("store: x=1\nstore: empty\nstore: empty\n"));
  EXPECT_THAT(last_press("show match"), HasSubstr("match 2, next 3\nmatch 1, next 3\n"));
  EXPECT_THAT(last_press("show commit"), HasSubstr("\n2\n2\n1\nno-op\n1\nx=1\n1\n1\n1\nno-op\n1\nx="
                                                   "1\n1\n1\n1\nno-op\n1\nx=1\ncommit\napplied\n"));
  EXPECT_THAT(last_press("show held"), HasSubstr("held"));
  EXPECT_THAT(last_press("node n1"), Not(testing::ContainsRegex("store|match|applied|held")));
}

TEST(ClassPresses, ShowOnlyLeavesOutWhatTheFocusDoesNotName) {
  const auto last_press = [](const std::string& focus) {
    story::Played run = played(kOneWrite + ("## End\n```focus\n" + focus + "\n```\nText.\n"));
    const Deck deck = deck_of(run, story::outline_for_class(run));
    const picture::Content& content = deck.scene().content(4);
    return std::vector{content.messages.size(), content.clients.size(), content.counts.size()};
  };
  EXPECT_THAT(last_press("log 2"), testing::ElementsAre(2, 1, 1));
  EXPECT_THAT(last_press("log 2, show only"), testing::ElementsAre(0, 0, 0));
  EXPECT_THAT(last_press("log 2, link n3->n1, show only"), testing::ElementsAre(1, 0, 0));
  EXPECT_THAT(last_press("log 2, node n1, show count, show only"), testing::ElementsAre(0, 1, 1));
}

TEST(ClassPresses, AnElectionCountsTheWinnerAndNotARivalWhoHasNotHeard) {
  story::Played run = played(
      "## Won\n```raft\nnetwork perfect\ncampaign n1\ntick 0.2\ncampaign n2\nuntil leader n1\n"
      "expect role n2 = candidate\n```\n```focus\nshow election\n```\nn1 leads.\n");
  const std::string text = drawn(deck_of(run, story::outline_for_class(run)), 0).text();
  EXPECT_THAT(text, HasSubstr("votes elected n1"));
  EXPECT_THAT(text, Not(HasSubstr("votes for n2")));
}

TEST(ClassPresses, NodesHaveTheNamesOfTheLesson) {
  story::Played run = played(kOneWrite, "names: L (a) (b)\n");
  const std::string text = drawn(deck_of(run, story::outline_for_class(run)), 2).text();
  EXPECT_THAT(text, HasSubstr("Does L commit?"));
  EXPECT_THAT(text, HasSubstr("the answer of (a)."));
  EXPECT_THAT(text, HasSubstr("\n(b)\n"));
  EXPECT_THAT(text, Not(testing::ContainsRegex("n[123]")));
  EXPECT_THAT(
      lesson::parse_lesson("---\ntitle: T\ngoal: G\nminutes: 1\nnames: Leader\n---\nA.\n", "t.md")
          .errors,
      testing::Contains(HasSubstr("t.md:5: names expects different names of at most 3 letters")));
}

}  // namespace
}  // namespace presenting
