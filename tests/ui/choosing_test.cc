// Choosing where a file goes: in the window's own list, and with a desktop that a test plays.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <thread>

#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/simulation/session/recording.h"
#include "app/support/files/whole_file.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

using FileAnswerKind = os::FileAnswer::Kind;

class ChoosingTest : public testing::Test {
 protected:
  ChoosingTest() {
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder + "deeper");
    std::ofstream(folder + "old.raftrec") << "mine";
    h.state().folder = folder;
    EXPECT_TRUE(h.session().act(sim::Crash{{2}}));
  }

  struct Played final : os::Chooser {
    explicit Played(ChoosingTest& of) : test(of) { ++test.open; }
    ~Played() override { --test.open; }
    os::FileAnswer poll() override { return std::exchange(test.answer, {}); }
    ChoosingTest& test;
  };
  void with_desktop() {
    h.app().choosing().set_desktop([this](const os::FileQuestion& question) {
      asked = question;
      return std::make_unique<Played>(*this);
    });
  }
  void perform(Action action) {
    h.app().perform(action);
    h.frame(4);
  }
  void reply(FileAnswerKind kind, const std::string& path = "") {
    ASSERT_EQ(open, 1);
    answer = {kind, path};
    h.frame(4);
  }
  void click(const std::string& name) {
    ASSERT_TRUE(h.click(name)) << name;
    h.frame(3);
  }
  void finish_export() {
    for (int i = 0; i < 6000 && h.state().own<ExportState>().running; ++i) {
      h.frame();
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
  }
  bool there(const std::string& name) const { return std::filesystem::exists(folder + name); }
  std::string old() const { return *files::read_file(folder + "old.raftrec", 1 << 20); }
  Dialog dialog() { return h.state().dialog.open; }

  std::string folder = testing::TempDir() + "choosing/";
  os::FileQuestion asked;
  os::FileAnswer answer;
  int open = 0;
  Harness h{with_leader(), 1440, 900};
};

TEST_F(ChoosingTest, SaveGoesIntoAFolderAndOpenBeginsThere) {
  perform(action::kSave);
  EXPECT_TRUE(h.draws("old.raftrec"));
  click("dialog.file:1");  // deeper/
  click("dialog.yes");
  EXPECT_TRUE(there("deeper/run.raftrec"));
  EXPECT_EQ(h.state().notice, "saved run.raftrec in " + folder + "deeper/");
  EXPECT_EQ(h.app().look().settings().folder, folder + "deeper");
  perform(action::kOpen);
  EXPECT_EQ(h.state().dialog.path, folder + "deeper/");
}

TEST_F(ChoosingTest, TypingReplacesTheNameAndAWholePathTheFolderToo) {
  perform(action::kSave);
  h.type("mine");
  h.key(key::kEnter);
  EXPECT_TRUE(there("mine.raftrec"));
  perform(action::kSaveAs);
  h.type(folder + "deeper//other.raftrec");
  EXPECT_EQ(h.state().dialog.path, folder + "deeper//other.raftrec");
  h.key(key::kEnter);
  EXPECT_TRUE(there("deeper/other.raftrec"));
}

TEST_F(ChoosingTest, AClickOnAFileDoesNotWriteOverIt) {
  perform(action::kSave);
  click("dialog.file:2");
  EXPECT_EQ(dialog(), Dialog::kSave);
  click("dialog.yes");
  EXPECT_EQ(dialog(), Dialog::kOverwrite);
  EXPECT_EQ(old(), "mine");
  click("dialog.yes");
  EXPECT_NE(old(), "mine");
}

TEST_F(ChoosingTest, SaveListsOnlyFilesOfItsKind) {
  std::ofstream(folder + "mine.scenario") << "tick\n";
  perform(action::kSave);
  EXPECT_TRUE(h.draws("old.raftrec"));
  EXPECT_FALSE(h.draws("mine.scenario"));
}

TEST_F(ChoosingTest, TheNameIsInSightInALongFolder) {
  h.state().folder = folder + std::string(100, 'x');
  std::filesystem::create_directories(h.state().folder);
  perform(action::kSave);
  h.frame(2);
  const std::optional<ImVec2> caret = imgui::caret();
  ASSERT_TRUE(caret);
  EXPECT_LT(caret->x, h.app().gui().widgets.find("dialog.path")->max.x);
  h.type("mine");
  EXPECT_EQ(h.state().dialog.path, h.state().folder + "/mine");
}

TEST_F(ChoosingTest, AFolderThatIsGoneIsForgotten) {
  h.state().folder = folder + "gone";
  perform(action::kSave);
  EXPECT_EQ(h.state().dialog.path, (std::filesystem::current_path() / "run.raftrec").string());
}

TEST_F(ChoosingTest, ALongListTurnsWithClicks) {
  for (char name = 'a'; name <= 'n'; ++name) std::ofstream(folder + name + ".scenario") << "tick\n";
  perform(action::kOpen);
  EXPECT_FALSE(h.draws("old.raftrec"));
  click("dialog.more");
  EXPECT_TRUE(h.draws("old.raftrec"));
  click("dialog.earlier");
  EXPECT_TRUE(h.draws("deeper/"));
}

