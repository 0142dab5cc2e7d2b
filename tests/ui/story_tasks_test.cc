// A teacher's own question and task, by clicks, and the task as a learner meets it.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/widgets/imgui_versions.h"
#include "app/simulation/own_core/base64.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/deflate.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

session::Session run_with_retried_write() {
  const auto text =
      files::read_file(in_source_tree("tests/story/scenarios/retried-write.scenario"), 9999);
  return *session::run_scenario_text(*text, "test", {}).session;
}

std::string data_of_page(const std::string& html) {
  const std::size_t begin = html.find('>', html.find("<script id=\"data\"")) + 1;
  const auto packed = own::from_base64(html.substr(begin, html.find('<', begin) - begin));
  return files::inflated(packed.value_or(""), 100'000'000).value_or("");
}

class StoryAsking : public ::testing::Test {
 protected:
  StoryAsking() {
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder);
    h.state().folder = folder;
    h.frame(2);
  }

  bool is_in_sight(const std::string& widget) {
    const auto place = h.app().gui().widgets.find(widget),
               foot = h.app().gui().widgets.find("story.try");
    return place && (!foot || place->max.y < foot->min.y);
  }
  bool begins_a_text(const std::string& words) {
    const std::vector<Fonts::Drawn> texts = h.drawn();
    return std::any_of(texts.begin(), texts.end(),
                       [&](const Fonts::Drawn& one) { return one.text.starts_with(words); });
  }
  // Scrolls the pane with the wheel until the widget is in sight.
  void scroll_to(const std::string& widget, const std::string& beside) {
    ASSERT_TRUE(h.hover(beside)) << beside;
    for (int i = 0; i < 40 && !is_in_sight(widget); ++i) {
      imgui::add_wheel({0, -1});
      h.frame(3);
    }
  }
  void press(const std::vector<std::string>& widgets) {
    for (const std::string& widget : widgets) {
      h.frame(3);
      ASSERT_TRUE(h.click(widget)) << widget;
      if (widget == "mode:Story") h.draft_everything();
    }
    h.frame(3);
  }
  void fill(const std::string& field, const std::string& text) {
    press({field});
    h.replace(text);
  }
  // Chooses a step after the second one that offers several questions, and rewords the first.
  std::size_t reword_an_offer(std::size_t least_offers = 2) {
    press({"mode:Story"});
    for (std::size_t step = 2; step < story().document()->steps(); ++step) {
      story().choose(step);
      if (story().proposals().size() >= least_offers) break;
    }
    fill("story.question", "Zebra?");
    fill("story.option:1", "Yak");
    const std::size_t step = story().step();
    press({"story.span:1"});
    EXPECT_EQ(story().step(), 0U);
    return step;
  }
  std::string offer_at(std::size_t step) {
    story().choose(step);
    h.frame(3);
    return story().opened ? story().reworded().question + story().reworded().options[0].text : "";
  }
  bool would_save(const std::string& words) {
    return story().file().text().find(words) != std::string::npos;
  }
  void open_lesson_six() {
    ASSERT_TRUE(h.app().part<Guide>().open(in_source_tree("lessons/06-leader-in-the-minority.md")));
    h.frame(3);
    h.key('4', true);
  }
  void share(const std::string& family) {
    press({"share:" + family, "dialog.yes"});
    while (h.state().own<ExportState>().running) {
      h.frame();
      std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    ASSERT_EQ(h.state().dialog.error, "") << family;
  }
  std::string written(const std::string& extension) const {
    for (const auto& file : std::filesystem::directory_iterator(folder)) {
      if (file.path().extension() == extension) return file.path().string();
    }
    return "";
  }
  // Makes `put x 5` a task, and tries the story up to it.
  void meet_the_task() {
    press({"mode:Story"});
    std::size_t number = 0;
    for (std::size_t step = 0; number == 0 && step < story().document()->steps(); ++step) {
      story().choose(step);
      for (std::size_t i = 0; i < story().tasks().size(); ++i) {
        if (story().tasks()[i].command == "put x 5") number = i + 1;
      }
    }
    const std::string task = "story.task:" + std::to_string(number);
    h.frame(3);
    scroll_to(task, "story.own_question");
    press({task, "story.try"});
    h.app().part<Guide>().pass_until(
        [](const lesson::Walkthrough& way) { return way.waits() == lesson::Waits::kGoal; });
    h.app().part<Guide>().set_moves(true);
    h.frame(3);
    ASSERT_EQ(walk().waits(), lesson::Waits::kGoal);
  }
  Storytelling& story() { return h.app().part<Storytelling>(); }
  const lesson::Walkthrough& walk() { return h.app().part<Guide>().lesson()->walk(); }

  const std::string folder = testing::TempDir() + "asking-" +
                             testing::UnitTest::GetInstance()->current_test_info()->name();
  Harness h{run_with_retried_write(), 1280, 720};
};

