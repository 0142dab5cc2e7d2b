// The lecture editor, with real clicks and keys.
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/features/welcome/welcome.h"
#include "app/front_ends/window/shell/actions.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <string>
#include <vector>

#include "app/front_ends/window/state/settings.h"
#include "app/pictures/class_picture/exhibit.h"
#include "app/simulation/own_core/base64.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/library.h"
#include "tests/ui/lecture_editing.h"
#include "tests/ui/restartable.h"

namespace ui {
namespace {

class OwnLecture : public testing::Test {
 protected:
  using Titles = std::vector<std::string>;
  void TearDown() override { words::use_language(words::Language::kEnglish); }

  Harness& h() { return w_.h(); }
  LectureEditor& editor() { return w_.app().part<LectureEditor>(); }
  std::string path(const std::string& name) const { return w_.folder() + name; }
  void click(const std::string& name) {
    ASSERT_TRUE(h().click(name)) << name;
    h().frame(2);
  }
  void fill(const std::string& field, const std::string& text) {
    click(field);
    enter(text);
  }
  void enter(const std::string& text) {
    h().frame(3);
    h().replace(text);
    h().key(key::kEnter);
  }
  void write(const std::string& name, const std::string& bytes) const {
    std::filesystem::create_directories(std::filesystem::path(path(name)).parent_path());
    ASSERT_TRUE(files::write_file(path(name), bytes));
  }
  std::string read(const std::string& name) const {
    const Result<std::string> bytes = files::read_file(path(name), 1U << 20U);
    return bytes ? *bytes : bytes.error().message;
  }
  void begin(const std::string& choice = "welcome.new_lecture") {
    w_.app().part<Welcome>().open();
    h().frame(2);
    click("welcome.teach");
    click(choice);
  }
  void drop(const std::string& name) {
    w_.app().open_by_hand(path(name));
    h().frame(3);
  }
  void edit(const std::string& text) {
    write("a.playlist", text);
    begin();
    drop("a.playlist");
  }
  Titles titles() {
    Titles all;
    for (const auto& one : editor().draft().scenes()) all.push_back(one.title());
    return all;
  }
  // A PNG file of one pixel.
  static std::string picture() {
    return *own::from_base64(
        "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNoAAAAggCBd81ytgAAAABJRU5ErkJggg"
        "==");
  }
  // A story of four steps and eight minutes.
  static std::string own_story(const std::string& more = "") {
    return "---\ntitle: Outage\ngoal: G\nminutes: 8\n---\n\n## A\n\nOne.\n\n" + more +
           "\n\n## B\n\nTwo.\n\n## C\n\nThree.\n\n## D\n\nFour.\n";
  }

