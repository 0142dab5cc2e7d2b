// Runs, stories and drawings are saved, asked about and recovered alike.
#include <gtest/gtest.h>

#include <filesystem>

#include "app/checking/drawn/reader.h"
#include "app/front_ends/web/tab_state.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/ui/restartable.h"

namespace ui {
namespace {

class Keeping : public testing::Test {
 protected:
  void clicks(const std::vector<std::string>& widgets) {
    for (const std::string& widget : widgets) {
      w.play();
      ASSERT_TRUE(w.click(widget)) << widget;
    }
    w.play();
  }
  void keys(int code, bool control = false) {
    w.key(code, control);
    w.play();
  }
  void work_in_run() {
    w.app().perform(action::kWatchMode);
    w.app().commands().run({"crash n2", "tick 3"});
    w.play();
  }
  // The words stay in their field.
  void type_title(const std::string& words) {
    w.app().perform(action::kStoryMode);
    w.h().draft_everything();
    clicks({"story.title"});
    w.key('A', true);
    w.type(words);
    w.play();
  }
  void draw() {
    w.app().perform(action::kSetUpMode);
    w.play();
    w.type("112");
    w.play();
  }
  // Saves under the name that the dialog proposes.
  void save_first() {
    keys('S', true);
    ASSERT_EQ(dialog(), Dialog::kSave);
    keys(key::kEnter);
    ASSERT_EQ(dialog(), Dialog::kNone) << w.state().dialog.error;
  }
  void edit_lesson(const std::string& name) {
    const std::string bytes = *files::read_file(in_source_tree("lessons/07-heal.md"), 99'999);
    ASSERT_TRUE(files::write_file(w.folder() + name, bytes) &&
                w.app().open_file(w.folder() + name));
    w.play();
    keys('4', true);
  }
  Dialog dialog() { return w.state().dialog.open; }
  bool asks(const std::string& question) {
    w.play();
    return dialog() == Dialog::kUnsaved && w.h().draws(question);
  }
  std::string bytes_of(const std::string& name) {
    const auto bytes = files::read_file(w.folder() + name, 9'999'999);
    return bytes ? *bytes : "";
  }
  story::Document& document() { return *w.app().part<Storytelling>().document(); }
  Draft& draft() { return w.app().part<SettingUp>().draft(); }
  std::vector<std::string> offered() {
    std::vector<std::string> names;
    for (const Spare& spare : w.state().dialog.spares) names.push_back(spare.name);
    return dialog() == Dialog::kRecover ? names : std::vector<std::string>{};
  }

  using Names = std::vector<std::string>;
  Restartable w{testing::UnitTest::GetInstance()->current_test_info()->name()};
};

TEST_F(Keeping, ClosingTheWindowAsksAboutTheStoryWhoseWordsAreStillInAField) {
  edit_lesson("mine.md");
  clicks({"story.text"});
  w.type("zebra ");
  w.close_window();
  ASSERT_TRUE(asks("Save the story “" + document().title() + "”?"));
  keys(key::kEnter);
  EXPECT_TRUE(w.state().quit);
  EXPECT_NE(bytes_of("mine.md").find("zebra"), std::string::npos);
  w.restart();
  EXPECT_EQ(offered(), Names{});
}

TEST_F(Keeping, SavingFromAFieldLeavesTheFieldAsItIs) {
  edit_lesson("mine.md");
  clicks({"story.text"});
  w.type("zeb");
  w.key('S', true);
  w.play();
  EXPECT_NE(bytes_of("mine.md").find("zeb"), std::string::npos);
  w.type("ra ");
  w.key('S', true);
  w.play();
  const std::string saved = bytes_of("mine.md");
  EXPECT_NE(saved.find("zebra"), std::string::npos);
  clicks({"story.step:2"});
  EXPECT_EQ(document().text(), saved);
  keys('Q', true);
  EXPECT_TRUE(w.state().quit);
}

TEST_F(Keeping, TheWordsOfAnOpenQuestionCountAndSurviveAKill) {
  ASSERT_TRUE(files::write_file(
      w.folder() + "mine.md",
      "---\ntitle: Mine\ngoal: A write\nminutes: 1\n---\n\n## One\n\n```raft\ncampaign n1\n"
      "until converged\ncrash n2\n```\n\nA crash.\n\n## Two\n\n```raft\nput x 1\ntick 6\n```\n\nA "
      "write.\n"));
  ASSERT_TRUE(w.app().open_file(w.folder() + "mine.md"));
  w.play();
  keys('4', true);
  Storytelling& story = w.app().part<Storytelling>();
  ASSERT_FALSE(story.proposals().empty());
  EXPECT_FALSE(story.file().is_unsaved());
  clicks({"story.option:1"});
  w.key('A', true);
  w.type("zebra");
  w.close_window();
  ASSERT_TRUE(asks("Save the story “" + document().title() + "”?"));
  keys(key::kEscape);
  clicks({"story.option:2"});
  w.key('A', true);
  w.type("yak");
  w.wait_a_second();
  w.restart();
  keys(key::kEnter);
  ASSERT_NE(w.app().part<Storytelling>().document(), nullptr);
  for (const char* word : {"zebra", "yak"})
    EXPECT_NE(document().text().find(word), std::string::npos) << word;
}

TEST_F(Keeping, UnfinishedQuestionsOfAllStepsSurviveAKillInTheNotes) {
  edit_lesson("mine.md");
  Storytelling& story = w.app().part<Storytelling>();
  const std::size_t asked =
      lesson::parts_of<lesson::Predict>(document().played()->lesson.steps).size();
  for (const auto& [step, words] : {std::pair(0U, "*zebra* ``` which?"), std::pair(1U, "yak")}) {
    story.open_question(step, story::kNewQuestion);
    w.play();
    clicks({"story.question"});
    w.type(words);
    w.wait_a_second();
    clicks({"story.title"});  // a click on another step would leave the field, too
  }
  EXPECT_TRUE(story.file().is_unsaved());
  w.restart();
  keys(key::kEnter);
  ASSERT_NE(w.app().part<Storytelling>().document(), nullptr);
  EXPECT_FALSE(document().has_errors());
  const auto& steps = document().played()->lesson.steps;
  EXPECT_EQ(lesson::parts_of<lesson::Predict>(steps).size(), asked);
  EXPECT_EQ(lesson::plain(steps[0].notes.back().text), "Unfinished question: *zebra* ``` which?");
  EXPECT_EQ(lesson::plain(steps[1].notes.back().text), "Unfinished question: yak");
}

TEST_F(Keeping, QuittingAsksAboutEachByNameAndEscTakesBackAllAnswers) {
  work_in_run();
  draw();
  type_title("mine");
  const Names questions = {"Save the run “Untitled”?", "Save the drawing “Untitled”?",
                           "Save the story “mine”?"};
  for (const int last : {static_cast<int>(key::kEscape), static_cast<int>('D')}) {
    ASSERT_FALSE(w.state().quit);
    keys('Q', true);
    for (const std::string& question : questions) {
      ASSERT_TRUE(asks(question)) << question;
      keys(question == questions.back() ? last : 'D');
    }
  }
  EXPECT_TRUE(w.state().quit);
  w.restart();
  EXPECT_EQ(offered(), Names{}) << "what the user has discarded is not offered";
}

TEST_F(Keeping, ADrawingIsSavedWithAllThatWasDrawnAndOpensAgain) {
  draw();
  draft().edit({{1, drawn::Cell::Kind::kTerm}, 7});
  draft().edit({{1, drawn::Cell::Kind::kVote}, 3});
  draft().edit({{0, drawn::Cell::Kind::kCommit}, 1});
  draft().switch_down(3);
  ASSERT_TRUE(draft().set_option("pre-vote", "on"));
  const drawn::Drawing drawing = draft().drawing();
  ASSERT_TRUE(drawing[0].term_open && drawing[0].log.size() == 3);
  save_first();
  keys('Q', true);
  ASSERT_TRUE(w.state().quit);
  EXPECT_EQ(*drawn::read_drawing(bytes_of("drawing.raftlogs"), ""), drawing);
  w.restart();
  w.app().open_by_hand(w.folder() + "drawing.raftlogs");
  EXPECT_TRUE(w.state().shown.has(Show::kSetUp));
  EXPECT_EQ(draft().drawing(), drawing);
  EXPECT_EQ(draft().option("pre-vote"), "on");
  EXPECT_EQ(w.app().title(), "drawing.raftlogs · Raftarium");
  draw();
  ASSERT_TRUE(files::write_file(w.folder() + "bad.raftlogs", "nodes 2\nboot n7 log=1\n"));
  w.app().open_by_hand(w.folder() + "bad.raftlogs");
  ASSERT_TRUE(asks("Save the drawing “drawing.raftlogs”?"));
  keys('D');
  EXPECT_NE(w.state().notice.find("bad.raftlogs:2"), std::string::npos) << w.state().notice;
  EXPECT_TRUE(w.app().part<SettingUp>().file().is_unsaved()) << "nothing has replaced it";
}

TEST_F(Keeping, AFigureIsNoWorkButARunsLogsDoNotReplaceADrawingUnasked) {
  w.app().perform(action::kSetUpMode);
  clicks({"start:7"});
  EXPECT_FALSE(w.app().part<SettingUp>().file().is_unsaved());
  draw();
  const drawn::Drawing drawing = draft().drawing();
  ASSERT_TRUE(w.app().files().play_scenario("nodes 3\nboot n1 log=1\n", "booted"));
  w.app().perform(action::kSetUpMode);
  ASSERT_TRUE(asks("Save the drawing “Untitled”?"));
  keys(key::kEscape);
  EXPECT_EQ(draft().drawing(), drawing);
}

TEST_F(Keeping, DraftAgainAsksAndCanBeUndone) {
  edit_lesson("mine.md");
  type_title("mine");
  clicks({"story.draft"});
  w.h().draft_everything();
  ASSERT_TRUE(asks("Save the story “mine”?"));
  const std::string mine = document().text();
  keys('D');
  const std::string drafted = document().text();
  EXPECT_NE(drafted, mine);
  EXPECT_EQ(w.app().part<Storytelling>().file().path(), "")
      << "Ctrl+S must not put the draft into that file";
  for (const char code : {'Z', 'Y', 'Z'}) {
    keys(code, true);
    EXPECT_EQ(document().text(), code == 'Z' ? mine : drafted);
  }
  EXPECT_TRUE(w.app().part<Storytelling>().file().is_unsaved());
  keys('S', true);
  EXPECT_EQ(bytes_of("mine.md"), mine);
}

TEST_F(Keeping, OpeningALessonAsksAboutTheStory) {
  type_title("mine");
  w.app().open_by_hand(in_source_tree("lessons/07-heal.md"));
  ASSERT_TRUE(asks("Save the story “mine”?"));
  keys(key::kEscape);
  ASSERT_TRUE(w.app().open_file(in_source_tree("lessons/07-heal.md")));
  w.app().perform(action::kStoryMode);
  ASSERT_TRUE(asks("Save the story “mine”?"));
  keys(key::kEnter);
  keys(key::kEnter);
  EXPECT_NE(bytes_of("mine.md").find("title: \"mine\""), std::string::npos);
  EXPECT_TRUE(w.state().shown.has(Show::kStory) && document().title() != "mine");
}

TEST_F(Keeping, AfterAKillEachIsOfferedByNameAndHasItsFileAgain) {
  work_in_run();
  save_first();
  w.app().commands().run({"crash n3"});
  draw();
  save_first();
  draw();
  type_title("mine");
  save_first();
  type_title("still typing");
  w.wait_a_second();
  const drawn::Drawing drawing = draft().drawing();
  EXPECT_TRUE(w.app().part<SettingUp>().file().spares().empty() &&
              w.app().files().spares().empty());
  w.restart();
  ASSERT_EQ(offered(), (Names{"run.raftrec", "drawing.raftlogs", "still typing"}));
  EXPECT_FALSE(w.state().welcome_open);
  for (int i = 0; i < 3; ++i) keys(key::kEnter);
  EXPECT_EQ(dialog(), Dialog::kNone);
  EXPECT_EQ(w.h().session().commands().back().line, "crash n3");
  EXPECT_EQ(draft().drawing(), drawing);
  EXPECT_EQ(document().title(), "still typing");
  w.restart();
  ASSERT_EQ(offered().size(), 3U) << "recovered work is still unsaved, and is there only once";
  for (int i = 0; i < 3; ++i) keys(key::kEnter);
  keys('Q', true);
  for (int i = 0; i < 3; ++i) keys(key::kEnter);
  EXPECT_TRUE(w.state().quit) << "each has its file, so no dialog asks where";
  EXPECT_NE(bytes_of("mine.md").find("still typing"), std::string::npos);
  w.restart();
  EXPECT_TRUE(offered().empty() && w.state().welcome_open);
}

TEST_F(Keeping, ACopyWaitsUntilItIsDeletedAndAnotherWindowDoesNotOfferARunningOne) {
  draw();
  {
    Harness other(started());
    other.app().part<SettingUp>().file().keep_in(w.folder() + "state/drawings");
    EXPECT_TRUE(other.app().part<SettingUp>().file().spares().empty());
  }
  w.restart();
  keys(key::kEscape);
  w.app().perform(action::kRecover);
  clicks({"recover.delete:1"});
  ASSERT_EQ(offered(), Names{"Untitled"});
  clicks({"recover.delete:1"});
  w.restart();
  EXPECT_EQ(offered(), Names{});
}

TEST_F(Keeping, NoKindOverwritesAnotherProgramsChangesUnasked) {
  const std::string why = "Another program has changed the file since you opened it.";
  const auto expect_question = [&](const std::string& name) {
    save_first();
    ASSERT_TRUE(files::write_file(w.folder() + name, "theirs"));
    keys('S', true);
    EXPECT_TRUE(dialog() == Dialog::kOverwrite && w.h().draws(why)) << name;
    keys(key::kEnter);
    EXPECT_EQ(bytes_of(name), "theirs");
    clicks({"dialog.yes"});
    EXPECT_NE(bytes_of(name), "theirs");
    keys('S', true);
    EXPECT_EQ(dialog(), Dialog::kNone);
  };
  work_in_run();
  expect_question("run.raftrec");
  draw();
  expect_question("drawing.raftlogs");
  type_title("mine");
  expect_question("mine.md");
  ASSERT_TRUE(files::write_file(w.folder() + "mine.md", "theirs"));
  clicks({"button.file.export", "share:Lesson", "dialog.yes"});
  EXPECT_TRUE(w.state().dialog.error.starts_with(why)) << w.state().dialog.error;
  EXPECT_EQ(bytes_of("mine.md"), "theirs");
  keys(key::kEscape);
  type_title("later");
  w.wait_a_second();
  w.restart();
  keys(key::kEnter);
  keys('Q', true);
  keys(key::kEnter);
  EXPECT_TRUE(dialog() == Dialog::kOverwrite && !w.state().quit) << "also after a recovery";
}

TEST_F(Keeping, ALessonWithErrorsReplacesAGoodOneOnlyAfterAQuestion) {
  edit_lesson("mine.md");
  const std::string good = bytes_of("mine.md"), bad = good + "\n```raft\nno such command\n```\n";
  // No edit makes an error, so the story gets one behind the window's back.
  w.app().part<Storytelling>().begin(std::make_unique<story::Document>(bad, "mine.md"));
  keys('S', true);
  EXPECT_TRUE(w.h().draws("The story has errors, and the lesson in this file has none."));
  EXPECT_EQ(bytes_of("mine.md"), good);
  clicks({"dialog.yes"});
  EXPECT_EQ(bytes_of("mine.md"), bad);
  keys('S', true);
  EXPECT_EQ(dialog(), Dialog::kNone) << "the file is no longer good";
}

TEST_F(Keeping, AClickNeverOvertakesKeysAndKeepsItsPlace) {
  edit_lesson("mine.md");
  // All of this comes between two frames. Equal letters need a frame each.
  ASSERT_TRUE(w.click("story.step_title"));
  w.key('A', true);
  w.type("aaaaaaaa");
  ASSERT_TRUE(w.click("story.title"));
  w.key('A', true);
  w.type("bbbbbbbb");
  ASSERT_TRUE(w.click("mode:Draw logs"));
  w.type("11");
  w.play();
  EXPECT_EQ(document().title_of(0) + " " + document().title(), "aaaaaaaa bbbbbbbb");
  EXPECT_EQ(draft().drawing()[0].log.size(), 2U);
}

TEST_F(Keeping, ABrowsersTabKeepsTheDraftThatWasChosen) {
  ASSERT_TRUE(w.app().open_file(in_source_tree("tests/choosing/messy.scenario")));
  w.h().settle();
  keys('4', true);
  w.app().part<Storytelling>().draft_chosen();
  w.h().settle();
  ASSERT_NE(w.app().part<Storytelling>().document(), nullptr);
  EXPECT_EQ(document().text().find("pause n2"), std::string::npos);
  const std::string drafted = document().text(), kept = web::tab_state(w.app());
  w.restart();
  keys(key::kEscape);
  web::restore_tab(w.app(), kept);
  ASSERT_EQ(w.app().part<Storytelling>().start(), nullptr);
  EXPECT_EQ(document().text(), drafted);
}

TEST_F(Keeping, ABrowsersTabGetsItsModeDrawingAndStoryBack) {
  draw();
  const drawn::Drawing drawing = draft().drawing();
  type_title("mine");
  for (const Action mode :
       {action::kStoryMode, action::kSetUpMode, action::kStepMode, action::kWatchMode}) {
    w.app().perform(mode);
    const Show shown = w.state().shown.mode();
    const std::string kept = web::tab_state(w.app());
    w.restart();
    keys(key::kEscape);
    web::restore_tab(w.app(), kept);
    w.play();
    EXPECT_EQ(w.state().shown.mode(), shown);
    EXPECT_EQ(draft().drawing(), drawing);
    EXPECT_EQ(document().title(), "mine");
    EXPECT_TRUE(w.app().part<SettingUp>().file().is_unsaved() &&
                w.app().part<SettingUp>().file().spares().empty());
  }
  web::restore_tab(w.app(), "draw\n1 99 \nn1");
  EXPECT_EQ(draft().drawing(), drawing);
}

// The program looks for unsaved work before its first frame sets the language.
TEST_F(Keeping, TheOffersFollowTheLanguage) {
  const words::LanguageScope restores(words::language());
  edit_lesson("mine.md");
  w.app().part<Storytelling>().toggle_focus("node n4");
  w.wait_a_second();
  w.restart();
  ASSERT_FALSE(offered().empty());
  w.state().language = words::Language::kChinese;
  w.h().frame(2);
  EXPECT_EQ(w.state().dialog.spares.front().detail, "刚才");
}

}  // namespace
}  // namespace ui