TEST_F(StoryAsking, SpaceAloneDoesNotReachATaskAndTheClockRunsAfterItsCommand) {
  meet_the_task();
  const sim::Position start = h.session().position();
  h.key(key::kSpace);
  h.session().tick(sim::ticks(80));
  h.frame(10);
  ASSERT_TRUE(h.state().playing);
  EXPECT_TRUE(!walk().goal_reached() && h.draws("not yet"));
  h.key(key::kSpace);
  h.key('/');
  h.frame(2);
  h.replace("put x 5");
  h.key(key::kEnter);
  h.frame(3);
  ASSERT_TRUE(h.frames_until(900, [&] { return h.draws("reached"); }));
  EXPECT_TRUE(begins_a_text("The lesson goes on with its own run"));
  EXPECT_EQ(h.view().requests.back().outcome, sim::Outcome::kOk);
  const sim::Position end = story().document()->played()->span_of(walk().step()).to;
  ASSERT_TRUE(session::is_before(start, end));
  const std::size_t step = walk().step();
  h.app().part<Guide>().pass_until(
      [step](const lesson::Walkthrough& way) { return way.step() > step; });
  h.app().part<Guide>().back();
  EXPECT_TRUE(h.frames_until(900, [&] { return h.session().position() == end; }));
}

TEST_F(StoryAsking, QuestionsComeBeforeTasksAndAreInSightInASmallWindow) {
  press({"mode:Story"});
  std::size_t both = 0;
  for (std::size_t step = 0; step < story().document()->steps(); ++step) {
    story().choose(step);
    h.frame(3);
    EXPECT_TRUE(is_in_sight("story.own_question")) << step;
    if (story().proposals().empty()) continue;
    EXPECT_TRUE(is_in_sight("story.question") && is_in_sight("story.add_question")) << step;
    const auto task = h.app().gui().widgets.find("story.task:1");
    if (story().tasks().empty()) continue;
    EXPECT_TRUE(!task || task->min.y > h.app().gui().widgets.find("story.add_question")->max.y);
    ++both;
  }
  EXPECT_GE(both, 3U);
}

TEST_F(StoryAsking, AnUnfinishedQuestionWaitsAtItsStep) {
  open_lesson_six();
  press({"story.own_question"});
  fill("story.question", "Mine?");
  EXPECT_FALSE(h.enabled("story.add_question"));
  story().choose(1);
  h.frame(3);
  EXPECT_FALSE(h.has("story.drop_form"));
  story().open_question(0, 0);
  EXPECT_EQ(story().form()->question.words.question, "Mine?");
  press({"story.drop_form"});
  EXPECT_EQ(story().form(), nullptr);
}

TEST_F(StoryAsking, UndoBringsBackTheWordsOfACancelledOffer) {
  const std::size_t step = reword_an_offer();
  ASSERT_EQ(offer_at(step), "Zebra?Yak");
  press({"story.drop_words"});
  EXPECT_FALSE(would_save("Zebra?"));
  story().undo();
  EXPECT_EQ(offer_at(step), "Zebra?Yak");
}

TEST_F(StoryAsking, ARewordedOfferWaitsAtItsStepUntilItIsAddedOrCancelled) {
  const std::size_t step = reword_an_offer();
  EXPECT_TRUE(would_save("Q: Zebra?") && story().file().is_unsaved());
  ASSERT_EQ(offer_at(step), "Zebra?Yak");
  scroll_to("story.proposal:2", "story.own_question");
  press({"story.proposal:2"});
  fill("story.question", "Gnu?");
  EXPECT_TRUE(would_save("Zebra?") && would_save("Gnu?"));
  press({"story.drop_words"});
  EXPECT_FALSE(would_save("Gnu?"));
  ASSERT_EQ(offer_at(step), "Zebra?Yak");
  story().reworded().options[1].text.clear();
  press({"story.add_question"});
  ASSERT_EQ(offer_at(step), "Zebra?Yak") << "a refused question keeps its words";
  fill("story.option:2", "Emu");
  press({"story.add_question"});
  EXPECT_TRUE(would_save("Q: Zebra?"));
  EXPECT_EQ(story().file().text(), story().document()->text());
}

