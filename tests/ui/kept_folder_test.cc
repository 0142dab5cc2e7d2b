// Keeping the databases in a folder, opening such a folder, and File > Open recent.
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <thread>

#include "app/addons/own_raft/window/own_cores.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/front_ends/window/state/keeping.h"
#include "app/front_ends/window/state/recent.h"
#include "app/front_ends/window/state/settings.h"
#include "app/simulation/session/folder_boot.h"
#include "storage/plain_database.h"
#include "tests/source_tree.h"
#include "tests/ui/restartable.h"

namespace ui {
namespace {

class KeptFolderInWindow : public testing::Test {
 protected:
  Harness& h() { return window.h(); }
  UiState& state() { return window.state(); }
  auto& keeping() { return window.app().files().keeping(); }
  void until(const std::function<bool()>& holds) {
    ASSERT_TRUE(h().frames_until(3000, [&] {
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
      return holds();
    })) << state().notice;
    h().frame(2);
  }
  void rest() {
    h().settle();
    h().frame();
    until([&] { return !keeping().busy(); });
  }
  void write(const std::string& value) {
    state().playing = false;
    window.app().commands().run({"until leader any within 99", "put x " + value, "tick 15"});
    ASSERT_EQ(state().console.error, "");
  }
  void keep() {
    window.app().perform(action::kKeepFolder);
    h().frame(3);
    ASSERT_TRUE(h().click("dialog.yes"));
    rest();
  }
  void open(const std::string& path) {
    window.app().files().forgive();
    window.app().open_by_hand(path);
    h().frame(3);
  }
  static std::string x_of(const sim::ClusterView& view) {
    const kv::Rows& rows = *view.nodes.front().rows;
    return rows.contains("x") ? rows.at("x").value : "nothing";
  }
  std::string x_in_folder() const {
    const std::string copy = window.folder() + "copy";
    std::filesystem::remove_all(copy);
    std::filesystem::copy(folder, copy);
    auto run = session::boot_folder(copy);
    return run ? x_of(run->view()) : run.error().message;
  }
  void start_again() {
    window.restart();
    window.app().perform(action::kEscape);
    state().kept.start = folder;
    window.app().begin_first_start();
    h().frame(3);
    if (state().dialog.open == Dialog::kRecover) window.app().perform(action::kEscape);
    h().frame(3);
  }
  void answer(const std::string& button) {
    ASSERT_EQ(state().dialog.open, Dialog::kFolderTrouble);
    window.app().files().forgive();
    state().playing = false;
    ASSERT_TRUE(h().click(button));
    state().playing = false;
    rest();
  }
  void SetUp() override {
    state().welcome_open = false;
    write("1");
  }
  void TearDown() override { disk_hangs = false; }