  Restartable w_{std::string("own-lecture-") +
                 testing::UnitTest::GetInstance()->current_test_info()->name()};
};

TEST_F(OwnLecture, IsMadeSavedAndTaughtWithoutATextEditor) {
  write("photos/our sites.png", picture());
  w_.app().commands().run({"tick 30"});
  w_.app().files().forgive();
  begin();
  fill("editor.title", "Week 6");
  w_.click("editor.add_title");
  w_.type("Why replicate?");
  w_.key(key::kEnter);
  w_.play();
  h().frame(2);
  fill("editor.add_current", "Our outage");
  click("editor.scene:1");
  fill("editor.add_picture", path("photos/our sites.png"));
  click("editor.search");
  h().type("snapshot");
  EXPECT_TRUE(h().has("editor.lesson:15-compaction-and-catch-up"));
  EXPECT_FALSE(h().has("editor.lesson:01-first-election"));
  h().replace("FIRST elec");
  click("editor.lesson:01-first-election");
  click("editor.optional");
  fill("editor.minutes:3", "14");
  fill("editor.planned", "20");
  EXPECT_TRUE(h().draws("3 min over") && h().draws("9 without the optional scene"));
  fill("editor.save", path("week.playlist"));
  EXPECT_EQ(read("week.playlist"),
            "title: Week 6\nminutes: 20\n2  Why replicate?\n2  \"our sites.png\"\n"
            "14? 01-first-election.md\n5  run.raftrec  Our outage\n");
  EXPECT_EQ(read("our sites.png"), picture());
  EXPECT_EQ(session::Session::open(path("run.raftrec"))->position(), h().session().position());

  click("editor.remove");
  click("editor.teach");
  ASSERT_NE(w_.app().part<Lecture>().playlist(), nullptr) << w_.state().notice;
  EXPECT_EQ(w_.app().part<Lecture>().playlist()->scenes.size(), 3U);
  click("notes.end");
  click("editor.undo");
  EXPECT_TRUE(h().draws("week.playlist · saved"));
  click("editor.back");
  click("welcome.own:1");
  EXPECT_EQ(w_.app().part<Lecture>().playlist()->scenes.size(), 4U);
  std::vector<std::string> remarks;
  EXPECT_EQ(parse_settings(print_settings(w_.app().look().settings()), {}, remarks).lectures,
            Titles{path("week.playlist")});
}

TEST_F(OwnLecture, ASlideIsTypedSurvivesAKillAndIsTaughtWithItsNotes) {
  write("sites.png", picture());
  edit("1 Why\n");
  click("editor.text:1");
  h().type("- **one** copy");
  h().key(key::kEnter);
  h().type("- two");
  click("editor.notes:1");
  h().type("Ask first");
  fill("editor.picture", path("sites.png"));
  h().frame(2);

  w_.restart();
  w_.app().perform(action::kRecover);
  h().frame(3);
  click("recover.open:1");
  click("editor.save");
  EXPECT_EQ(read("a.playlist"),
            "1  sites.png  Why\n   text: - **one** copy\n   text: - two\n   notes: Ask first\n");
  click("editor.teach");
  const auto* slide =
      picture::exhibit_in<picture::OwnSlide>(w_.app().part<Audience>().sight().content);
  ASSERT_NE(slide, nullptr);
  EXPECT_TRUE(slide->picture && slide->passages.at(0).paragraphs.size() == 2);
  EXPECT_TRUE(h().draws("two") && h().draws("Ask ") && h().draws("first"));
  click("notes.end");
  click("editor.no_picture");
  EXPECT_TRUE(editor().file().text().starts_with("1  Why\n   text: - **one**"));
}

TEST_F(OwnLecture, AllThatIsTypedIntoASlideIsUndoneAtOnce) {
  edit("1 Why\n");
  click("editor.text:1");
  h().type("one");
  h().type(" two");
  ASSERT_EQ(editor().draft().scenes()[0].scene.text, "one two");
  click("editor.undo");
  EXPECT_EQ(editor().file().text(), "1 Why\n");
}

TEST_F(OwnLecture, AnyTextOfASlideSurvivesSaving) {
  for (const std::string text : {"\n", " a\n\n  b \n", "# 1\n3 a.md\ntitle: x\nnotes: y",
                                 "a\rb\u2028c", "text: 共识\u3000？"}) {
    own_lecture::LectureDraft draft = *own_lecture::LectureDraft::read("1 T\n", "");
    draft.set_text(0, text);
    draft.set_notes(0, text);
    const auto back = lesson::parse_playlist(draft.text(), "");
    ASSERT_TRUE(back && back->scenes.size() == 1) << draft.text();
    const std::string meant = text.starts_with("a\r") ? "a\nb\nc" : text;
    EXPECT_EQ(back->scenes[0].text, meant);
    EXPECT_EQ(back->scenes[0].notes, meant);
  }
}

TEST_F(OwnLecture, TooMuchTextIsReportedInTheEditorAndNeverToTheClass) {
  std::string text = "1 Short\n text: a\n1 Long\n";
  for (int i = 0; i < 20; ++i) text += " text: - point " + std::to_string(i) + "\n";
  edit(text);
  const std::string advice = "Too much text. Shorten it, or make two slides";
  EXPECT_TRUE(h().draws("Too much text") && !h().draws(advice));
  click("editor.scene:2");
  EXPECT_TRUE(h().draws(advice));
  click("editor.teach");
  h().key(key::kPageDown);
  h().key(key::kF11);
  EXPECT_TRUE(h().draws("point 19") && w_.state().notice.empty());
  for (const Fonts::Drawn& one : h().drawn()) EXPECT_EQ(one.text.find("much"), std::string::npos);
}

TEST_F(OwnLecture, DroppedPagesComeInTheirOrderAndAreUndoneAtOnce) {
  for (const char* name : {"Slide10.png", "Slide2.png", "Slide1.png"}) write(name, picture());
  write("Slide3.png", "no picture");
  edit("1 A\n1 B\n");
  open_dropped_files(
      w_.app(), {path("Slide10.png"), path("Slide3.png"), path("Slide2.png"), path("Slide1.png")});
  EXPECT_EQ(titles(), (Titles{"A", "Slide1", "Slide2", "Slide10", "B"}));
  EXPECT_TRUE(w_.state().notice.starts_with("1 of 4 files were not added: " + path("Slide3.png")))
      << w_.state().notice;
  h().frame(2);
  click("editor.undo");
  EXPECT_EQ(titles(), (Titles{"A", "B"}));
}

TEST_F(OwnLecture, PlayARunBeginsANewRunAlsoAfterALesson) {
  edit("5 07-heal.md\n");
  click("editor.teach");
  click("notes.end");
  ASSERT_GT(h().session().tip().events, 100U);
  click("editor.play_run");
  EXPECT_TRUE(h().has("way_back.add"));
  EXPECT_EQ(h().session().tip().at.millis, 0U);
  EXPECT_EQ(h().view().config.client_timeout, sim::ticks(8));
}

TEST_F(OwnLecture, ItsFileOffersThePlaceAtWhichItWasLeftInTheEditor) {
  edit("1 A\n1 B\n1 C\n");
  click("editor.teach");
  h().key(key::kPageDown);
  click("notes.end");
  Lecture& lecture = w_.app().part<Lecture>();
  ASSERT_TRUE(lecture.open(path("a.playlist")));
  ASSERT_TRUE(lecture.offered_stop());
  EXPECT_EQ(lecture.offered_stop()->place.scene, 1U);
}

TEST_F(OwnLecture, ACopyOfTheChineseLectureHasItsChineseDiagrams) {
  words::use_language(words::Language::kChinese);
  EXPECT_TRUE(lesson::shipped_file("pictures/roles.png").ends_with("zh/pictures/roles.png"));
}

TEST_F(OwnLecture, ScenesMoveWithTheirCommentsByMouseAndKeys) {
  const std::string text = "# Monday\nTitle:  T\n1 A\n# about B\n2    B\nroom: 12\n3 C\n# end\n";
  edit(text);
  const auto grip = [&](const char* name) {
    const ImVec2 corner = w_.app().gui().widgets.find(name)->min;
    return ImVec2{corner.x + 20, corner.y + 20};
  };
  h().drag(grip("editor.scene:1"), grip("editor.scene:3"));
  EXPECT_EQ(titles(), (Titles{"B", "C", "A"}));
  press_with_alt(h(), key::kUp);
  h().key('S', true);
  EXPECT_EQ(read("a.playlist"),
            "# Monday\nTitle:  T\n# about B\n2    B\n1 A\nroom: 12\n3 C\n# end\n");
  fill("editor.name", "Several letters");
  for (int i = 0; i < 3; ++i) h().key('Z', true);
  EXPECT_EQ(editor().file().text(), text);
  click("editor.comment");
  h().key('S', true);
  EXPECT_TRUE(lesson::load_playlist(path("a.playlist")));
}

TEST_F(OwnLecture, MinutesFollowTheStepsUntilOneIsTyped) {
  write("s.md", own_story());
  edit("6 s.md step 2\n");
  click("editor.show:3");
  EXPECT_EQ(editor().file().text(), "minutes: 6\n4  s.md omit 1,3\n");
  fill("editor.minutes:1", "6");
  click("editor.show:4");
  click("editor.show:2");  // the last step stays
  EXPECT_EQ(editor().file().text(), "6  s.md omit 1,3,4\n");
  EXPECT_TRUE(h().draws("Your story · s.md · 3 steps left out"));
}

TEST_F(OwnLecture, ThePreviewIsOfTheChosenStepAndAsksOnlyWhatIsKept) {
  edit("5 06-leader-in-the-minority\n");
  const auto previewed = [&] {
    const presenting::Sight* sight = editor().preview_of(editor().draft().scenes()[0])->of_step(0);
    return sight == nullptr ? story::Scene{.step = SIZE_MAX}
                            : sight->deck->outline().scenes[sight->press];
  };
  EXPECT_EQ(previewed().kind, story::SceneKind::kQuestion);
  click("editor.ask:1");
  EXPECT_NE(previewed().kind, story::SceneKind::kQuestion);
  EXPECT_EQ(previewed().step, 0U);
  EXPECT_TRUE(editor().file().text().ends_with(" omit 1?\n"));
  EXPECT_TRUE(h().draws("Lesson 6 · 1 question left out") && h().draws("not asked"));
}

TEST_F(OwnLecture, AnyTitleSurvivesSaving) {
  write("r.scenario", "tick 2\n");
  write("s.md", own_story());
  const auto first = own_lecture::LectureDraft::read(
      "1 T\n1 s.md\n1 r.scenario\n1 r.scenario at tick:1\n", path("a.playlist"));
  for (const std::string title :
       {"fig.png", "README.md is wrong", "01-first-election", "step by step", "omit 3", "at last",
        "# 1", "heading: x", "\"a b.md\"", "title: 共识？", "notes.pdf", "\\ ' \""}) {
    own_lecture::LectureDraft draft = *first;
    for (std::size_t i = 0; i < 4; ++i) draft.rename(i, title);
    write("a.playlist", draft.text());
    const auto back = lesson::load_playlist(path("a.playlist"));
    ASSERT_TRUE(back && back->warnings.empty()) << draft.text();
    for (std::size_t i = 0; i < 4; ++i) {
      EXPECT_EQ(back->scenes[i].title, title);
      EXPECT_EQ(back->scenes[i].file + back->scenes[i].at,
                first->scenes()[i].scene.file + first->scenes()[i].scene.at);
    }
  }
}

TEST_F(OwnLecture, SaveCopiesAStorysPicturesAndOverwritesNothing) {
  write("in/s.md", own_story("![sites](art/p.png)"));
  write("in/art/p.png", picture());
  write("in/9\u202FAM.png", picture());
  write("out/art/p.png", "another");
  write("out/9 AM.png", "another");
  begin();
  drop("in/s.md");
  drop("in/9\u202FAM.png");
  click("editor.optional");
  fill("editor.save", path("out/a.playlist"));
  click("editor.undo");
  click("editor.save");
  EXPECT_EQ(read("out/a.playlist"), "minutes: 50\n8  s-2/s.md\n2  \"9 AM-2.png\"\n");
  EXPECT_EQ(read("out/s-2/art/p.png"), picture());
  EXPECT_EQ(read("out/art/p.png") + read("out/9 AM.png"), "anotheranother");
}

TEST_F(OwnLecture, TakesTheOpenStoryWithItsUnsavedWordsAndItsPicture) {
  write("in/s.md", own_story("![sites](p.png)"));
  write("in/p.png", picture());
  ASSERT_TRUE(w_.app().part<Storytelling>().file().open(path("in/s.md")));
  w_.app().part<Storytelling>().show();
  h().frame(3);
  fill("story.step_title", "Zebra");
  begin();
  click("editor.add_current");
  click("editor.lesson:01-first-election");
  write("01-first-election.md", own_story());
  fill("editor.save", path("a.playlist"));
  EXPECT_NE(read("outage.md").find("Zebra"), std::string::npos);
  EXPECT_EQ(read("p.png"), picture());
  EXPECT_NE(w_.state().notice.find("its own 01-first-election.md"), std::string::npos);
  write("other/s.md", "");
  ASSERT_TRUE(w_.app().part<Storytelling>().file().save(path("other/s.md")));
  EXPECT_EQ(read("other/p.png"), picture());
}

TEST_F(OwnLecture, LeadsToARunAndItsStoryAndBack) {
  w_.app().files().begin(started());
  edit("1 A\n");
  click("editor.add_current");
  EXPECT_EQ(titles(), Titles{"A"}) << "nothing has happened in the run";
  click("editor.play_run");
  w_.app().commands().run({"tick 30", "put x 1", "tick 9"});
  fill("way_back.add", "Mine");
  click("editor.step:2");
  const own_lecture::ScenePreview& presses = *editor().preview_of(editor().draft().scenes().at(1));
  EXPECT_FALSE(presses.of_step(presses.size() - 2)->content.clients.empty()) << "the write";
  EXPECT_TRUE(w_.app().files().would_be_lost());
  click("editor.save");
  EXPECT_FALSE(w_.app().files().would_be_lost());
  click("editor.make_story");
  w_.h().draft_everything();
  click("way_back.add");
  ASSERT_EQ(titles().size(), 3U) << w_.state().notice;
  EXPECT_EQ(editor().draft().scenes()[2].facts->kind, own_lecture::SceneFacts::Kind::kStory);
}

TEST_F(OwnLecture, TheSlidesOfAShippedLessonAreEditedOnACopyAndTaughtWithTheirOwnNotes) {
  const std::string lesson = lesson::shipped_file("01-first-election.md");
  const std::string shipped = *files::read_file(lesson, lesson::kMaxLessonBytes);
  edit("6 01-first-election.md omit 7\n");
  click("editor.edit_slides");
  click("way_back.return");
  EXPECT_EQ(editor().file().text(), "6 01-first-election.md omit 7\n") << "nothing was edited";

  click("editor.step:6");
  click("editor.edit_slides");
  EXPECT_EQ(w_.app().part<Storytelling>().step(), 5U);
  click("story.for:Notes");
  click("story.slide_notes:2");
  h().type("Zebra");
  click("way_back.return");
  ASSERT_TRUE(editor().is_shown());
  EXPECT_FALSE(w_.app().part<Storytelling>().file().would_be_lost());
  click("editor.undo");
  EXPECT_EQ(editor().file().text(), "6 01-first-election.md omit 7\n");
  w_.app().perform(action::kRedo);
  click("editor.save");
  EXPECT_EQ(read("a.playlist"), "6  first-election.md omit 7\n") << w_.state().notice;
  EXPECT_EQ(*files::read_file(lesson, lesson::kMaxLessonBytes), shipped);

  click("editor.teach");
  Lecture& lecture = w_.app().part<Lecture>();
  std::vector<story::SceneKind> with_note;
  for (std::size_t press = 0; press < lecture.now()->script().presses.size(); ++press) {
    ASSERT_TRUE(lecture.go_to(0, press));
    h().frame(2);
    if (h().draws("Zebra")) with_note.push_back(lecture.now()->press().kind());
  }
  EXPECT_EQ(with_note, std::vector{story::SceneKind::kQuestion});
}

TEST_F(OwnLecture, ItsOwnLessonIsEditedInPlaceAndKeepsItsOmittedSteps) {
  write("s.md", own_story());
  edit("1 A\n7 s.md omit 3\n");
  click("editor.scene:2");
  h().key(key::k1 + 3, true);
  h().frame(2);
  Storytelling& story = w_.app().part<Storytelling>();
  ASSERT_TRUE(w_.state().shown.has(Show::kStory));
  ASSERT_EQ(story.document()->title(), "Outage");
  const std::string longer = own_story("## New\n\nMore.");
  ASSERT_TRUE(story.edit([&](story::Document& one) { return one.set_text(longer); }));
  click("way_back.return");
  EXPECT_EQ(read("s.md"), longer);
  EXPECT_EQ(editor().file().text(), "1 A\n7  s.md omit 4\n");

  // A file that another program has changed meanwhile is not replaced.
  click("editor.edit_slides");
  write("s.md", own_story("Theirs."));
  fill("story.step_title", "Mine");
  click("way_back.return");
  EXPECT_EQ(read("s.md"), own_story("Theirs."));
  EXPECT_EQ(editor().draft().scenes()[1].facts->steps.at(0).title, "Mine");
}

TEST_F(OwnLecture, StorysKeyOpensTheChosenRunAlsoBesideAnUnsavedStory) {
  write("s.md", own_story());
  write("r.scenario", "nodes 3\ncampaign n2\nuntil converged\ncrash n2\ntick 30\n");
  edit("1 A\n2 s.md\n3 r.scenario\n");
  h().key(key::k1 + 3, true);
  EXPECT_TRUE(editor().is_shown());
  EXPECT_EQ(w_.state().notice, "A slide of your own is edited here, and not in Story");
  Storytelling& story = w_.app().part<Storytelling>();
  ASSERT_TRUE(story.open(path("s.md")));
  ASSERT_TRUE(story.edit([](story::Document& one) { return one.set_text(own_story("More.")); }));
  click("editor.scene:3");
  h().key(key::k1 + 3, true);
  h().frame(2);
  EXPECT_NE(story.start(), nullptr) << w_.state().notice;
  EXPECT_EQ(h().view().nodes.size(), 3U);
  EXPECT_TRUE(h().has("way_back.add"));
}

TEST_F(OwnLecture, AsksBeforeItLosesAnythingAndSurvivesAKill) {
  edit("1 A\n");
  fill("editor.add_current", "Mine");
  click("editor.origin");
  click("editor.origin:empty");
  EXPECT_EQ(w_.state().dialog.open, Dialog::kUnsaved);
  h().key(key::kEscape);
  h().key(key::kEscape);
  click("welcome.draft");
  w_.app().perform(action::kQuit);
  EXPECT_EQ(w_.state().dialog.unsaved_question, "Save the lecture “a”?");

  w_.restart();
  w_.app().perform(action::kRecover);
  h().frame(3);
  click("recover.open:1");
  ASSERT_EQ(titles(), (Titles{"A", "Mine"}));
  EXPECT_EQ(editor().problem_of(editor().draft().scenes()[1]), "");
  write("a.playlist", "1 Changed outside\n");
  click("editor.save");
  EXPECT_EQ(w_.state().dialog.open, Dialog::kOverwrite);
  EXPECT_EQ(read("a.playlist"), "1 Changed outside\n");
}

TEST_F(OwnLecture, AMissingFileIsNamedAndCanBeSupplied) {
  edit("1 A\n7 s.md omit 2\n");
  EXPECT_TRUE(h().draws("s.md is missing"));
  click("editor.teach");
  EXPECT_EQ(w_.state().notice, "there is no file " + path("s.md"));
  write("no.png", "text");
  drop("no.png");
  EXPECT_NE(w_.state().notice.find("no.png"), std::string::npos);
  write("moved/s.md", own_story());
  drop("moved/s.md");
  click("editor.save");
  EXPECT_EQ(read("a.playlist"), "1 A\n7 s.md omit 2\n");
  EXPECT_EQ(read("s.md"), own_story());
}

TEST_F(OwnLecture, AFrameMakesOnePreviewAndALongRunIsNotPlayedToItsEnd) {
  write("long.scenario", "tick 900000\n");
  write("a.playlist", "1 A\n1 long.scenario\n");
  begin();
  w_.app().open_by_hand(path("a.playlist"));
  const own_lecture::DraftScene& run = editor().draft().scenes().at(1);
  h().frame();
  EXPECT_TRUE(editor().preview_of(run) == nullptr && w_.app().moving());
  h().frame();
  EXPECT_NE(editor().preview_of(run)->thumbnail(), nullptr);
}

TEST_F(OwnLecture, ShippedLessonsFollowTheLanguageAndWarningsComeAtTheStart) {
  write("a.playlist", "1 gone.png\n6 01-first-election\n");
  ASSERT_TRUE(w_.app().open_file(path("a.playlist")));
  EXPECT_NE(w_.state().notice.find(path("gone.png")), std::string::npos);
  w_.app().perform(action::kChinese);
  h().frame(2);
  EXPECT_TRUE(lesson::is_translation(w_.app().part<Lecture>().playlist()->scenes[1].shipped));
}

TEST(LectureEditorScreen, HasNoWordsOverWordsInSmallWindowsOrInChinese) {
  for (const ImVec2 size : {ImVec2{1024, 768}, ImVec2{390, 760}}) {
    Harness h(started(), size.x, size.y);
    for (const Action language : {action::kChinese, action::kEnglish}) {
      h.app().perform(language);
      h.frame();
      h.app().part<Welcome>().open_lectures();
      h.frame(2);
      ASSERT_TRUE(h.click("welcome.lecture:lecture:edit"));
      ASSERT_TRUE(h.frames_until(50, [&] { return !h.app().part<LectureEditor>().busy(); }));
      EXPECT_EQ(h.app().part<LectureEditor>().draft().minutes(), 50U);
      ASSERT_TRUE(h.click("editor.scene:4"));
      for (const std::string tab : {"Add", "Scenes", "This scene"}) {
        h.click("editor.tab:" + tab);
        for (const std::string pane :
             {"top", "adding", "lessons", "scenes_head", "scenes", "chosen", "steps", "time"})
          EXPECT_EQ(h.words_over_words("###editor." + pane), std::vector<std::string>{}) << size.x;
      }
      EXPECT_TRUE(h.has("editor.save") && h.has("editor.undo") && h.has("editor.show:1"));
    }
  }
}

}  // namespace
}  // namespace ui
