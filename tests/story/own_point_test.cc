// The teacher's own point: the chain of an answer becomes the draft.
#include "app/teaching/story/points/own_point.h"

#include <ranges>

#include "app/support/files/whole_file.h"
#include "app/teaching/story_cards/story_offer.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace story {
namespace {

session::Session run_of_fault(const std::string& name) {
  return run_of(
      *files::read_file(in_source_tree("tests/faults/story/" + name + ".scenario"), 1 << 16));
}

std::unique_ptr<story_cards::StoryOffer> offer_for(const session::Session& run, Point point) {
  auto offer = *story_cards::StoryOffer::start(run.recording(),
                                               {.own = std::move(point), .only_chosen = true});
  offer->go_on();
  return offer;
}

std::vector<std::string> lines_of(const story_cards::StoryCard& card) {
  return card.commands | std::views::transform(&story_cards::OfferedCommand::line) |
         std::ranges::to<std::vector>();
}

// Counts the messages that are no heartbeats.
std::ptrdiff_t messages_on_slide(const story_cards::StoryCard& card, const std::string& title) {
  const std::vector<Scene>& scenes = card.deck->outline().scenes;
  const auto scene = std::ranges::find(scenes, title, &Scene::title);
  if (scene == scenes.end()) return 0;
  return std::ranges::count_if(
      card.deck->scene().content(static_cast<std::size_t>(scene - scenes.begin())).messages,
      [](const picture::Message& one) { return one.kind != picture::MessageKind::kDot; });
}

TEST(OwnPoint, ThreeSlowLinksDelayACommitAndTheSlipGoes) {
  session::Session run = run_of_fault("slow-links");
  const auto offer = offer_for(run, *own_point(run, *why::parse_question("commit n1")));
  const story_cards::StoryCard& card = offer->chosen_card();
  for (const char* needed :
       {"link n1->n5 delay=6", "link n1->n4 delay=6", "link n1->n3 delay=6", "put x 3"})
    EXPECT_TRUE(std::ranges::contains(lines_of(card), needed)) << needed;
  EXPECT_FALSE(card.draft.markdown.contains("pause"));
  EXPECT_FALSE(card.draft.markdown.contains("fail"));
  EXPECT_LE(card.slides, 14U);
  EXPECT_EQ(messages_on_slide(card, "n1 appends entry 2 (x=3)"), 4);
  EXPECT_EQ(card.deck->scene().content(card.press).troubled_links.size(), 3U);
}

TEST(OwnPoint, LeavingOutACommandThatItNeedsKeepsTheDraft) {
  session::Session run = run_of_fault("slow-links");
  const auto offer = offer_for(run, *own_point(run, *why::parse_question("commit n1")));
  const std::string before = offer->chosen_card().draft.markdown;
  ASSERT_TRUE(offer->put_back({offer->chosen_card().commands.back().number}, false));
  offer->go_on();
  EXPECT_TRUE(offer->was_refused());
  EXPECT_EQ(offer->chosen_card().draft.markdown, before);
}

TEST(OwnPoint, AMessageLeadsToTheDecisionThatSentIt) {
  session::Session run =
      run_of("campaign n1\ntick 9\nclock n4 1/2\ntick 2\ncrash n1\ncampaign n2\n");
  const auto offer = offer_for(run, *own_point(run, about_event(run, run.position().events)));
  const story_cards::StoryCard& card = offer->chosen_card();
  EXPECT_TRUE(card.draft.title.english().starts_with("How does it come about that n2 "))
      << card.draft.markdown;
  EXPECT_TRUE(std::ranges::contains(lines_of(card), "campaign n2"));
  EXPECT_FALSE(std::ranges::contains(lines_of(card), "clock n4 1/2"));
}

TEST(OwnPoint, ALeaderThatStepsDownStaysALeaderInTheShorterRun) {
  session::Session run = run_of(story::kLostWrite);
  const auto offer = offer_for(run, *own_point(run, *why::parse_question("term n1")));
  EXPECT_TRUE(offer->chosen_card().sentence.english().contains("steps down"))
      << offer->chosen_card().draft.markdown;
}

TEST(OwnPoint, AValueThatNothingHasSetMakesNoLesson) {
  session::Session run = run_of("tick 1");
  EXPECT_TRUE(own_point(run, *why::parse_question("commit n1"))
                  .error()
                  .message.starts_with("No decision of this run explains that"));
}

session::Recording recording_of_own_core() {
  const session::RunOutcome outcome = session::run_scenario_text(
      "until leader any\nput x 1\ntick 6\ncrash leader\nuntil leader any\nput x 2\ntick 8\n",
      "test", {.seed = {}, .core = "python3 " + in_source_tree("assets/cores/raft.py")});
  // A recording that is read again cannot start its program.
  return session::decode_recording(session::encode_recording(outcome.session->recording()), "test")
      ->recording;
}

TEST(OwnCoreStory, ALessonPlaysTheRecordedAnswersAndNothingElse) {
  const session::Recording recording = recording_of_own_core();
  const auto offer = *story_cards::StoryOffer::start(recording, {.only_chosen = true});
  offer->go_on();
  ASSERT_GT(offer->points(), 0U);
  EXPECT_FALSE(offer->put_back({0}, false));
  EXPECT_TRUE(offer->was_refused());
  offer->choose(story_cards::StoryOffer::kEverything);
  offer->go_on();
  Document story(offer->chosen_card().draft.markdown, "own.md");
  ASSERT_NE(story.played(), nullptr) << story.text();
  session::Session run = *lesson::play_own_run(story.played()->lesson);
  EXPECT_EQ(run.cluster().digest(), recording.main.end->digest);
  EXPECT_FALSE(run.step_event());
  ASSERT_TRUE(run.seek(session::AtTick{{3000}}));
  EXPECT_FALSE(run.act(sim::Crash{{1}}));
  ASSERT_TRUE(story.remove(story.steps() - 1));
  EXPECT_NE(story.played()->lesson.core, nullptr);
}

TEST(OwnCoreStory, ADamagedBlockOfAnswersIsNamed) {
  std::string text = *draft(recording_of_own_core(), {});
  text.erase(text.size() - 500, 101);
  const lesson::Parsed parsed = lesson::parse_lesson(text, "own.md");
  ASSERT_EQ(parsed.errors.size(), 1U);
  EXPECT_TRUE(parsed.errors.front().contains("`raft core` is damaged")) << parsed.errors.front();
}

TEST(PointCards, AClientStaysWhileItWaitsAndTheRuleStandsOverTheWait) {
  const session::Session run = run_of_fault("majority");
  const auto offer = *story_cards::StoryOffer::start(run.recording(), {.only_chosen = true});
  offer->go_on();
  offer->choose(2);
  offer->go_on();
  const story_cards::StoryCard& card = offer->chosen_card();
  ASSERT_EQ(card.point->kind, PointKind::kNoMajority);
  const std::vector<Scene>& scenes = card.deck->outline().scenes;
  const auto asks = std::ranges::find(scenes, "n1 asks for votes in term 2", &Scene::title);
  ASSERT_NE(asks, scenes.end()) << card.draft.markdown;
  for (auto press = static_cast<std::size_t>(asks - scenes.begin()); press < scenes.size(); ++press)
    EXPECT_EQ(card.deck->scene().content(press).clients.size(), 1U) << scenes[press].title;
  EXPECT_EQ(scenes[card.press].title, "Only a majority can commit or elect");
  EXPECT_FALSE(std::ranges::contains(card.deck->scene().content(card.press).nodes,
                                     picture::Role::kLeader, &picture::Node::role));
}

}  // namespace
}  // namespace story
