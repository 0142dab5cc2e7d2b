// The draft of a point, its close-ups, and what a draft of everything leaves out.
#include <gmock/gmock.h>

#include <filesystem>

#include "app/pictures/class_picture/exhibit.h"
#include "app/presenting/for_class/deck.h"
#include "app/presenting/slide_check.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/story/points/finding.h"
#include "app/teaching/story/points/point_words.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace story {
namespace {

std::string deck_scenario(const std::string& name) {
  return *files::read_file(in_source_tree("tests/story/" + name + ".scenario"), 1 << 16);
}

Point likeliest_point(const session::Session& run) {
  const FoundPoints found = *find_points(run.recording(), run.position());
  return found.all.at(found.preselected);
}

Document deck_of(const std::string& scenario) {
  const session::Session run = run_of(scenario);
  const Point point = likeliest_point(run);
  return {*draft(run.recording(), {.points = {point}}), "f.md"};
}

TEST(PointDeck, AsksOnceAndPutsTheRuleOverTheMomentThatShowsIt) {
  for (const auto& file :
       std::filesystem::directory_iterator(in_source_tree("tests/story/points"))) {
    const session::Session run = run_of(deck_scenario("points/" + file.path().stem().string()));
    const Point point = likeliest_point(run);
    const Result<Draft> deck = draft_with_steps(run.recording(), {.points = {point}});
    ASSERT_TRUE(deck) << file.path();
    SCOPED_TRACE(file.path().string());
    std::size_t questions = 0;
    for (const DraftStep& step : deck->steps) {
      EXPECT_TRUE(!step.close_up || questions == 1) << "a close-up gives the answer away";
      questions += step.questions.size();
      EXPECT_TRUE(step.questions.empty() || is_before(step.end, point.ends));
    }
    EXPECT_EQ(questions, 1U);
    EXPECT_LE(deck->steps.size() + 3, 14U) << "slides, with the title and the question";
    EXPECT_EQ(deck->title.english(), words_of(point).deck_title.english());
    EXPECT_EQ(deck->steps[deck->point_step].title.english(), words_of(point).moral.english());
    const Document story(deck->markdown, "f.md");
    ASSERT_TRUE(story.problems().empty()) << story.problems().front().text;
    EXPECT_EQ(presenting::slide_problems(story.played()->lesson), std::vector<std::string>{});
  }
}

TEST(PointDeck, ALookBackShowsTheLogThatTheMessageHasFound) {
  Document story = drafted(run_of(kLostWrite));
  const std::size_t step = step_titled(story, "Inside an append from n3 to n1");
  const auto deck = presenting::Deck::of(std::make_shared<Outline>(outline_of(*story.played())),
                                         story.played()->session);
  ASSERT_TRUE(deck && step < deck->size() && deck->scene().content(step).exhibit);
  const auto& opened =
      std::get<picture::MessageCloseUp>(deck->scene().content(step).exhibit->shown);
  EXPECT_EQ(opened.receiver.node.log.value_or(picture::Log{}).commands.at(3), "x=2");
}

TEST(PointDeck, TellsTheChosenViolationAndNotTheOneBeforeIt) {
  const Document story = deck_of(
      "nodes 3\ncampaign n1\ntick 8\ncrash n1\ncrash n2 lose=disk\ncrash n3 lose=disk\ntick "
      "5\nrestart n2\nrestart n3\ntick 40");
  EXPECT_THAT(text_under(story, "Raft relies on the disks of its nodes"),
              testing::HasSubstr("Election safety is violated."));
  EXPECT_NE(story.text().find("[x] A term gets two leaders"), std::string::npos);
  EXPECT_EQ(story.text().find("A leader lacks"), std::string::npos);
}

TEST(PointDeck, RareFormsOfAPointHaveAQuestionToo) {
  for (const char* run : {"nodes 4\npartition {n1 n2}\ncampaign n1\ntick 8",
                          "nodes 3\ncampaign n1\ntick 8\npause n1\ntick 2\nput x 1 via n1\ntick "
                          "35\nresume n1\ntick 12"})
    EXPECT_NE(deck_of(run).text().find("```predict"), std::string::npos) << run;
}

TEST(PointDeck, MinutesOfTalkAddNoStepAndTheRunEndsWithThePoint) {
  const std::string run = "campaign n1\ntick 8\npartition {n1} {n2} {n3 n4 n5}\ntick 40\n";
  const Document brief = deck_of(run), slow = deck_of(run + "tick 200\n");
  EXPECT_EQ(titles_of(slow), titles_of(brief));
  EXPECT_LT(slow.played()->end.at.millis, 48'000U);
  EXPECT_EQ(slow.text().find("cannot win"), std::string::npos);
}

TEST(PointDeck, MarksAndCommandsAfterThePointStay) {
  const Document story = deck_of(deck_scenario("points/two-leaders") +
                                 "bookmark \"votedFor counts\"\ntick 20\nsay \"<!-- end of draft "
                                 "-->\"\ntick 20\nclock n2 1/2\ntick 9\n");
  for (const char* title :
       {"votedFor counts", "<!-- end of draft -->", "The clock of n2 runs at 50 % of normal speed"})
    EXPECT_LT(step_titled(story, title), story.steps()) << title;
}

TEST(PointDeck, ACaptionInQuietTimeAddsNoStep) {
  const std::string start = "campaign n1\ntick 8\nput x 1\ntick 20\n", end = "crash n1\ntick 40";
  const Document story = deck_of(start + "say \"Now it fails\"\n" + end);
  EXPECT_EQ(titles_of(story), titles_of(deck_of(start + end)));
  EXPECT_TRUE(story.text_of(1).ends_with("“put x=1”.\nNow it fails"));
  EXPECT_EQ(text_under(deck_of(start + "bookmark \"boom\"\n" + end), "Boom"), "Next: n1 crashes.");
}

TEST(PointDeck, ReportsItsProgressAndCanBeCancelled) {
  const session::Session run = run_of(kLostWrite);
  const Point point = likeliest_point(run);
  std::vector<std::uint64_t> seen;
  const auto note = [&](std::uint64_t permille) { return seen.emplace_back(permille) <= 1000; };
  ASSERT_TRUE(draft(run.recording(), {.progress = note, .points = {point}}));
  EXPECT_GT(seen.size(), 30U);
  EXPECT_TRUE(std::is_sorted(seen.begin(), seen.end()));
  const auto stop = [](std::uint64_t) { return false; };
  EXPECT_EQ(draft(run.recording(), {.progress = stop, .points = {point}}).error().code,
            Code::kUnavailable);
  EXPECT_EQ(draft(run_of("tick 30").recording(), {.points = {point}}).error().code,
            Code::kNotFound);
}

TEST(PointDeck, ACloseUpFollowsTheEndOfItsStep) {
  const session::Session run = run_of(deck_scenario("points/refused-candidate"));
  Document story = drafted(run);
  const std::size_t close_up = step_titled(story, "Inside a vote request from n3 to n2");
  ASSERT_LT(close_up, story.steps()) << story.text();
  const Span host = story.played()->span_of(close_up - 1);
  const auto after = [&](const sim::Position& at) {
    EXPECT_TRUE(story.played()->session.seek(session::AtEvent{at.events + 1}));
    return story.played()->session.position();
  };
  const sim::Position later = after(host.to);
  ASSERT_TRUE(story.move_end(close_up - 1, later));
  EXPECT_EQ(story.played()->span_of(close_up), (Span{later, later}));
  ASSERT_TRUE(story.move_end(close_up - 1, after(host.from)));
  EXPECT_FALSE(story.text().contains("n2 refuses n3")) << "it has not happened yet";
  ASSERT_TRUE(story.undo());
  ASSERT_TRUE(story.join_with_next(close_up - 1));
  EXPECT_EQ(story.text().find("Inside a vote request from n3 to n2"), std::string::npos);
  EXPECT_EQ(faults_of(story, run), "");
}

TEST(WholeDeck, ACommandThatChangesNothingGetsNoStep) {
  const std::pair<std::string, std::string> runs[] = {
      {"partition {n5}", "partition {n1 n2 n3 n4}"},
      {"partition {n5}", "cut n5 n1"},
      {"cut n2 n3", "mend n2 n4"},
      {"crash n2", "heal"},
      {"crash n2", "disk n3 ok"},
      {"crash n2", "campaign n1"},
      {"crash n2", "transfer n1"},
      {"crash n2", "clients 0"},
      {"hold n2->n3", "release n3->n2"},
      {"set pre-vote on", "set pre-vote on"},
      {"mistake no-dedupe on", "mistake no-dedupe on"}};
  for (const auto& [real, idle] : runs) {
    const std::string start = "campaign n1\ntick 5\n" + real + "\ntick 3\n";
    const Document tidy = drafted(run_of(start + "tick 1")),
                   untidy = drafted(run_of(start + idle + "\ntick 1"));
    ASSERT_EQ(titles_of(untidy), titles_of(tidy)) << idle;
    EXPECT_EQ(untidy.text_of(tidy.steps() - 1), tidy.text_of(tidy.steps() - 1)) << idle;
    EXPECT_NE(titles_of(tidy), titles_of(drafted(run_of("campaign n1\ntick 9")))) << real;
  }
}

TEST(WholeDeck, WithoutAPointTheTitleIsTheRunsName) {
  EXPECT_EQ(draft_with_steps(run_of("tick 3").recording(), {.name = "monday"})->title.english(),
            "monday");
}

TEST(WholeDeck, AWriteSurvivesABlackout) {
  const Document story = drafted(run_of(deck_scenario("scenarios/blackout")));
  EXPECT_NE(story.title().find("power"), std::string::npos) << story.title();
  EXPECT_EQ(text_under(story, "n1, n2 and n3 crash"), "Nothing can commit: 3 of 3 are down.");
  EXPECT_TRUE(text_under(story, "A committed write survives a blackout")
                  .starts_with("All nodes lose power, and the next leader n2 still has x=1."));
}

TEST(WholeDeck, TheWritesOfBusyClientsAreTold) {
  const Document story = drafted(run_of(deck_scenario("scenarios/five-busy-clients")));
  EXPECT_EQ(story.title().find("election"), std::string::npos);
  EXPECT_LT(step_titled(story, "The log puts all writes into one order"), story.steps());
}

TEST(WholeDeck, AHaltHasItsOwnReason) {
  EXPECT_TRUE(
      text_under(drafted(run_of(deck_scenario("scenarios/halt-after-a-lost-disk"))),
                 "Raft relies on the disks of its nodes")
          .starts_with("n3 halts: the leader has counted entries that this node does not hold."));
}

TEST(WholeDeck, AReasonStandsBesideWhatItExplains) {
  const std::string text = drafted(run_of(deck_scenario("scenarios/glued"))).text();
  for (const char* pair : {"## n1 and n2 crash", "## Check-quorum is switched on",
                           "answers it. Before that: Pre-vote is switched on."})
    EXPECT_NE(text.find(pair), std::string::npos) << pair;
}

}  // namespace
}  // namespace story