  std::atomic<bool> disk_hangs = false;
  std::atomic<int> disk_error = 0, disk_calls = 0;
  Restartable window{"kept_folder"};
  std::string folder = usual_path(window.folder() + "my-cluster");
};

TEST_F(KeptFolderInWindow, ThePaletteFindsItAndTheFolderFollowsTheEnd) {
  h().key('P', true);
  h().frame(2);
  h().type("sqlite");
  h().key(key::kEnter);
  h().frame(3);
  ASSERT_EQ(state().dialog.open, Dialog::kKeepFolder);
  h().key(key::kEnter);
  rest();
  EXPECT_EQ(state().dialog.open, Dialog::kNone);
  EXPECT_EQ(x_in_folder(), "1");
  write("2");
  window.app().perform(action::kToStart);
  rest();
  EXPECT_EQ(x_of(h().view()), "nothing");
  EXPECT_EQ(x_in_folder(), "2");
  write("3");
  rest();
  EXPECT_EQ(x_in_folder(), "3");
  window.app().playback().open_branch(0);
  rest();
  EXPECT_EQ(x_in_folder(), "2");
}

TEST_F(KeptFolderInWindow, ARunFromAFolderIsAsCalmAsANewOne) {
  keep();
  open(folder);
  EXPECT_EQ(h().view().network_preset, "perfect");
  EXPECT_EQ(h().view().config.client_timeout, sim::ticks(8));
  EXPECT_FALSE(window.app().files().unsaved());
}

TEST_F(KeptFolderInWindow, ItFollowsAnEditedTextButNoTrial) {
  keep();
  window.app().perform(action::kStepMode);
  Scripting& scripting = window.app().part<Scripting>();
  scripting.type(scripting.whole_text().find("x 1"), 3, "x 2");
  rest();
  EXPECT_EQ(x_in_folder(), "2");
  scripting.carry_out({InScript::What::kTryWithout, scripting.line_count() - 1});
  rest();
  EXPECT_EQ(x_of(h().view()), "nothing");
  EXPECT_EQ(x_in_folder(), "2");
}

TEST_F(KeptFolderInWindow, TheNodePageSaysWhatTheFolderHas) {
  open_table(state(), {2}, "kv");
  h().frame(3);
  EXPECT_TRUE(h().draws("The databases are on simulated disks."));
  ASSERT_TRUE(h().click("disk.keep"));
  h().frame(3);
  ASSERT_TRUE(h().click("dialog.yes"));
  rest();
  EXPECT_TRUE(h().draws("The databases are kept in my-cluster."));
  window.app().perform(action::kToStart);
  rest();
  EXPECT_TRUE(h().draws("my-cluster has the databases of the run's end."));
  EXPECT_EQ(x_in_folder(), "1");
  window.app().perform(action::kToTip);
  rest();
  window.app().commands().run({"disk n2 rot log 2"});
  rest();
  write("2");
  rest();
  EXPECT_EQ(state().notice,
            "The database of n2 is damaged. The folder keeps the last sound databases.");
  EXPECT_FALSE(h().draws("The databases are kept in my-cluster."));
  EXPECT_EQ(x_in_folder(), "1");
  ASSERT_TRUE(h().click("disk.stop_keeping"));
  rest();
  EXPECT_TRUE(h().has("disk.keep"));
}

TEST_F(KeptFolderInWindow, FramesGoOnWhileTheDiskHangsOrIsFull) {
  keeping().watch_steps([this] {
    ++disk_calls;
    while (disk_hangs) std::this_thread::sleep_for(std::chrono::milliseconds(1));
    return disk_error.load();
  });
  keep();
  disk_error = ENOSPC;
  write("2");
  until([&] { return !state().kept.trouble.empty(); });
  EXPECT_EQ(state().notice,
            "The folder's disk is full. Free some space. The folder is not up to date.");
  disk_error = 0;
  rest();
  EXPECT_TRUE(state().kept.trouble.empty());
  EXPECT_EQ(x_in_folder(), "2");

  disk_hangs = true;
  disk_calls = 0;
  write("3");
  state().playing = true;
  until([&] { return disk_calls > 0; });
  write("4");
  ASSERT_TRUE(window.app().files().start(2, 3));
  h().frame(3);
  EXPECT_EQ(x_in_folder(), "2");
  disk_hangs = false;
  rest();
  EXPECT_EQ(x_in_folder(), "4");
}

TEST_F(KeptFolderInWindow, AnotherRunReplacesTheDatabasesOnlyAfterAQuestion) {
  keep();
  ASSERT_TRUE(window.app().files().start(2, 3));
  write("2");
  keep();
  ASSERT_EQ(state().kept.occupied, folder);
  h().key(key::kEnter);
  rest();
  EXPECT_EQ(x_in_folder(), "1");
  keep();
  ASSERT_TRUE(h().click("keep.replace"));
  rest();
  EXPECT_EQ(x_in_folder(), "2");
  EXPECT_FALSE(std::filesystem::exists(folder + "/n4.sqlite"));
}

TEST_F(KeptFolderInWindow, ADatabaseOffersItsFolderWhichChangesOnlyOnceItIsKept) {
  keep();
  const session::FolderContents before = session::contents_of_folder(folder);
  open(folder + "/n2.sqlite");
  ASSERT_EQ(state().dialog.open, Dialog::kOfferFolder);
  ASSERT_TRUE(h().click("dialog.yes"));
  EXPECT_EQ(state().opened, "my-cluster");
  EXPECT_EQ(x_of(h().view()), "1");
  write("2");
  rest();
  EXPECT_EQ(session::contents_of_folder(folder), before);
  keep();
  EXPECT_EQ(x_in_folder(), "2");
  // The journal has the databases too.
  const sim::Digest digest = h().session().cluster().digest();
  window.restart();
  std::filesystem::remove_all(folder);
  ASSERT_EQ(state().dialog.spares.size(), 1u);
  ASSERT_TRUE(window.app().files().recover(state().dialog.spares.front().path));
  EXPECT_EQ(h().session().cluster().digest(), digest);
}

TEST_F(KeptFolderInWindow, ASecondWindowIsToldAndKeepsItsRun) {
  const auto first = session::FolderWriter::open(folder);
  keep();
  EXPECT_TRUE(state().dialog.error.starts_with("Another window or run uses this folder."));
  window.app().perform(action::kEscape);
  open(folder);
  EXPECT_TRUE(state().notice.starts_with(folder + ": is in use")) << state().notice;
  EXPECT_EQ(x_of(h().view()), "1");
  EXPECT_TRUE(std::filesystem::is_empty(folder));
}

TEST_F(KeptFolderInWindow, TheNextStartGoesOnUntilTheUserStops) {
  keep();
  std::vector<std::string> remarks;
  const Settings saved =
      parse_settings(print_settings(window.app().look().settings()), {}, remarks);
  window.restart();
  window.app().perform(action::kEscape);
  window.app().look().adopt(saved);
  window.app().begin_first_start();
  EXPECT_EQ(state().dialog.open, Dialog::kRecover);
  window.app().perform(action::kEscape);
  EXPECT_EQ(x_of(h().view()), "1");
  EXPECT_EQ(state().recent, std::vector{folder + "/"});
  write("2");
  rest();
  window.app().perform(action::kKeepFolder);
  h().frame(3);
  ASSERT_TRUE(h().click("keep.stop"));
  write("3");
  rest();
  EXPECT_EQ(x_in_folder(), "2");
  EXPECT_EQ(window.app().look().settings().start_folder, "");
  keep();  // they are this run's own, so nobody is asked
  EXPECT_EQ(x_in_folder(), "3");
}

TEST_F(KeptFolderInWindow, TheNextStartAsksBeforeAnUpdateReplacesABackup) {
  keep();
  const std::string backup = window.folder() + "backup";
  std::filesystem::copy(folder, backup);
  {
    const storage::DatabaseLook tool = *storage::DatabaseLook::look(folder + "/n3.sqlite");
    write("2");
    EXPECT_NE(keeping().finish(h().session()), "");
  }
  using enum std::filesystem::copy_options;
  std::filesystem::copy(backup, folder, recursive | overwrite_existing);
  const session::FolderContents restored = session::contents_of_folder(folder);
  start_again();
  EXPECT_EQ(session::contents_of_folder(folder), restored);
  answer("dialog.yes");
  EXPECT_EQ(x_of(h().view()), "1");
  EXPECT_EQ(state().kept.folder, folder);
  EXPECT_EQ(x_of(session::boot_folder(folder + "/set-aside")->view()), "2");
}

TEST_F(KeptFolderInWindow, AnIdleWindowReportsARemovedDatabase) {
  keep();
  ASSERT_TRUE(window.app().watches_files());
  EXPECT_FALSE(window.app().look_at_files());
  std::filesystem::remove(folder + "/n2.sqlite");
  for (int tries = 0; tries < 3000 && !window.app().look_at_files(); ++tries)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  h().frame();
  EXPECT_EQ(state().notice, "A database was removed from the folder, and is now written again");
  EXPECT_EQ(x_in_folder(), "1");
}

TEST_F(KeptFolderInWindow, AMinorityStartsWithoutItsDisksOnlyIfTheUserAgrees) {
  keep();
  keeping().finish(h().session());
  std::filesystem::remove(folder + "/n1.sqlite");
  open(folder);
  answer("dialog.no");
  EXPECT_FALSE(std::filesystem::exists(folder + "/n1.sqlite"));
  open(folder);
  answer("dialog.yes");
  EXPECT_EQ(state().opened, "my-cluster");
  EXPECT_EQ(x_of(h().view()), "1");
}

TEST_F(KeptFolderInWindow, FilesOfTwoRunsOpenOnlyToLook) {
  keep();
  ASSERT_TRUE(window.app().files().start(2, 5));
  write("2");
  rest();
  ASSERT_TRUE(window.app().files().save_database({3}, folder + "/n3.sqlite"));
  const session::FolderContents mixed = session::contents_of_folder(folder);
  start_again();
  EXPECT_EQ(state().kept.question.kind, session::FolderTrouble::Kind::kMixed);
  answer("folder.open_mixed");
  EXPECT_EQ(state().opened, "my-cluster");
  EXPECT_EQ(state().kept.folder, "");
  state().kept.source = folder;
  keep();
  EXPECT_EQ(state().kept.occupied, folder);
  EXPECT_EQ(session::contents_of_folder(folder), mixed);
}

TEST_F(KeptFolderInWindow, TheNextStartAsksIfAMajorityComesFromABackup) {
  keep();
  const std::string backup = window.folder() + "backup";
  std::filesystem::copy(folder, backup);
  write("2");
  keeping().finish(h().session());
  for (const char* name : {"/n1.sqlite", "/n2.sqlite", "/n3.sqlite"})
    std::filesystem::rename(backup + name, folder + name);
  const session::FolderContents restored = session::contents_of_folder(folder);
  start_again();
  ASSERT_EQ(state().dialog.open, Dialog::kFolderTrouble);
  EXPECT_EQ(state().kept.question.kind, session::FolderTrouble::Kind::kMixed);
  EXPECT_EQ(session::contents_of_folder(folder), restored);
}

TEST_F(KeptFolderInWindow, TheQuestionShowsTheNameAtTheEndOfALongPath) {
  keep();
  keeping().finish(h().session());
  const std::string deep = window.folder() + std::string(80, 'a') + "/week-7";
  std::filesystem::create_directories(deep);
  std::filesystem::copy(folder, deep);
  std::filesystem::remove(deep + "/n1.sqlite");
  open(deep);
  ASSERT_EQ(state().dialog.open, Dialog::kFolderTrouble);
  EXPECT_TRUE(h().draws("week-7"));
}

TEST_F(KeptFolderInWindow, AStartFolderIsForgottenOnlyIfItWasDeleted) {
  state().kept.start = window.folder() + "drive/my-cluster";
  EXPECT_FALSE(window.app().files().open_start_folder());
  EXPECT_NE(state().kept.start, "");
  state().kept.start = folder;
  EXPECT_FALSE(window.app().files().open_start_folder());
  EXPECT_EQ(state().kept.start, "");
}

TEST_F(KeptFolderInWindow, AnOwnCoreKeepsAFolderButNeverStartsByItself) {
  const std::string core = "python3 '" + in_source_tree("assets/cores/raft.py") + "'";
  ASSERT_TRUE(window.app().part<OwnCores>().start(core, 1, 3));
  write("2");
  keep();
  EXPECT_EQ(state().kept.start, "");
  ASSERT_TRUE(window.app().open_file(folder, session::AtEnd{}, core));
  EXPECT_NE(h().view().config.program, nullptr);
  EXPECT_EQ(x_of(h().view()), "2");
}

TEST_F(KeptFolderInWindow, TheFileDialogChoosesAndOpensAFolder) {
  window.app().perform(action::kKeepFolder);
  h().frame(3);
  ASSERT_TRUE(h().click("keep.start") && h().click("dialog.browse"));
  h().frame(4);
  h().type("other");
  h().key(key::kEnter);
  h().frame(3);
  ASSERT_TRUE(h().click("dialog.yes"));
  rest();
  EXPECT_EQ(state().kept.folder, usual_path(window.folder() + "other"));
  EXPECT_EQ(state().kept.start, "");
  ASSERT_TRUE(window.app().files().start(2, 3));
  h().key('O', true);
  h().frame(4);
  h().type("other");
  h().key(key::kEnter);
  EXPECT_EQ(x_of(h().view()), "1");
}

TEST_F(KeptFolderInWindow, FileListsRecentRunsScenariosAndFolders) {
  EXPECT_NE(window.app().why_off(action::kRecent), "");
  keep();
  ASSERT_TRUE(window.app().files().save(window.folder() + "a.raftrec"));
  std::ofstream(window.folder() + "b.scenario") << "tick\n";
  open(window.folder() + "b.scenario");
  open(window.folder() + "missing.scenario");
  for (const char* oldest : {"my-cluster", "a.raftrec", "b.scenario"}) {
    ASSERT_TRUE(h().click("menu:File") && h().click("file.recent"));
    h().frame(2);
    EXPECT_TRUE(h().draws("my-cluster/") && !h().has("menu.recent:3"));
    ASSERT_TRUE(h().click("menu.recent:2"));
    EXPECT_EQ(state().opened, oldest);
  }
}

TEST_F(KeptFolderInWindow, ABrowserKeepsNoFolder) {
  state().in_browser = true;
  EXPECT_EQ(window.app().why_off(action::kKeepFolder), "A browser cannot keep a folder");
}

TEST_F(KeptFolderInWindow, TheQuestionBeforeQuittingSaysWhetherTheFolderIsUpToDate) {
  keep();
  window.app().perform(action::kQuit);
  h().frame(3);
  ASSERT_EQ(state().dialog.open, Dialog::kUnsaved);
  EXPECT_TRUE(h().draws("The databases stay in their folder."));
  ASSERT_TRUE(h().click("dialog.no"));
  write("2");
  window.app().commands().run({"disk n2 rot log 2", "tick"});
  rest();
  window.app().perform(action::kQuit);
  h().frame(3);
  ASSERT_EQ(state().dialog.open, Dialog::kUnsaved);
  EXPECT_FALSE(h().draws("The databases stay in their folder."));
}

}  // namespace
}  // namespace ui
