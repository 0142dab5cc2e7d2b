// The edits that any slide program has, and drafting again.
#include "app/pictures/class_picture/exhibit.h"
#include "app/presenting/for_class/deck.h"
#include "app/teaching/story/points/finding.h"
#include "tests/story/runs.h"

namespace story {
namespace {

presenting::Deck slides_of(Document& story) {
  return *presenting::Deck::of(std::make_shared<Outline>(outline_of(*story.played())),
                               story.played()->session);
}

std::size_t press_titled(const presenting::Deck& deck, const std::string& title) {
  const std::vector<Scene>& scenes = deck.outline().scenes;
  return static_cast<std::size_t>(std::ranges::find(scenes, title, &Scene::title) - scenes.begin());
}

TEST(SlideEdits, ASlideOfTextFitsAnywhereAndNeverPartsAQuestionFromItsAnswer) {
  const session::Session run = run_of(story::kLostWrite);
  Document story = drafted(run, 1);
  const std::string first = story.text();
  for (std::size_t place = 0, steps = story.steps(); place <= steps; ++place) {
    ASSERT_TRUE(story.add_text_slide(place) && story.set_text_of(place, "One.\nTwo."));
    ASSERT_EQ(faults_of(story, run), "");
    const presenting::Deck deck = slides_of(story);
    const std::size_t press = press_titled(deck, "New slide");
    ASSERT_LT(press, deck.size()) << place;
    EXPECT_EQ(
        std::get<picture::OwnSlide>(deck.scene().content(press).exhibit->shown).passages.size(),
        2U);
    EXPECT_TRUE(deck.words(press).text.empty());
    const auto question =
        std::ranges::find(deck.outline().scenes, SceneKind::kQuestion, &Scene::kind);
    EXPECT_EQ(question[1].kind, SceneKind::kAnswer);
    EXPECT_FALSE(deck.scene()
                     .content(static_cast<std::size_t>(question - deck.outline().scenes.begin()))
                     .exhibit);
    ASSERT_TRUE(story.remove(place));
    EXPECT_EQ(story.answered().size(), 1U);
    ASSERT_TRUE(story.undo() && story.undo() && story.undo());
    ASSERT_EQ(story.text(), first);
  }
}

TEST(SlideEdits, EachStepChoosesRingOrLogs) {
  Document story = drafted(run_of(story::kLostWrite));
  ASSERT_TRUE(story.set_ring(1, true));
  EXPECT_EQ(slides_of(story).scene().needs(0).form, picture::Form::kRows);
  EXPECT_EQ(slides_of(story).scene().needs(1).form, picture::Form::kRing);
  ASSERT_TRUE(story.set_ring(1, false));
  EXPECT_EQ(slides_of(story).scene().needs(1).form, picture::Form::kRows);
}

TEST(SlideEdits, ACloseUpIsSwitchedOffAndOn) {
  Document story = drafted(run_of(story::kLostWrite));
  const std::size_t step = step_titled(story, "n1 removes its entries from 3 on"),
                    steps = story.steps();
  ASSERT_TRUE(story.has_close_up(step) && story.set_close_up(step, false));
  EXPECT_EQ(story.steps(), steps - 1);
  ASSERT_TRUE(!story.has_close_up(step) && story.set_close_up(step, true));
  EXPECT_EQ(story.title_of(step + 1), "Inside an append from n3 to n1");
  ASSERT_TRUE(story.add_text_slide(step + 1));
  EXPECT_TRUE(story.has_close_up(step));
}

TEST(DraftingAgain, KeepsTheTeachersWordsWhereTheirStepRemains) {
  const session::Session run = run_of(story::kLostWrite);
  Document old = drafted(run);
  const std::size_t heals = step_titled(old, "The network heals");
  Proposal question = old.proposals_after(heals)->at(0);
  question.question = "And now?";
  ASSERT_TRUE(old.set_title("Monday") && old.set_title_of(heals, "Together again") &&
              old.set_text_of(heals, kNastyText) && old.ask(heals, question));
  ASSERT_TRUE(old.set_text_of(step_titled(old, "Inside a vote request from n3 to n4"),
                              "No such step will remain."));
  ASSERT_TRUE(old.add_text_slide(0) && old.set_title_of(0, "Today") &&
              old.set_text_of(0, "Three ideas."));

  const FoundPoints found = *find_points(run.recording(), run.position());
  Document fresh(
      *draft(run.recording(),
             {.points = {*std::ranges::find(found.all, PointKind::kLostWrite, &Point::kind)}}),
      "f.md");
  const std::string drafted_text = fresh.text();
  EXPECT_EQ(*fresh.keep_words_of(old), 1U) << fresh.text();
  EXPECT_TRUE(fresh.problems().empty());
  EXPECT_EQ(fresh.title(), "Monday");
  EXPECT_EQ(fresh.title_of(0) + fresh.text_of(0), "TodayThree ideas.");
  EXPECT_EQ(text_under(fresh, "Together again"), kNastyText);
  EXPECT_EQ(fresh.question(step_titled(fresh, "Together again"), 0).question, "And now?");
  ASSERT_TRUE(fresh.undo());
  EXPECT_EQ(fresh.text(), drafted_text);
}

TEST(DraftingAgain, KeepsAListBelowADraftedParagraph) {
  const session::Session run = run_of(story::kLostWrite);
  Document old = drafted(run), fresh = drafted(run);
  std::string text = old.text();
  ASSERT_TRUE(old.set_text(text.insert(text.find("```raft notes"), "- my item\n\n")));
  EXPECT_EQ(*fresh.keep_words_of(old), 0U);
  EXPECT_TRUE(fresh.text().contains("- my item"));
}

TEST(DraftingAgain, AQuestionNeverRemovesTheTeachersSentence) {
  Document story =
      drafted(run_of("campaign n1\ntick 8\npartition {n1 n2}\ntick 3\nget x via n1\ntick 4\n"));
  const std::string text = story.text_of(1) + " Look at n2.";
  ASSERT_TRUE(story.set_text_of(1, text) && story.ask(1, story.proposals_after(1)->at(0)));
  EXPECT_TRUE(story.text_of(1).ends_with("Look at n2."));
}

TEST(PartOfAStory, KeepsItsStepsAndTrimsTheTimeBeforeThem) {
  Document story = drafted(run_of(story::kLostWrite));
  const Outline part = *with_steps(outline_of(*story.played()), 3, 4);
  ASSERT_EQ(part.scenes.size(), 2U);
  EXPECT_EQ(part.scenes.front().title, story.title_of(2));
  EXPECT_EQ(part.trimmed.front(), (Span{{}, story.played()->span_of(1).to}));
  EXPECT_FALSE(with_steps(outline_of(*story.played()), 99, 100));
}

}  // namespace
}  // namespace story
