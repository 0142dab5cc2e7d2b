// Story's fields: what is typed into them reaches the class, with its styles.
#include <gmock/gmock.h>

#include <filesystem>

#include "app/front_ends/window/features/story/storytelling.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

class StoryFields : public ::testing::Test {
 protected:
  void open(const std::string& lesson, const std::string& from = "lessons/") {
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder);
    h.state().folder = folder;
    first = *files::read_file(in_source_tree(from + lesson + ".md"), 99'999);
    ASSERT_TRUE(files::write_file(folder + "/mine.md", first));
    ASSERT_TRUE(h.app().open_file(folder + "/mine.md"));
    h.frame(2);
    h.key('4', true);
    ASSERT_TRUE(h.state().shown.has(Show::kStory));
  }
  void press(const std::vector<std::string>& widgets) {
    for (const std::string& widget : widgets) {
      h.frame(3);
      ASSERT_TRUE(h.click(widget)) << widget;
    }
    h.frame(3);
  }
  void choose(std::size_t step) {
    story().choose(step - 1);
    h.frame(3);
  }
  void append(const std::string& field, const std::string& words) {
    press({field});
    h.key(key::kEnd, true);
    h.type(words);
  }
  std::string saved() {
    h.key('S', true);
    return *files::read_file(folder + "/mine.md", 99'999);
  }
  // Returns the first text, with one passage replaced.
  std::string first_with(const std::string& old, const std::string& now) const {
    return std::string(first).replace(first.find(old), old.size(), now);
  }
  std::string words_in(const std::string& pane) {
    std::string words;
    for (const Fonts::Drawn& one : h.drawn()) words += one.pane == pane ? one.text + " " : "";
    return words;
  }
  Storytelling& story() { return h.app().part<Storytelling>(); }
  story::Document& document() { return *story().document(); }

  const std::string folder = testing::TempDir() + "story-fields-" +
                             testing::UnitTest::GetInstance()->current_test_info()->name();
  Harness h{started(), 1280, 720};
  std::string first;
};

TEST_F(StoryFields, UndoTakesBackOneWordAndShiftDeleteCuts) {
  open("01-first-election");
  append("story.text", " One sentence. Another one.");
  const story::TextEditor& editor = story().typed.fields[*story().editing.field].editor;
  h.key('Z', true);
  EXPECT_THAT(story::plain_of(editor.text()), testing::EndsWith(" One sentence. Another "));
  h.key(key::kLeft, true, true);
  h.key(key::kDelete, false, true);
  h.key('V', true);
  h.key('V', true);
  EXPECT_THAT(story::plain_of(editor.text()), testing::EndsWith("sentence. Another Another "));
}

TEST_F(StoryFields, SavingWhileTypingChangesNoParagraph) {
  open("01-first-election", "tests/lesson/without_beats/");
  press({"story.for:Readers"});
  append("story.readers", " One ");
  EXPECT_EQ(saved(), first_with("nobody leads.", "nobody leads. One"));
  h.type("more.");
  press({"story.goal"});
  EXPECT_EQ(saved(), first_with("nobody leads.", "nobody leads. One more."));
  h.key(key::kEscape);
  h.key('Z', true);
  EXPECT_EQ(document().text(), first) << "the words are undone together";
}

TEST_F(StoryFields, StylesStayAndTheTeacherSetsThem) {
  open("01-first-election");
  append("story.text", " *Not* so ");
  h.key('B', true);
  h.type("bold");
  h.key('B', true);
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  h.type(" see");
  h.key(key::kLeft, true, true);
  press({"story.style:italics"});
  h.key('K', true);
  h.frame(3);
  h.type("a.md");
  h.key(key::kEnter);
  h.frame(3);
  const std::string wall = R"(a running **timer**. \*Not\* so **bold** [*see*](a.md))";
  first = first_with("a running **timer**.\n```", wall + "\n```");
  EXPECT_EQ(saved(), first);
  press({"story.for:Notes"});
  append("story.notes", "");
  h.key(key::kEnter);
  press({"story.style:bullets"});
  h.type("one");
  h.key(key::kEnter);
  h.type("two");
  EXPECT_EQ(saved(), first_with("has begun yet.", "has begun yet.\n\n- one\n- two"));
}

TEST_F(StoryFields, CutWordsKeepTheirStyleAndTheFieldHasItsOwnUndo) {
  open("01-first-election");
  press({"story.text"});
  h.key('A', true);
  h.key('X', true);
  EXPECT_NE(saved(), first);
  h.key('V', true);
  EXPECT_EQ(saved(), first);
  h.type("x");
  h.key('Z', true);
  h.key(key::kEscape);
  EXPECT_FALSE(ImGui::GetIO().WantTextInput);
  EXPECT_EQ(saved(), first);
}

TEST_F(StoryFields, TheStageShowsThePressThatIsEditedAndAClickPointsInIt) {
  open("01-first-election", "tests/lesson/without_beats/");
  choose(6);
  EXPECT_THAT(words_in("###stage"), testing::HasSubstr("By these rules"));
  press({"story.headline:2"});
  h.replace("Pulses");
  EXPECT_THAT(words_in("###stage"), testing::HasSubstr("Pulses"));
  press({"story.text"});
  EXPECT_THAT(words_in("###stage"), testing::HasSubstr("By these rules"));
  choose(5);
  h.frame(3);
  ASSERT_TRUE(h.right_click("node:n1"));
  h.frame(3);
  EXPECT_THAT(document().text(),
              testing::HasSubstr("show count, show only, node n1, show nodes\n"));
  press({"story.span:5", "story.remove_slide:1"});
  EXPECT_FALSE(story().typed.has_wall());
  h.wheel("story.step_title", -3);
  press({"story.add_slide"});
  h.type(" Mine.");
  h.key(key::kEscape);
  EXPECT_THAT(document().text(), testing::HasSubstr(" Mine.\n```"));
  EXPECT_FALSE(document().has_errors());
}

TEST_F(StoryFields, TheSubtitleThePictureAndTheWayIntoStepCanBeChanged) {
  open("06-leader-in-the-minority");
  press({"story.goal"});
  h.replace("Say \"no\" & wait");
  press({"story.more", "story.picture_here", "story.picture:Logs"});
  const std::optional<std::uint64_t> old = document().way_in_event();
  press({"story.way:1", "story.way_in"});
  h.replace("Stop: look.");
  h.key(key::kEscape);
  ASSERT_FALSE(document().has_errors());
  const lesson::Lesson& lesson = document().played()->lesson;
  EXPECT_EQ(lesson.goal, "Say \"no\" & wait");
  EXPECT_TRUE(lesson.card.logs && lesson.card.step == 1);
  EXPECT_EQ(lesson::plain(lesson.way_in->text), "Stop: look.");
  EXPECT_LT(document().way_in_event(), old);
}

TEST_F(StoryFields, RecordingAgainAtAnEarlyStepLeavesNoError) {
  open("01-first-election");
  choose(2);
  press({"story.again", "story.anyway"});
  ASSERT_TRUE(h.session().act(sim::Crash{{1}}));
  h.session().tick(sim::ticks(2));
  press({"mode:Story"});
  ASSERT_LT(document().steps(), 5U) << h.state().notice;
  ASSERT_FALSE(document().has_errors());
  EXPECT_EQ(document().played()->lesson.card.step, document().steps());
}

TEST(StoryFits, TheFieldsOfALesson) {
  for (const bool more : {false, true}) {
    expect_fits_everywhere(
        [] { return started(); },
        [more](Harness& h) {
          EXPECT_TRUE(h.app().open_file(in_source_tree("lessons/06-leader-in-the-minority.md")));
          h.app().part<Storytelling>().enter();
          h.app().part<Storytelling>().choose(more ? 0 : 3);
          h.app().part<Storytelling>().editing.more = more;
          return "###story_steps";
        });
  }
}

}  // namespace
}  // namespace ui