TEST_F(StoryAsking, ARewordedOfferFollowsItsStepAndComesBackWithUndo) {
  const std::size_t step = reword_an_offer(1);
  ASSERT_TRUE(story().edit([](story::Document& edited) { return edited.join_with_next(0); }));
  EXPECT_EQ(offer_at(step - 1), "Zebra?Yak");
  story().undo();
  ASSERT_TRUE(story().edit([&](story::Document& edited) { return edited.join_with_next(step); }));
  EXPECT_FALSE(would_save("Zebra?"));
  story().undo();
  EXPECT_EQ(offer_at(step), "Zebra?Yak");
  story().draft_again();
  h.draft_everything();
  press({"dialog.discard"});
  EXPECT_FALSE(would_save("Zebra?"));
  story().undo();
  EXPECT_EQ(offer_at(step), "Zebra?Yak");
}

TEST_F(StoryAsking, EscLeavesEachFieldAndKeepsItsWords) {
  press({"mode:Story"});
  for (const std::string field : {"title", "goal", "step_title", "text", "question", "option:1"}) {
    const std::string words = "Zebra " + field.substr(0, 4);
    fill("story." + field, words);
    h.key(key::kEscape);
    h.frame(3);
    EXPECT_FALSE(ImGui::GetIO().WantTextInput) << field;
    EXPECT_TRUE(would_save(words)) << field;
  }
}

TEST_F(StoryAsking, ASentenceInLessonOnesFirstFieldReachesSlidesAndPage) {
  ASSERT_TRUE(h.app().part<Guide>().open(in_source_tree("lessons/01-first-election.md")));
  h.frame(3);
  h.key('4', true);
  fill("story.text", "Zebras agree.");
  press({"button.file.export"});
  share("Web page");
  press({"export.more"});
  share("Slides");
  const std::string page = data_of_page(*files::read_file(written(".html"), 50'000'000));
  EXPECT_NE(page.find("Zebras agree."), std::string::npos);
  if (std::system("command -v pdftotext >/dev/null") != 0)
    GTEST_SKIP() << "no pdftotext, so the slides are not checked";
  ASSERT_EQ(std::system(("pdftotext '" + written(".pdf") + "'").c_str()), 0);
  EXPECT_NE(files::read_file(written(".txt"), 1'000'000)->find("Zebras agree."), std::string::npos);
}

TEST_F(StoryAsking, LessonSixGetsASentenceAQuestionAndATaskThatReachSlidesAndPage) {
  open_lesson_six();
  press({"story.span:2"});
  fill("story.text", "Count the crowns.");
  scroll_to("story.task:2", "story.own_question");
  press({"story.task:2"});
  h.key(key::kPageDown);
  press({"story.own_question"});
  fill("story.question", "Who stores y?");
  press(
      {"story.condition:1", "story.holds:leader n2", "story.condition:2", "story.holds:leader n4"});
  EXPECT_TRUE(begins_a_text("The run makes no option right.") && !h.enabled("story.add_question"));
  press({"story.condition:2", "story.holds:none of the others"});
  EXPECT_TRUE(h.draws("The run makes option 2 right."));
  fill("story.reason:1", "It has no majority.");
  press({"story.add_question"});
  ASSERT_FALSE(story().document()->has_errors()) << story().document()->text();
  press({"button.file.export"});
  share("Web page");
  press({"export.more"});
  share("Slides");
  const std::string page = data_of_page(*files::read_file(written(".html"), 50'000'000));
  const std::vector<std::string> added = {"Count the crowns.", "Who stores y?", "n2 is a leader",
                                          "Write x=3 directly at n3"};
  for (const std::string& words : added) EXPECT_NE(page.find(words), std::string::npos) << words;
  if (std::system("command -v pdftotext >/dev/null") != 0)
    GTEST_SKIP() << "no pdftotext, so the slides are not checked";
  ASSERT_EQ(std::system(("pdftotext '" + written(".pdf") + "'").c_str()), 0);
  const std::string slides = *files::read_file(written(".txt"), 1'000'000);
  for (const std::string& words : added) EXPECT_NE(slides.find(words), std::string::npos) << words;
}

}  // namespace
}  // namespace ui
