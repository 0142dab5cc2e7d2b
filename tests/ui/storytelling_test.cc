// The mode Story, Share, and marks on the tape.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <thread>

#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/features/story/story_panes.h"
#include "app/front_ends/window/features/story/story_start.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/library.h"
#include "tests/seeds.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"
#include "tests/ui/student.h"

namespace ui {
namespace {

class StoryMode : public ::testing::Test {
 protected:
  StoryMode() {
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder);
    h.state().folder = folder;
    h.frame(2);
  }

  void press(const std::vector<std::string>& widgets) {
    for (const std::string& widget : widgets) {
      h.frame(3);
      ASSERT_TRUE(h.click(widget)) << widget;
      if (widget == "mode:Story") h.draft_everything();
      ++clicks;
    }
    h.frame(3);
  }
  void enter(const std::vector<std::string>& lines) {
    for (const std::string& line : lines) {
      h.key('/');
      h.frame(2);
      h.replace(line);
      h.key(key::kEnter);
      h.key(key::kEscape);
      h.frame(2);
      ASSERT_EQ(h.state().console.error, "") << line;
    }
  }
  void play_lost_write() {
    enter({"campaign n1", "tick 8", "partition {n1 n2} {n3 n4 n5}", "tick 3", "put x 2 via n1",
           "tick 4", "campaign n3", "tick 9", "heal", "tick 6"});
  }
  void share(const std::string& family) {
    press({"share:" + family, "dialog.yes"});
    while (h.state().own<ExportState>().running) {
      h.frame();
      std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    ASSERT_EQ(h.state().dialog.error, "") << family;
    press({"export.more"});
  }
  ImVec2 centre(const std::string& name) {
    const auto place = h.app().gui().widgets.find(name).value_or(WidgetRegistry::Place{});
    return {(place.min.x + place.max.x) / 2, (place.min.y + place.max.y) / 2};
  }
  story::Document& document() { return *h.app().part<Storytelling>().document(); }
  std::string bytes_of(const std::string& name) const {
    const auto bytes = files::read_file(folder + "/" + name, 50'000'000);
    return bytes ? *bytes : "";
  }

  const std::string folder =
      testing::TempDir() + "story-" + testing::UnitTest::GetInstance()->current_test_info()->name();
  Harness h{started(), 1440, 900};
  std::size_t clicks = 0;
};

TEST_F(StoryMode, ClicksMakeALessonOfALostWriteAndShareIt) {
  play_lost_write();
  const auto digest = h.session().cluster().digest();
  press({"mode:Story"});
  ASSERT_EQ(document().steps(), 13U) << document().text();
  press({"story.step:3", "story.add_question", "story.step:4", "story.step_title"});
  h.replace("两个 | leaders");
  press({"story.span:8", "story.add_question", "story.span:2", "story.task:1"});
  EXPECT_EQ(document().title_of(3), "两个 | leaders");
  EXPECT_TRUE(h.draws("Every answer agrees with the run."));
  press({"button.file.export"});
  const bool films = std::system("command -v ffmpeg >/dev/null") == 0;
  for (const char* family : {"Lesson", "Web page", "Slides", "Picture"}) share(family);
  EXPECT_TRUE(bytes_of("raft-a-leader-that-is-cut-off.pdf").starts_with("%PDF"));
  EXPECT_TRUE(bytes_of("raft-a-leader-that-is-cut-off.png").starts_with("\x89PNG"));
  EXPECT_NE(bytes_of("raft-a-leader-that-is-cut-off.html")
                .find("<title>Raft: a leader that is cut off</title>"),
            std::string::npos);
  const lesson::Loaded saved = lesson::load_lesson(folder + "/raft-a-leader-that-is-cut-off.md");
  ASSERT_TRUE(saved.parsed.lesson);
  EXPECT_EQ(lesson::check_run(*saved.parsed.lesson).errors, std::vector<std::string>{});
  EXPECT_EQ(lesson::parts_of<lesson::Predict>(saved.parsed.lesson->steps).size(), 2U);
  EXPECT_EQ(lesson::parts_of<lesson::Goal>(saved.parsed.lesson->steps).size(), 1U);
  EXPECT_EQ(h.session().cluster().digest(), digest);
  EXPECT_EQ(clicks, 22U);
  if (!is_thorough()) return;  // encoding the film takes longer than a hundred other tests
  if (!films) GTEST_SKIP() << "no ffmpeg, so the film is not checked";
  share("Film");
  EXPECT_NE(bytes_of("raft-a-leader-that-is-cut-off.vtt").find("两个 | leaders"),
            std::string::npos);
  EXPECT_NE(bytes_of("raft-a-leader-that-is-cut-off.mp4").find("两个 | leaders"), std::string::npos)
      << "a chapter";
  EXPECT_EQ(clicks, 25U);
}

TEST_F(StoryMode, TheMouseSplitsMovesAndTrimsAndUndoTakesItBack) {
  play_lost_write();
  press({"mode:Story"});
  const std::string first = document().text();
  const sim::Position end = document().played()->span_of(3).to;
  h.drag(centre("story.end:4"), centre("story.span:4"));
  h.frame(3);
  EXPECT_TRUE(story::is_before(document().played()->span_of(3).to, end)) << h.state().notice;
  h.click_at({centre("story.span:1").x, centre("tape").y});
  h.frame(2);
  h.key('M');
  EXPECT_EQ(document().steps(), 14U) << h.state().notice;
  h.frame(3);
  ASSERT_TRUE(h.right_click("node:n3"));
  press({"story.trim", "story.span:2", "story.trim"});
  EXPECT_TRUE(document().focus_of(0).ends_with(", node n3, show nodes"));
  EXPECT_EQ(document().played()->trimmed.at(0).from, document().played()->span_of(0).to);
  EXPECT_TRUE(h.draws("step 2 · trimmed, without a slide"));
  for (int i = 0; i < 4; ++i) h.key('Z', true);
  EXPECT_EQ(document().text(), first);
}

TEST_F(StoryMode, AHandleMovesTheEndOfATrimInOneEdit) {
  enter({"campaign n1", "tick 30", "crash n2", "tick 3"});
  press({"mode:Story"});
  const std::string first = document().text();
  const story::Span old = document().played()->trimmed.at(0);
  const ImVec2 end = centre("story.trim_end:1");
  h.drag(end, {end.x - 200, end.y});
  h.frame(3);
  const story::Span moved = document().played()->trimmed.at(0);
  EXPECT_EQ(moved.from, old.from);
  EXPECT_TRUE(old.surrounds(moved.to)) << h.state().notice;
  h.key('Z', true);
  EXPECT_EQ(document().text(), first);
}

TEST_F(StoryMode, QuestionsAreRewordedAndTasksRemovedAfterwards) {
  play_lost_write();
  press({"mode:Story", "story.step:2"});
  const std::string first = document().text();
  press({"story.task:1"});
  EXPECT_EQ(lesson::condition_of(document().played()->lesson.steps[1].goal()->source),
            "did partition {n1 n2} {n3 n4 n5}");
  EXPECT_NE(document().text_of(1).find("with n1 and n2 on one side"), std::string::npos);
  EXPECT_FALSE(document().has_errors());
  press({"story.remove_task:2"});
  EXPECT_EQ(document().text(), first);
  press({"story.step:3", "story.add_question", "story.reword_question:1", "story.option:1"});
  const story::Proposal old = document().question(2, 0);
  h.replace("Mine | yours");
  press({"story.add_question"});
  const story::Proposal now = document().question(2, 0);
  EXPECT_EQ(now.options[0].text, "Mine | yours");
  EXPECT_EQ(now.options[0].holds + now.options[0].comment + now.question,
            old.options[0].holds + old.options[0].comment + old.question);
  EXPECT_FALSE(document().has_errors());
}

TEST_F(StoryMode, ThePreviewPlaysTheClassPictureWithTheWordsOfItsStep) {
  play_lost_write();
  press(
      {"mode:Story", "button.file.export", "share:Film", "share.next", "share.next", "share.play"});
  const std::string title = document().title_of(2);
  const auto previews = [&](const std::string& text) {
    const scene::DisplayList& list = h.app().part<Exporting>().preview(*h.app().gui().fonts);
    return std::any_of(list.shapes().begin(), list.shapes().end(), [&](const scene::Shape& shape) {
      return shape.kind == scene::ShapeKind::kText && list.text_of(shape) == text;
    });
  };
  ASSERT_TRUE(h.app().part<Exporting>().plays());
  // The picture moves under its sentence.
  EXPECT_TRUE(previews(title));
  const scene::DisplayList first = h.app().part<Exporting>().preview(*h.app().gui().fonts);
  h.app().part<Exporting>().follow(2);
  EXPECT_FALSE(h.app().part<Exporting>().preview(*h.app().gui().fonts).looks_as(first));
  EXPECT_EQ(h.state().own<ExportState>().page, 3U);
  for (int seconds = 2; seconds < 7 && !previews("x=2"); ++seconds)
    h.app().part<Exporting>().follow(1);
  EXPECT_TRUE(previews(title) && previews("x=2"));
  h.app().part<Exporting>().follow(1000);
  EXPECT_FALSE(h.app().part<Exporting>().plays());
}

TEST_F(StoryMode, WhatFollowsTheStoryStartsWithTheClassPicture) {
  play_lost_write();
  press({"mode:Story", "button.file.export"});
  for (const std::string family : {"Slides", "Film", "Web page"}) {
    press({"share:" + family});
    EXPECT_EQ(h.app().part<Exporting>().view(), exporter::View::kClass) << family;
  }
  press({"export.view:Logs"});
  EXPECT_EQ(h.app().part<Exporting>().view(), exporter::View::kLogs);
  press({"share:Picture"});
  EXPECT_EQ(h.app().part<Exporting>().view(), exporter::View::kLogs);
  press({"export.view:Class"});
  EXPECT_EQ(h.app().part<Exporting>().view(), exporter::View::kClass);
  press({"share:Web page", "export.steps:As it ran"});
  share("Web page");
  EXPECT_NE(bytes_of("raft-a-leader-that-is-cut-off.html").find("id=\"ring\""), std::string::npos);
}

TEST_F(StoryMode, TheStageShowsTypedWordsAndAClickOnAnEntryPointsAtIt) {
  play_lost_write();
  press({"mode:Story", "story.step:4", "entry:n2:2"});
  EXPECT_EQ(document().focus_of(3), "show decision 242, log 2");
  press({"entry:n1:2"});
  EXPECT_EQ(document().focus_of(3), "show decision 242");
  press({"story.step_title"});
  h.replace("Just typed");
  h.frame(2);
  EXPECT_TRUE(h.draws("Just typed"));
  EXPECT_NE(document().title_of(3), "Just typed");
}

TEST_F(StoryMode, TypedTextWrapsAndKeepsItsParagraphs) {
  play_lost_write();
  press({"mode:Story", "story.text"});
  const std::string sentence =
      "A sentence that is much too long for one line of this narrow field, 也有中文。";
  h.replace(sentence);
  h.key(key::kEnter);
  h.type("## second");
  h.frame(2);
  const std::vector<Fonts::Drawn> drawn = h.drawn();
  EXPECT_TRUE(std::any_of(drawn.begin(), drawn.end(), [&](const Fonts::Drawn& row) {
    return row.pane == "###story_steps" && row.text.starts_with("A sentence") &&
           row.text != sentence;
  }));
  press({"story.step:2"});
  EXPECT_EQ(document().text_of(0), sentence + "\n## second");
}

TEST_F(StoryMode, SavingKeepsTheBytesAndAsksIfTheFileHasChanged) {
  const std::string path = folder + "/mine.md";
  const std::string bytes =
      "\xEF\xBB\xBF" + *files::read_file(in_source_tree("lessons/07-heal.md"), 99'999);
  ASSERT_TRUE(files::write_file(path, bytes) && h.app().open_file(path));
  h.frame(2);
  h.key('4', true);
  ASSERT_TRUE(h.state().shown.has(Show::kStory));
  h.key('S', true);
  EXPECT_EQ(bytes_of("mine.md"), bytes);
  ASSERT_TRUE(files::write_file(path, "theirs"));
  h.key('S', true);
  h.frame(3);
  EXPECT_TRUE(h.draws("Another program has changed the file since you opened it."));
  EXPECT_EQ(bytes_of("mine.md"), "theirs");
  press({"dialog.yes"});
  EXPECT_EQ(bytes_of("mine.md"), bytes);
}

TEST_F(StoryMode, SharingDuringATrialSharesTheStory) {
  h.app().part<Storytelling>().file().keep_in(folder);
  play_lost_write();
  press({"mode:Story", "story.step_title"});
  h.replace("Mine");
  press({"story.try"});
  h.key('E', true);
  h.frame(2);
  EXPECT_EQ(h.state().dialog.open, Dialog::kExport);
  ASSERT_NE(h.app().part<Exporting>().story(), nullptr);
  EXPECT_EQ(h.app().part<Exporting>().story()->title_of(0), "Mine");
}

TEST_F(StoryMode, AStepHasARingACloseUpAndATextAfterItAndIsWhereATrialStarts) {
  h.app().part<Storytelling>().file().keep_in(folder);
  play_lost_write();
  press({"mode:Story", "story.span:2", "story.form:Ring", "story.text_after"});
  h.type("Two sides");
  h.frame(3);
  Storytelling& telling = h.app().part<Storytelling>();
  telling.commit();
  EXPECT_TRUE(document().focus_of(1).ends_with("show ring"));
  EXPECT_EQ(document().text_of(2), "Two sides");
  press({"story.step:4", "story.close_up"});
  EXPECT_TRUE(document().title_of(4).starts_with("Inside n1"))
      << document().title_of(3) << document().title_of(4);
  press({"story.try"});
  EXPECT_EQ(h.app().part<Guide>().lesson()->walk().step(), 3U);
}

TEST_F(StoryMode, AnAnswerAndAMessageMakeALesson) {
  enter({"campaign n1", "tick 8", "put x 1", "tick 0.7"});
  h.show_details();
  Storytelling& telling = h.app().part<Storytelling>();
  const auto drafted_title = [&] {
    h.frame(3);
    EXPECT_TRUE(scroll_to(h, "story.of_this") && h.click("story.of_this"));
    h.settle();
    return telling.start() == nullptr ? h.state().notice : telling.start()->chosen().title.text();
  };
  const auto append = std::ranges::find(h.view().messages, "append", &sim::MessageView::type);
  press({"message:m" + std::to_string(append->id)});
  EXPECT_TRUE(drafted_title().starts_with("How does it come about that n1 "));
  press({"mode:Watch"});
  Request(why::Question{why::Asks::kCommit, {1}}).deliver(h.app());
  EXPECT_EQ(drafted_title(), "Where does n1's commit index come from?");
  telling.file().keep_in(folder);
  press({"points.draft", "story.step_title"});
  h.replace("Mine");
  press({"story.try", "button.view.story", "story.draft"});
  h.settle();
  press({"points.draft", "dialog.discard"});
  EXPECT_EQ(document().title(), "Where does n1's commit index come from?");
  EXPECT_EQ(document().title_of(0), "Mine");
}

TEST_F(StoryMode, TryingAndRecordingAgainReturnToTheStory) {
  h.app().part<Storytelling>().file().keep_in(folder);
  play_lost_write();
  const auto digest = h.session().cluster().digest();
  press({"mode:Story", "story.step_title"});
  h.replace("Mine");
  press({"story.try"});
  ASSERT_NE(h.app().part<Guide>().lesson(), nullptr);
  EXPECT_EQ(h.app().part<Guide>().lesson()->walk().lesson().steps[0].title, "Mine");
  h.app().part<Guide>().pass_to(3);
  h.frame(2);
  EXPECT_TRUE(h.app().part<Learning>().memory().learnt().lessons.empty())
      << "an author is no learner";
  press({"button.view.story", "story.step:2"});
  EXPECT_EQ(h.session().cluster().digest(), digest) << "the unsaved run has waited";
  EXPECT_TRUE(h.app().files().unsaved());
  h.app().files().forgive();
  press({"story.again"});
  enter({"crash n2", "tick 2"});
  press({"mode:Story"});
  ASSERT_EQ(document().steps(), 3U) << h.state().notice;
  EXPECT_EQ(document().title_of(0) + ", " + document().title_of(1), "Mine, n2 crashes");
  EXPECT_EQ(h.app().part<Storytelling>().view().at(), document().played()->span_of(1).to);
  h.key('Z', true);
  EXPECT_EQ(h.app().part<Storytelling>().view().at(), document().played()->span_of(1).to);
}

TEST_F(StoryMode, MarksAreMadeNamedMovedAndDeletedByMouse) {
  play_lost_write();
  const auto digest = h.session().cluster().digest();
  ASSERT_TRUE(h.right_click("tape"));
  h.settle();
  press({"caption.kind:Bookmark", "dialog.yes"});
  ASSERT_TRUE(h.right_click("mark:1"));
  h.frame(3);
  h.replace("Look here");
  press({"dialog.yes"});
  const session::Mark named = h.session().all_marks().at(0);
  EXPECT_EQ(named.text, "Look here");
  const ImVec2 place = centre("mark:1");
  h.drag(place, {place.x - 200, place.y});
  h.settle();
  EXPECT_LT(h.session().all_marks().at(0).at.at, named.at.at);
  ASSERT_TRUE(h.right_click("mark:1"));
  press({"caption.delete"});
  EXPECT_TRUE(h.session().all_marks().empty());
  h.key('Z', true);
  h.key('Z', true);
  EXPECT_EQ(h.session().all_marks(), std::vector{named});
  EXPECT_EQ(h.session().branches(), 1U);
  ASSERT_TRUE(h.session().seek(session::AtEnd{}));
  EXPECT_EQ(h.session().cluster().digest(), digest);
}

TEST(StoryFits, StepsAndQuestions) {
  for (const bool steps : {true, false}) {
    expect_fits_everywhere([] { return two_futures(); },
                           [steps](Harness& h) {
                             h.app().part<Storytelling>().enter();
                             h.draft_everything();
                             h.state().own<StoryPanes>().steps = steps;
                             return steps ? "###story_steps" : "###story_ask";
                           });
  }
}

TEST_F(StoryMode, EachRightClickOnANodeTurnsItsHighlightOnOrOffBesideAnEntry) {
  play_lost_write();
  press({"mode:Story", "story.span:4", "entry:n1:1"});
  Storytelling& telling = h.app().part<Storytelling>();
  const auto picture = [&] { return telling.view().content(telling.press()); };
  for (const raft::NodeId node : {raft::NodeId{1}, raft::NodeId{2}, raft::NodeId{4}}) {
    for (const int highlights : {1, 0, 1}) {
      ASSERT_TRUE(h.right_click("node:n" + std::to_string(node.value)));
      h.frame(3);
      const std::vector<raft::NodeId> lit = picture().highlighted_nodes;
      EXPECT_EQ(std::count(lit.begin(), lit.end(), node), highlights) << document().focus_of(3);
      EXPECT_FALSE(picture().highlights.empty());
    }
  }
  EXPECT_EQ(picture().highlighted_nodes.size(), 3U);
  EXPECT_FALSE(document().has_errors());
}

TEST_F(StoryMode, AClickOnANodeOrAMessageAddsItsCloseUp) {
  play_lost_write();
  press({"mode:Story", "story.span:4", "node:n2"});
  Storytelling& telling = h.app().part<Storytelling>();
  EXPECT_EQ(telling.step(), 4U);
  EXPECT_EQ(document().focus_of(4), "node n2, panel disk");
  EXPECT_TRUE(telling.view().content(telling.press()).exhibit);
  press({"story.span:1"});
  std::string message;
  for (int events = 0; events < 30 && message.empty(); ++events) {
    h.key(key::kLeft);
    h.frame(2);
    for (const auto& [name, place] : h.app().gui().widgets.all()) {
      if (name.starts_with("message:")) message = name;
    }
  }
  press({message});
  EXPECT_EQ(telling.step(), 1U);
  EXPECT_TRUE(document().focus_of(1).ends_with("show message m" + message.substr(8)));
  EXPECT_TRUE(telling.view().content(telling.press()).exhibit);
  EXPECT_EQ(document().steps(), 15U);
}

TEST_F(StoryMode, RemovingAnAnswerAsksFirstAndTheStageFollowsEachEdit) {
  play_lost_write();
  press({"mode:Story", "story.span:8", "story.add_question", "story.span:9"});
  Storytelling& telling = h.app().part<Storytelling>();
  const std::string asked = document().text();
  const std::string warning =
      "This takes away the answer to your question “" + document().question(7, 0).question + "”";
  for (const char* edit : {"story.again", "story.remove"}) {
    press({edit});
    EXPECT_TRUE(h.draws(warning)) << edit;
    press({"story.keep_answer"});
    EXPECT_FALSE(h.draws(warning));
    EXPECT_EQ(document().text(), asked);
  }
  press({"story.remove", "story.anyway"});
  EXPECT_EQ(document().steps(), 12U);
  EXPECT_EQ(telling.view().at(), document().played()->span_of(8).to);
  press({"story.span:1", "story.join"});
  EXPECT_EQ(document().steps(), 11U);
  EXPECT_EQ(telling.view().at(), document().played()->span_of(0).to);
}

TEST_F(StoryMode, ATeachersOwnAnswerIsMarkedAsNotChecked) {
  play_lost_write();
  press({"mode:Story", "story.own_question", "story.decider:I decide", "story.right:2"});
  for (const char* field : {"story.question", "story.option:1", "story.option:2"}) {
    press({field});
    h.replace(field);
  }
  // A quit or a kill keeps what the file would get.
  EXPECT_NE(h.app().part<Storytelling>().file().text().find("- [x] story.option:2\n"),
            std::string::npos);
  press({"story.add_question"});
  EXPECT_TRUE(document().question(0, 0).options[1].right);
  EXPECT_TRUE(h.draws("Not checked against the run"));
  EXPECT_TRUE(h.draws("No errors. Answers not checked: 1"));
}

}  // namespace
}  // namespace ui