TEST_F(ChoosingTest, ExportBrowsesInTheList) {
  perform(action::kExport);
  click("dialog.browse");
  click("dialog.no");
  EXPECT_EQ(dialog(), Dialog::kExport);
  click("dialog.browse");
  click("dialog.file:1");
  click("dialog.yes");
  finish_export();
  EXPECT_TRUE(there("deeper/run.html"));
  EXPECT_EQ(h.state().folder, folder + "deeper");
}

TEST_F(ChoosingTest, TheDesktopIsAskedWhileTimeGoesOn) {
  with_desktop();
  h.state().playing = true;
  perform(action::kSave);
  EXPECT_TRUE(asked.saving);
  EXPECT_EQ(asked.folder + asked.name, folder + "run.raftrec");
  const sim::Position before = h.session().position();
  h.frame(30);
  EXPECT_NE(h.session().position(), before);
  reply(FileAnswerKind::kChosen, folder + "old.raftrec");
  EXPECT_EQ(dialog(), Dialog::kNone) << "it has asked about overwriting itself";
  EXPECT_NE(old(), "mine");
  perform(action::kOpen);
  EXPECT_FALSE(asked.saving);
  reply(FileAnswerKind::kChosen, folder + "old.raftrec");
  EXPECT_EQ(open, 0);
}

TEST_F(ChoosingTest, AnEndingThatWeAddMayLeadToAFileThatNobodyWasAskedAbout) {
  with_desktop();
  perform(action::kSave);
  reply(FileAnswerKind::kChosen, folder + "old");
  EXPECT_EQ(dialog(), Dialog::kOverwrite);
  EXPECT_EQ(old(), "mine");
}

TEST_F(ChoosingTest, CancellingOnTheWayOutLosesNothing) {
  with_desktop();
  perform(action::kQuit);
  click("dialog.yes");
  reply(FileAnswerKind::kCancelled);
  EXPECT_EQ(dialog(), Dialog::kNone);
  EXPECT_TRUE(h.app().files().unsaved());
  perform(action::kSave);
  reply(FileAnswerKind::kChosen, folder + "new.raftrec");
  EXPECT_FALSE(h.state().quit) << "that wish was given up";
}

TEST_F(ChoosingTest, SavingOnTheWayOutGoesOn) {
  with_desktop();
  perform(action::kQuit);
  click("dialog.yes");
  reply(FileAnswerKind::kChosen, folder + "new.raftrec");
  EXPECT_TRUE(there("new.raftrec"));
  EXPECT_TRUE(h.state().quit);
}

TEST_F(ChoosingTest, TheListTakesOverFromADesktopThatFails) {
  with_desktop();
  perform(action::kSave);
  reply(FileAnswerKind::kFailed);
  click("dialog.yes");
  EXPECT_TRUE(there("run.raftrec"));
}

TEST_F(ChoosingTest, APlaceThatCannotBeWrittenIsToldInTheList) {
  with_desktop();
  perform(action::kSave);
  reply(FileAnswerKind::kChosen, folder + "gone/run.raftrec");
  EXPECT_EQ(dialog(), Dialog::kSave);
  EXPECT_NE(h.state().dialog.error.find("gone"), std::string::npos);
  EXPECT_TRUE(h.app().files().unsaved());
}

TEST_F(ChoosingTest, TheWindowCanCloseTheDesktopsDialog) {
  with_desktop();
  perform(action::kOpen);
  h.key(key::kEscape);
  EXPECT_EQ(open, 0);
  perform(action::kOpen);
  click("dialog.here");
  EXPECT_EQ(open, 0);
  EXPECT_TRUE(h.draws("old.raftrec"));
}

TEST_F(ChoosingTest, ExportAsksTheDesktopLast) {
  with_desktop();
  perform(action::kExport);
  click("share:The run as data");
  click("dialog.yes");
  EXPECT_EQ(asked.name, "run.json");
  reply(FileAnswerKind::kCancelled);
  EXPECT_EQ(dialog(), Dialog::kExport);
  click("dialog.yes");
  reply(FileAnswerKind::kChosen, folder + "facts.json");
  finish_export();
  EXPECT_EQ(h.state().own<ExportState>().written, folder + "facts.json");
}

TEST(FolderSetting, ComesBackAndCannotBringOtherSettings) {
  std::vector<std::string> remarks;
  Settings settings;
  settings.folder = "/srv/李/my runs";
  EXPECT_EQ(parse_settings(print_settings(settings), {}, remarks), settings);
  for (const char* name : {"/tmp/a\n[core]\ncommand = b", "/tmp/\xE9"}) {
    settings.folder = name;
    EXPECT_EQ(print_settings(settings), print_settings({}));
  }
}

}  // namespace
}  // namespace ui
