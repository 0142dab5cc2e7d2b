// Lessons and puzzles as they are played on their pages.
#include <set>

#include "app/front_ends/pages/reading.h"
#include "app/presenting/for_student/sections.h"
#include "app/presenting/way_in.h"
#include "app/support/words/tr.h"
#include "tests/pages/reader.h"

namespace pages {
namespace {

// It has no beats. Its sections: 0 is the opening, 2 and 6 have questions, and 4 has a question and
// a task.
Reader first_lesson() {
  return Reader(text_of("tests/lesson/without_beats/01-first-election.md"),
                "lessons/01-first-election");
}

TEST(Reading, TheNextLeaderComesWithinThreeSecondsAndTheOldOneCanComeBack) {
  Reader reader = first_lesson();
  EXPECT_EQ(reader.frame.parts["sentence"], "n2 leads term 1.");
  EXPECT_TRUE(reader.shows("task-0", "Crash n2"));
  reader.act("do 0");
  reader.wait(0.5);
  EXPECT_EQ(reader.frame.parts["sentence"], "n2 is down. Nobody leads.");
  reader.wait(2.5);
  EXPECT_TRUE(reader.shows("sentence", "leads term 2. n2 is down."));
  EXPECT_TRUE(reader.shows("said", "leads term 2"));
  reader.act("again");
  EXPECT_EQ(reader.frame.parts["sentence"], "n2 leads term 1.");
  EXPECT_TRUE(reader.shows("task-0", "Crash n2"));
}

TEST(Reading, AnOpeningThatCrashesTheLeaderNamesTheNodeThatLeads) {
  std::string text = text_of("lessons/01-first-election.md");
  const std::string named = "\ncrash n2\n";
  text.replace(text.find(named), named.size(), "\ncrash leader\n");
  Reader reader(text, "lessons/01-first-election");
  ASSERT_EQ(reader.frame.parts["sentence"], "n2 leads term 1.");
  EXPECT_TRUE(reader.shows("task-0", "Crash n2"));
}

TEST(Reading, ATapOnANodeOpensItsCloseUp) {
  Reader reader = first_lesson();
  const std::string svg = reader.frame.picture;
  const auto place_of_name = [&svg](const std::string& axis) {
    return std::to_string(
        std::stoi(svg.substr(svg.rfind(" " + axis + "=\"", svg.find(">n2</text>")) + 4)));
  };
  reader.act("tap " + place_of_name("x") + " " + place_of_name("y"));
  EXPECT_TRUE(reader.is("close-up"));
  EXPECT_TRUE(reader.shows("sentence", "Inside n2"));
  EXPECT_EQ(reader.drawn("lastApplied"), 1U);
  reader.act("close");
  EXPECT_EQ(reader.frame.parts["sentence"], "n2 leads term 1.");
  EXPECT_FALSE(reader.is("close-up"));
}

TEST(Reading, AGoalWithDidWaitsForItsButtonAndThenTheClockRuns) {
  Reader reader(
      "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n```raft\ncampaign n1\ntick "
      "5\n```\n\nWrite.\n\n"
      "```raft do\nput x 5\ntick 5\n```\n\n```goal\ndid put x 5\n```\n\n## Two\n\nAll have it.\n",
      "mine");
  reader.wait(20);
  EXPECT_EQ(reader.view().requests.size(), 0U);
  EXPECT_TRUE(reader.shows("task-0", "do 0"));
  reader.act("do 0");
  reader.wait(8);
  EXPECT_EQ(reader.view().position.at.millis, 10'000U);
  EXPECT_EQ(reader.view().requests[0].outcome, sim::Outcome::kOk);
}

TEST(Reading, TheVerdictWaitsForTheRunAndTheReaderMayChooseAgain) {
  Reader reader = first_lesson();
  reader.act("section 2");
  reader.wait(7);
  EXPECT_EQ(reader.frame.parts["sentence"], "Nobody leads.");
  EXPECT_EQ(reader.frame.parts["said"], "") << "scrolling is not announced";
  reader.act("answer 0 0");
  EXPECT_TRUE(reader.shows("why-0", "Watch the cluster"));
  reader.wait(7);
  EXPECT_EQ(reader.frame.parts["sentence"], "n3 asks for votes.");
  EXPECT_TRUE(reader.shows("why-0", "Not quite."));
  EXPECT_TRUE(reader.shows("why-0", "Each has drawn"));
  EXPECT_TRUE(reader.shows("mark-0-0", "wrong"));
  EXPECT_TRUE(reader.shows("mark-0-1", "check"));
  EXPECT_TRUE(reader.shows("why-0", "The right answer: Only n3 times out"));
  EXPECT_TRUE(reader.shows("why-0", "Its timer is the shortest"));
  reader.act("answer 0 1");
  EXPECT_TRUE(reader.shows("why-0", "Right."));
  EXPECT_TRUE(reader.shows("mark-0-1", "check"));
  const auto& questions = reader.memory.learnt().lessons.at("01-first-election").questions;
  ASSERT_EQ(questions.size(), 1U);
  ASSERT_EQ(questions.begin()->second.answers.size(), 1U) << "only the first answer counts";
  EXPECT_FALSE(questions.begin()->second.answers[0].right);
}

TEST(Reading, NothingAfterAnOpenQuestionIsShownUntilItIsAnsweredOrSkipped) {
  Reader reader = first_lesson();
  EXPECT_EQ(reader.frame.veiled.front(), 3U);
  EXPECT_GT(reader.frame.veiled.size(), 4U);
  reader.act("answer 0 0");
  EXPECT_EQ(reader.frame.veiled.front(), 3U) << "the run has not decided yet";
  reader.wait(7);
  EXPECT_EQ(reader.frame.veiled.front(), 5U);
  EXPECT_EQ(reader.frame.parts["skip-2"], "");
  EXPECT_TRUE(reader.shows("skip-4", "skip 4"));
  reader.act("skip 4");
  EXPECT_EQ(reader.frame.veiled.front(), 7U);
  Reader linked = first_lesson();
  linked.act("section 5");
  EXPECT_EQ(linked.frame.veiled.front(), 7U) << "a link to a step skips on purpose";
}

Reader front_door(const std::string& folder = "") {
  return Reader(text_of("lessons/" + folder + "00-what-raft-is-for.md"), "lessons/00");
}

TEST(FrontDoor, EachServerShowsItsValueAndEachClientWhatItHears) {
  for (const Room& room : {kPhone, kLaptop}) {
    Reader reader = front_door();
    reader.room = {.w = room.w, .h = room.h, .calm = true};
    EXPECT_EQ(reader.drawn("x=1"), 0U);
    reader.act("do 2");
    EXPECT_EQ(reader.drawn("x=1"), 4U) << "on the three servers, and on the client";
    EXPECT_EQ(reader.drawn("done"), 1U);
    reader.act("section 13");
    EXPECT_EQ(reader.drawn("x=1"), 1U);
    EXPECT_EQ(reader.drawn("x=2"), 1U);
    EXPECT_EQ(reader.drawn("x=3"), 3U);
    EXPECT_EQ(reader.drawn("client waits") + reader.drawn("done"), 2U);
    reader.act("do 13");
    EXPECT_EQ(reader.drawn("x=1"), 0U);
  }
}

TEST(FrontDoor, TheReadAtTheCrashedServerWaitsUntilItIsBack) {
  Reader reader = front_door();
  reader.room.calm = true;
  reader.act("do 3");
  EXPECT_EQ(reader.drawn("client waits"), 1U);
  reader.act("section 5");
  EXPECT_EQ(reader.view().requests[1].outcome, sim::Outcome::kOk);
}

TEST(FrontDoor, NoWordAppearsBeforeItIsTaught) {
  // Each word, with the section that teaches it.
  using Taught = std::vector<std::pair<std::string, std::size_t>>;
  const Taught english = {{"lead", 6},   {"majority", 7},  {"term", 18},    {"log", 99},
                          {"entry", 99}, {"commit", 99},   {"applied", 99}, {"put", 99},
                          {"vote", 11},  {"candidate", 99}};
  const Taught chinese = {{"领导", 6},  {"多数", 7},  {"任期", 18},
                          {"日志", 99}, {"提交", 99}, {"候选", 99}};
  for (const bool in_chinese : {false, true}) {
    const words::LanguageScope scope(in_chinese ? words::Language::kChinese
                                                : words::Language::kEnglish);
    Reader reader = front_door(in_chinese ? "zh/" : "");
    for (std::size_t section = 0; section < 20; ++section) {
      std::string seen;
      for (const char* act : {"section ", "do ", "do "}) {
        reader.act(act + std::to_string(section));
        for (int frame = 0; frame < 15; ++frame) {
          reader.frame = reader.live->frame(0.25, reader.room);
          seen += reader.frame.picture;
          for (const auto& [id, html] : reader.frame.parts)
            seen += id.starts_with("task") ? "" : html;
        }
      }
      for (const auto& [word, taught] : in_chinese ? chinese : english)
        EXPECT_TRUE(taught <= section || seen.find(word) == std::string::npos)
            << word << " in " << section;
    }
  }
}

Reader in_beats() { return Reader(text_of("lessons/01-first-election.md"), "lessons/01"); }

TEST(Beats, AWrongAnswerGetsAnotherTryAlsoInTheNextTab) {
  Reader reader = in_beats();
  reader.room.calm = true;
  reader.act("answer 0 0");
  EXPECT_TRUE(reader.shows("why-0", "Try again") && reader.shows("turn", "disabled"));
  reader.live = must(live_article(text_of("lessons/01-first-election.md"), "lessons/01",
                                  reader.measure, reader.memory));
  reader.wait(0);
  EXPECT_EQ(reader.frame.chosen, std::vector<std::string>{"0 0"});
  reader.act("answer 0 1");
  EXPECT_TRUE(reader.shows("why-0", "Right."));
  EXPECT_FALSE(reader.shows("turn", "disabled"));
  EXPECT_EQ(reader.memory.learnt().lessons.at("01").questions.begin()->second.answers.size(), 1U);
}

TEST(Beats, NextDuringAMovementOnlyEndsIt) {
  Reader reader = front_door();
  reader.act("section 11");
  reader.act("next 12");
  EXPECT_EQ(reader.frame.section, 11U);
  reader.act("next 12");
  EXPECT_EQ(reader.frame.section, 12U);
}

TEST(Beats, AStepThatIsLookedUpIsNoProgress) {
  Reader reader = front_door();
  for (const char* line : {"look-up", "section 11", "finish"}) reader.act(line);
  EXPECT_TRUE(reader.memory.learnt().lessons.empty());
}

TEST(Reading, TheOutcomeOfAnAnswerIsToldInWordsAlsoAfterAReload) {
  Reader reader = first_lesson();
  reader.room.calm = true;
  reader.act("answer 0 0");
  EXPECT_TRUE(reader.shows("outcome-2", "<li>n3 is a candidate for term 1.</li>"));
  Reader again = first_lesson();
  again.room.calm = true;
  again.act(reader.live->kept());
  again.act("section 2");
  EXPECT_EQ(again.frame.parts["outcome-2"], reader.frame.parts["outcome-2"]);
}

TEST(Reading, ThePictureGlidesToWhereAStillOneStandsInBothThemes) {
  std::set<std::string> pictures;
  for (const bool dark : {false, true}) {
    Reader moving(text_of("lessons/03-one-write.md")), calm(text_of("lessons/03-one-write.md"));
    moving.room.dark = calm.room.dark = dark;
    calm.room.calm = true;
    for (Reader* reader : {&moving, &calm}) reader->act("section 5");
    EXPECT_NE(moving.frame.picture, calm.frame.picture);
    moving.wait(10);
    EXPECT_FALSE(moving.frame.moving);
    EXPECT_EQ(moving.frame.picture, calm.frame.picture);
    pictures.insert(calm.frame.picture);
  }
  EXPECT_EQ(pictures.size(), 2U);
}

TEST(Reading, ALinkInTheFocusNamesItsHeartbeats) {
  for (const bool link : {false, true}) {
    Reader reader(
        "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## S\nText.\n```raft\nnodes 3\nnetwork "
        "perfect\nmistake vote-twice on\n"
        "cut n1 n3\nhold n2->n1\nhold n2->n3\ncampaign n1\ncampaign n3\ntick 3\nrelease "
        "n2->n3\ntick 3\nhold n3->n2\ntick 2\n```\n" +
        std::string(link ? "```focus\nlink n3->n2\n```\n" : ""));
    reader.wait(8);
    EXPECT_EQ(reader.drawn("heartbeat") > 0, link);
  }
}

TEST(Reading, TheRunBeatsAFalseAnswerKey) {
  Reader reader(text_of("tests/faults/false-answer.md"), "false-answer");
  reader.act("answer 0 0");
  reader.wait(7);
  EXPECT_TRUE(reader.shows("why-0", "Not quite."));
  EXPECT_TRUE(reader.shows("why-0", "The answer key contradicts this run"));
  const auto& questions = reader.memory.learnt().lessons.at("false-answer").questions;
  EXPECT_FALSE(questions.begin()->second.answers.at(0).right);
  reader.act("answer 0 1");
  EXPECT_TRUE(reader.shows("why-0", "Right."));
}

TEST(Reading, AVerdictIsNotLostWhenTheReaderScrollsOn) {
  Reader reader = first_lesson();
  reader.act("answer 0 1");
  reader.act("section 3");
  EXPECT_TRUE(reader.shows("why-0", "Right."));
}

TEST(Reading, ATaskIsPlayedCommandByCommandAndComesBackAfterAReload) {
  Reader reader = first_lesson();
  reader.act("section 4");
  EXPECT_FALSE(reader.shows("task-4", "Goal") || reader.shows("task-4", "answer of n5"));
  reader.act("answer 1 1");
  EXPECT_TRUE(reader.shows("task-4", "Goal"));
  for (const char* sender : {"n2", "n5"}) {
    EXPECT_TRUE(reader.shows("why-1", "button below"));
    EXPECT_TRUE(reader.shows("task-4", std::string("answer of ") + sender));
    EXPECT_EQ(reader.view().leader, raft::kNoNode);
    reader.act("do 4");
    reader.wait(3);
  }
  EXPECT_EQ(reader.view().leader, raft::NodeId{3});
  EXPECT_TRUE(reader.shows("why-1", "Right."));
  Reader again = first_lesson();
  again.act(reader.live->kept());
  EXPECT_TRUE(again.shows("why-1", "Right."));
  EXPECT_EQ(again.frame.chosen, std::vector<std::string>{"1 1"});
  EXPECT_TRUE(again.memory.learnt().lessons.empty());
}

TEST(Reading, TheSliderAndThePlayButtonReachTheSameStates) {
  Reader played = first_lesson(), moved = first_lesson();
  played.act("section 6");
  played.wait(7);
  moved.act("section 6");
  for (const char* share : {"share 700", "share 200"}) moved.act(share);
  EXPECT_LT(moved.view().position.at, played.view().position.at);
  EXPECT_FALSE(moved.frame.moving);
  moved.act("play");
  moved.wait(7);
  EXPECT_EQ(moved.view().position, played.view().position);
}

constexpr const char* kCovered = R"(---
title: T
goal: G
minutes: 1
---
## One
```raft
campaign n2
until converged
put x 12345
until converged
```
```cover
store, log, clients
```
```focus
panel store, panel logs, panel clients
```
```predict
Q: What does n1 store?
- [x] A number | Yes. | holds: value n1 x = 12345
- [ ] Nothing | It is committed. | holds: value n1 x = absent
```
```raft
tick 1
```
That was the answer.
)";

TEST(Reading, NothingShowsWhatIsCoveredBeforeTheAnswer) {
  Reader reader(kCovered);
  reader.wait(7);
  EXPECT_EQ(json_of(reader.frame).find("12345"), std::string::npos);
  EXPECT_EQ(reader.frame.veiled, std::vector<std::size_t>{1});
  reader.act("answer 0 1");
  reader.wait(7);
  EXPECT_TRUE(reader.shows("why-0", "Not quite."));
  EXPECT_NE(reader.frame.picture.find("12345"), std::string::npos);
  EXPECT_TRUE(reader.shows("tables-0", "<td>12345</td>"));
  EXPECT_TRUE(reader.frame.veiled.empty());
}

TEST(Reading, TheRunDecidesAndNotTheMarks) {
  std::string wrong = kCovered;
  wrong.replace(wrong.find("[x] A"), 3, "[ ]");
  wrong.replace(wrong.find("[ ] Nothing"), 3, "[x]");
  Reader reader(wrong);
  reader.act("answer 0 0");
  reader.wait(7);
  EXPECT_TRUE(reader.shows("why-0", "Right."));
}

// Answers each question of the lesson rightly, and presses each button.
void expect_playable(const std::string& path) {
  SCOPED_TRACE(path);
  const std::string text = must(lesson::read_lesson_file(path));
  const auto outline = presenting::in_sections(
      lesson::parse_lesson(text, path, lesson::Medium::kPage).lesson.value());
  ASSERT_TRUE(outline) << outline.error().message;
  Reader reader(text, "lessons/it");
  reader.room = {.w = kPhone.w, .h = kPhone.h, .calm = true};
  for (const presenting::Section& section : (*outline)->sections) {
    const std::string number = std::to_string(&section - (*outline)->sections.data());
    reader.act("section " + number);
    EXPECT_EQ(reader.view().position, section.rest);
    for (const lesson::Predict* question : section.questions) {
      const auto right = std::find_if(question->choices.begin(), question->choices.end(),
                                      [](const auto& one) { return one.right; });
      reader.act("answer " + std::to_string(question->index) + " " +
                 std::to_string(right - question->choices.begin()));
    }
    for (std::size_t i = 0; section.task && i < section.stretches.size(); ++i)
      reader.act("do " + number);
    EXPECT_EQ(reader.view().position, section.end());
    for (const lesson::Predict* question : section.questions)
      EXPECT_TRUE(reader.shows("why-" + std::to_string(question->index), "Right."));
  }
  // On a page that scrolls, the script reports when its end comes into sight.
  if (!has_beats((*outline)->lesson)) reader.act("finish");
  EXPECT_TRUE(reader.memory.learnt().lessons.at("it").finished);
  if (!(*outline)->lesson.way_in) return;
  presenting::Inside inside = must(presenting::look_inside((*outline)->lesson));
  reader.act("inside " + std::to_string(inside.session.position().events));
  EXPECT_EQ(reader.live->session().cluster().digest(), inside.session.cluster().digest());
  reader.act("section " + std::to_string((*outline)->sections.size() - 1));
  EXPECT_EQ(reader.view().position, (*outline)->sections.back().end());
}

TEST(Reading, EveryLessonCanBePlayedToItsEnd) {
  const auto paths = must(lesson::lessons_in(in_source_tree("lessons"), false));
  ASSERT_GE(paths.size(), 40U);
  for (const std::string& path : paths) expect_playable(path);
}

// Returns the act of the move with these words.
std::string move_of(Reader& reader, const std::string& words) {
  const std::string& html = reader.frame.parts["moves"];
  const std::size_t act = html.rfind("data-act=\"", html.find(words)) + 10;
  EXPECT_TRUE(reader.shows("moves", words)) << words;
  return html.substr(act, html.find('"', act) - act);
}

TEST(Solving, APuzzleHidesItsMistakeUntilItIsSolvedAndComesBackAfterAReload) {
  const std::string text = text_of("assets/puzzles/01-polite-voter.md");
  Reader reader(text, "puzzles/01-polite-voter");
  reader.act(move_of(reader, "Tell n2 to start an election"));
  reader.act("undo");
  reader.act(move_of(reader, "Tell n3 to start an election"));
  reader.act(move_of(reader, "n3 to n2: asks for a vote"));
  EXPECT_EQ(reader.frame.parts["result"] + reader.frame.parts["note"], "");
  Reader again(text, "puzzles/01-polite-voter");
  again.act(reader.live->kept());
  EXPECT_TRUE(again.shows("score", "2 moves, best is 3"));
  again.act(move_of(again, "n2 to n3: granted"));
  EXPECT_TRUE(again.is("solved"));
  EXPECT_EQ(again.frame.parts["sentence"], "n1 and n3 both lead term 1.");
  EXPECT_TRUE(again.shows("result", "The broken rule"));
  EXPECT_EQ(again.memory.best("01-polite-voter"), 3U);
}

// A puzzle's client never gives up, and the number that stands for that is nobody's business.
TEST(Solving, AWaitingClientShowsNoCountdown) {
  for (const Room& room : {kPhone, kLaptop}) {
    Reader reader(text_of("assets/puzzles/05-old-king.md"), "puzzles/05");
    reader.room = room;
    reader.wait(1);
    EXPECT_NE(reader.frame.picture.find("c1"), std::string::npos);
    EXPECT_EQ(reader.frame.picture.find("gives up"), std::string::npos);
    EXPECT_FALSE(reader.shows("sentence", "gives up"));
  }
}

TEST(Solving, ASavedMoveThatCrashesTheLeaderCrashesTheLeader) {
  Reader reader(
      "---\ntitle: T\ngoal: G\nminutes: 1\n---\n```task\nTry.\n```\n```puzzle\nelections "
      "1\ncrashes 1\ngoal term n1 = 9\n```\n",
      "puzzles/t");
  reader.act("play campaign n2\ndeliver vote n2->n3\ndeliver vote-reply n3->n2\ncrash leader\n");
  EXPECT_TRUE(reader.live->kept().ends_with("crash n2\n")) << reader.live->kept();
}

TEST(Reading, AWrongMoveOfAChoiceIsPlayedAndSpoilsNothing) {
  Reader reader(
      "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n```raft\nnodes "
      "3\n```\n\nElect.\n\n```raft "
      "do\ncampaign n3\n```\n\n```goal\nleader n3\ntry: campaign n2\n```\n",
      "lessons/t");
  EXPECT_TRUE(reader.shows("task-0", "n3</span> is the leader."));
  EXPECT_NE(reader.frame.parts["task-0"].find("try 0 2"), std::string::npos);
  reader.act("try 0 2");
  reader.wait(7);
  EXPECT_EQ(reader.view().leader, raft::NodeId{2});
  EXPECT_TRUE(reader.shows("task-0", "That has not reached the goal yet."));
  reader.act("do 0");
  reader.wait(7);
  EXPECT_EQ(reader.view().leader, raft::NodeId{3});
  EXPECT_EQ(reader.view().node({3})->term.value, 1U);
}

}  // namespace
}  // namespace pages
