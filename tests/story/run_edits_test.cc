// What a class sees after Trim, Join and Record again.
#include <gmock/gmock.h>

#include "app/presenting/for_class/deck.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/outline/trimmed_steps.h"
#include "app/teaching/story/document/close_up_steps.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace story {
namespace {

using testing::HasSubstr;
using testing::Not;

// The steps are A to F. A, C and D end with a question about the next step.
Document lettered_story() {
  const auto step = [](const std::string& title, const std::string& commands) {
    return "\n## " + title + "\n\n```raft\n" + commands + "```\n\nText.\n";
  };
  const auto ask = [](const std::string& question, const std::string& node) {
    return "\n```predict\nQ: " + question + "\n- [ ] Up | holds: up " + node +
           "\n- [x] Down | holds: not up " + node + "\n```\n";
  };
  return {"---\ntitle: T\ngoal: G\nminutes: 1\n---\n" + step("A", "campaign n1\ntick 4\n") +
              ask("b", "n2") + step("B", "tick 2\ncrash n2\ntick 4\n") +
              step("C", "restart n2\ntick 4\n") + ask("d", "n3") + step("D", "crash n3\ntick 4\n") +
              ask("e", "n4") + step("E", "crash n4\ntick 4\n") + "\n## F\n\nThe end.\n",
          "f.md"};
}

std::string headlines_in(const Outline& outline) {
  std::string all;
  for (const Scene& scene : outline.scenes) all += scene.title;
  return all;
}

session::Session run_from(const Document& story, const sim::Position& at) {
  return *session::Session::replay(story.played()->session.recording(), session::AtPosition{at});
}

TEST(Trims, StepsLeaveTheSlidesWithTheQuestionsThatTheyDecide) {
  Document story = lettered_story();
  const std::string all = "AbbBCddDeeEF";
  ASSERT_EQ(headlines_in(outline_of(*story.played())), all);
  const Span three{story.played()->span_of(1).from, story.played()->span_of(3).to};
  ASSERT_TRUE(story.trim(three));
  EXPECT_THAT(trimmed_steps(*story.played()),
              testing::ElementsAre(false, true, true, true, false, false));
  EXPECT_EQ(headlines_in(outline_of(*story.played())), "AeeEF");
  EXPECT_EQ(headlines_in(outline_for_class(*story.played())), "AeeEF");
  EXPECT_EQ(headlines_in(outline_for_editing(*story.played())), all);
  ASSERT_TRUE(story.untrim(three));
  EXPECT_EQ(headlines_in(outline_of(*story.played())), all);
}

TEST(Trims, AStepStaysWhileItsEventOrItsEndIsSeen) {
  const auto shown_without = [](std::uint64_t from, std::uint64_t to) {
    Document story = lettered_story();
    const auto at = [&story](std::uint64_t tick) {
      EXPECT_TRUE(story.played()->session.seek(session::AtTick{{1000 * tick}}));
      return story.played()->session.position();
    };
    EXPECT_TRUE(story.trim({at(from), at(to)}));
    return headlines_in(outline_of(*story.played()));
  };
  // B lasts from tick 4 to 10, and has its crash at 6.
  EXPECT_EQ(shown_without(5, 11), "ACddDeeEF");
  EXPECT_EQ(shown_without(7, 11), "AbbBCddDeeEF");
  EXPECT_EQ(shown_without(5, 9), "AbbBCddDeeEF");
}

TEST(Trims, RemovingAStepKeepsTheNextAndOneSlideAlwaysStays) {
  Document story = lettered_story();
  ASSERT_TRUE(story.remove(4));
  EXPECT_THAT(headlines_in(outline_of(*story.played())), testing::EndsWith("F"));
  ASSERT_TRUE(story.trim(story.played()->span_of(4)));
  EXPECT_EQ(headlines_in(outline_of(*story.played())), "AbbBCddD");
  ASSERT_TRUE(story.trim({{}, story.played()->span_of(4).to}));
  EXPECT_EQ(headlines_in(outline_of(*story.played())), "eeF");
}

TEST(Trims, ADraftOfALongRunShowsAllItsSteps) {
  std::string scenario = "nodes 3\ncampaign n1\ntick 4\n";
  for (int i = 0; i < 24; ++i) scenario += "crash n2\ntick 9\nrestart n2\ntick 9\n";
  const Document story = drafted(run_of(scenario + "say \"Late\"\ncrash n3\ntick 2\n"));
  ASSERT_FALSE(story.played()->trimmed.empty());
  EXPECT_THAT(trimmed_steps(*story.played()), testing::Each(false));
}

TEST(Trims, AStoredDraftAndAPlaylistsFirstStepKeepTheirSlides) {
  const Document stored(*files::read_file(in_source_tree("tests/stored/long-draft.md"), 99'999),
                        "f.md");
  EXPECT_THAT(trimmed_steps(*stored.played()), testing::Each(false));
  Document story = lettered_story();
  ASSERT_TRUE(story.trim({story.played()->span_of(1).from, story.played()->span_of(3).to}));
  EXPECT_EQ(headlines_in(outline_for_class(*story.played(), 1)), "BeeEF");
}

TEST(Joining, DropsACloseUpUnlessItHasTheTeachersNotes) {
  Document story = drafted(run_of(story::kLostWrite));
  std::size_t step = 0;
  while (step < story.steps() && !close_look_of(*story.played(), step)) ++step;
  ASSERT_LT(step, story.steps());
  const std::size_t end = story.source().steps()[step].end;
  Document noted(story.source().with({{end, end, {"```raft notes", "Zebra", "```", ""}}}), "f.md");
  const std::string words = story.text_of(step);
  ASSERT_TRUE(story.join_with_next(step - 1) && noted.join_with_next(step - 1));
  EXPECT_THAT(story.text_of(step - 1), Not(HasSubstr(words)));
  EXPECT_THAT(noted.text(), HasSubstr("Zebra"));
}

TEST(Joining, RepeatsNoEditedSentenceAndKeepsTheSecondReason) {
  Document story = drafted(run_of("campaign n1\ntick 9\nput x 1\ntick 9\ncrash n2\ntick 9\n"));
  const std::string first = story.text_of(0), second = story.text_of(1);
  ASSERT_TRUE(story.set_text_of(0, first + " Mine.") && story.join_with_next(0));
  EXPECT_EQ(story.text_of(0).rfind(first), 0U) << story.text_of(0);
  EXPECT_THAT(story.text_of(0), testing::EndsWith(second));
}

TEST(Joining, ShowsTheLaterDecisionAndTellsTheEarlierCommand) {
  Document story = drafted(run_of("campaign n1\ntick 9\npartition {n1}\ntick 2\n"));
  ASSERT_EQ(story.title_of(0), "n1 leads term 1");
  ASSERT_TRUE(story.join_with_next(0));
  EXPECT_EQ(story.title_of(0), "The network cuts off n1 from the others");
  EXPECT_THAT(story.text_of(0), testing::EndsWith("Before that: n1 is told to start an election."));
}

TEST(Answers, AnEditThatTakesOneAwayWaitsAndNamesTheQuestion) {
  Document story = lettered_story();
  ASSERT_TRUE(story.set_title("Mine") && story.undo());
  const std::string first = story.text();
  const Span second = story.played()->span_of(1);
  ASSERT_TRUE(story.played()->session.seek(session::AtEvent{second.from.events + 1}));
  const sim::Position early = story.played()->session.position();
  const std::vector<std::function<Status(Document&)>> edits = {
      [](Document& one) { return one.remove(1); }, [&](Document& one) { return one.trim(second); },
      [&](Document& one) { return one.move_end(1, early); },
      [&](Document& one) { return one.split(early); }};
  for (const auto& edit : edits) {
    EXPECT_EQ(*story.edit_keeping_answers(edit), "b");
    EXPECT_EQ(story.text(), first);
    EXPECT_TRUE(story.can_redo() && !story.can_undo());
  }
  EXPECT_EQ(*story.edit_keeping_answers([](Document& one) { return one.join_with_next(1); }), "");
  EXPECT_EQ(story.steps(), 5U);
}

TEST(CloseUps, EveryNodeAndMessageOfEveryStepGetsOneThatCanBeRemoved) {
  const session::Session run = run_of(story::kLostWrite);
  Document story = drafted(run, 99);
  const std::string first = story.text();
  const std::size_t steps = story.steps(), answers = story.answered().size();
  ASSERT_GE(answers, 2U);
  for (std::size_t step = 0; step < steps; ++step) {
    const sim::Position end = story.played()->span_of(step).to;
    std::vector<CloseLook> looks = {{.node = {1 + step % 5}}};
    for (const std::uint64_t back : {0U, 7U}) {
      session::Session& session = story.played()->session;
      ASSERT_TRUE(session.seek(session::AtEvent{end.events - back}));
      for (const sim::MessageView& message : session.view().messages) {
        if (message.from.client + message.to.client == 0 && looks.size() < 2 + back / 7)
          looks.push_back({.message = message.id});
      }
    }
    for (const CloseLook& look : looks) {
      SCOPED_TRACE(story.title_of(step) + ", m" + std::to_string(look.message));
      ASSERT_TRUE(story.add_close_up(step, end, look));
      ASSERT_EQ(faults_of(story, run), "");
      const std::optional<CloseLook> added = close_look_of(*story.played(), step + 1);
      ASSERT_TRUE(added && added->message == look.message && added->node == look.node);
      EXPECT_EQ(story.answered().size(), answers);
      const auto deck = presenting::Deck::of(std::make_shared<Outline>(outline_of(*story.played())),
                                             story.played()->session);
      const std::vector<Scene>& scenes = deck->outline().scenes;
      const auto own = std::find_if(scenes.begin(), scenes.end(),
                                    [step](const Scene& one) { return one.step == step + 1; });
      EXPECT_TRUE(deck->scene().content(static_cast<std::size_t>(own - scenes.begin())).exhibit);
      EXPECT_TRUE(look.message != 0 || !own->text.empty());
      EXPECT_NE((own - 1)->kind, SceneKind::kQuestion);
      if (story.steps() == steps) continue;  // the draft has this close-up
      ASSERT_TRUE(story.remove(step + 1));
      EXPECT_EQ(story.answered().size(), answers);
      ASSERT_TRUE(story.undo() && story.undo());
      ASSERT_EQ(story.text(), first);
    }
  }
}

TEST(CloseUps, ANodeInsideAStepIsShownAtThatMomentInOneEdit) {
  Document story = lettered_story();
  const std::string first = story.text();
  ASSERT_TRUE(story.played()->session.seek(session::AtEvent{3}));
  const sim::Position at = story.played()->session.position();
  EXPECT_FALSE(story.add_close_up(0, at, {.node = {9}}));
  EXPECT_EQ(story.text(), first);
  ASSERT_TRUE(story.add_close_up(0, at, {.node = {2}}));
  EXPECT_EQ(story.title_of(1), "Inside n2");
  EXPECT_EQ(story.played()->span_of(1), (Span{at, at}));
  ASSERT_TRUE(story.undo());
  EXPECT_EQ(story.text(), first);
}

TEST(RecordingAgain, DropsOnlyTheQuestionAboutTheReplacedRun) {
  Document story = lettered_story();
  session::Session again = run_from(story, story.played()->span_of(3).from);
  ASSERT_TRUE(again.act(sim::Crash{{5}}));
  again.tick(sim::ticks(2));
  ASSERT_TRUE(story.record_again(3, again.recording()));
  EXPECT_EQ(faults_of(story, again), "");
  EXPECT_THAT(story.text(), testing::AllOf(HasSubstr("Q: b"), Not(HasSubstr("Q: d"))));
}

TEST(RecordingAgain, ADraftedTitleFollowsTheRunAndTheTeachersStays) {
  for (const bool own : {false, true}) {
    Document story = drafted(run_of(story::kLostWrite));
    ASSERT_TRUE(!own || story.set_title("Mine"));
    const lesson::FrontMatter old = story.source().front();
    session::Session again = run_from(story, story.played()->span_of(0).to);
    ASSERT_TRUE(again.act(sim::Transfer{{2}}));
    again.tick(sim::ticks(9));
    ASSERT_TRUE(story.record_again(1, again.recording()));
    EXPECT_EQ(story.title() == old.title, own) << story.title();
    EXPECT_NE(story.source().front().goal, old.goal);
  }
}

TEST(RecordingAgain, AddsANewPartAfterAnEditedStoryButNoOtherRun) {
  Document story = lettered_story();
  const std::string old = story.text();
  EXPECT_FALSE(story.record_again(story.steps(), run_of(story::kLostWrite).recording()));
  session::Session longer = run_from(story, story.played()->parts.back().back());
  ASSERT_TRUE(longer.act(sim::Restart{{4}}));
  longer.tick(sim::ticks(3));
  ASSERT_TRUE(story.record_again(story.steps(), longer.recording()));
  EXPECT_THAT(story.text(), testing::StartsWith(old + "\n## "));
  EXPECT_EQ(faults_of(story, longer), "");
}

}  // namespace
}  // namespace story
