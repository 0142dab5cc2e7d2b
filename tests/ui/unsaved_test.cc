// What no file holds is not thrown away without a question, whichever way leads out of the run.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "app/front_ends/window/shell/actions.h"
#include "app/simulation/session/journal.h"
#include "app/support/files/whole_file.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

class Unsaved : public testing::Test {
 protected:
  Unsaved() {
    std::filesystem::remove_all(folder_);
    std::filesystem::create_directories(folder_);
    std::ofstream(other_) << "tick 7\n";
  }
  void work() { ASSERT_TRUE(h.session().act(sim::Crash{{2}})); }
  bool asks() {
    h.frame(2);
    return h.state().dialog.open == Dialog::kUnsaved;
  }
  bool stands_at(std::uint64_t tick) {
    return h.session().position().at == sim::Instant{tick * 1000};
  }

  // Tests run beside each other.
  std::string folder_ = testing::TempDir() + "raftarium_unsaved_" +
                        testing::UnitTest::GetInstance()->current_test_info()->name() + "/";
  std::string other_ = folder_ + "other.scenario";
  Harness h{with_leader()};
};

TEST_F(Unsaved, WithoutWorkNothingIsAsked) {
  h.session().tick(sim::ticks(50));
  h.key('Q', true);
  h.frame(2);
  EXPECT_TRUE(h.state().quit);
}

TEST_F(Unsaved, ASaveThatFailsSaysWhyAndOffersAnotherFolder) {
  std::filesystem::create_directory(folder_ + "share");
  ASSERT_TRUE(h.app().files().save(folder_ + "share/run.raftrec"));
  std::filesystem::remove_all(folder_ + "share");
  work();
  h.key('S', true);
  h.frame(3);
  ASSERT_EQ(h.state().dialog.open, Dialog::kSave);
  EXPECT_NE(h.state().dialog.error.find("cannot be written"), std::string::npos);
  EXPECT_TRUE(h.app().files().unsaved());
  h.replace(folder_ + "run.raftrec");
  h.key(key::kEnter);
  h.frame(3);
  EXPECT_FALSE(h.app().files().unsaved()) << h.state().dialog.error;
}

TEST_F(Unsaved, QuittingAsksAndEscStays) {
  work();
  h.key('Q', true);
  ASSERT_TRUE(asks());
  EXPECT_FALSE(h.state().quit);
  h.key(key::kEscape);
  h.frame(2);
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  EXPECT_FALSE(h.state().quit);
  EXPECT_TRUE(h.app().files().unsaved()) << "its journal stays";
  h.app().perform(action::kQuit);  // the menu, and the button of the window's frame
  ASSERT_TRUE(asks());
  h.key('D');
  h.frame(2);
  EXPECT_TRUE(h.state().quit);
  EXPECT_FALSE(h.app().files().unsaved()) << "given up: nothing is to be recovered";
}

TEST_F(Unsaved, SavingGoesOnToWhatWasAskedFor) {
  work();
  h.key('Q', true);
  ASSERT_TRUE(asks());
  h.key(key::kEnter);
  h.frame(3);
  ASSERT_EQ(h.state().dialog.open, Dialog::kSave) << "it has no file yet";
  EXPECT_FALSE(h.state().quit);
  h.replace(folder_ + "run.raftrec");
  h.key(key::kEnter);
  h.frame(3);
  EXPECT_TRUE(h.state().quit) << h.state().dialog.error;
  const auto saved = session::read_recording(folder_ + "run.raftrec");
  ASSERT_TRUE(saved) << saved.error().message;
  EXPECT_EQ(saved->recording.main.commands.back().line, "crash n2");
}

TEST_F(Unsaved, WhatCannotBeSavedStays) {
  h.state().file = folder_ + "nowhere/run.raftrec";
  work();
  h.key('Q', true);
  ASSERT_TRUE(asks());
  ASSERT_TRUE(h.click("dialog.yes"));
  h.frame(2);
  EXPECT_FALSE(h.state().quit);
  EXPECT_EQ(h.state().dialog.open, Dialog::kUnsaved);
  EXPECT_NE(h.state().dialog.error.find("nowhere"), std::string::npos);
  EXPECT_TRUE(h.app().files().unsaved());
}

TEST_F(Unsaved, AnotherFileANewRunAndADroppedFileAsk) {
  work();
  h.key('O', true);
  h.replace(other_);
  h.key(key::kEnter);
  ASSERT_TRUE(asks());
  ASSERT_TRUE(h.click("dialog.no"));
  h.frame(2);
  EXPECT_FALSE(stands_at(7));
  h.app().open_by_hand(other_);
  ASSERT_TRUE(asks());
  h.key(key::kEscape);
  h.key('N', true);
  h.frame(3);
  ASSERT_TRUE(h.click("dialog.yes"));
  ASSERT_TRUE(asks());
  EXPECT_FALSE(stands_at(0));
  h.key(key::kEscape);
  // The keys of a question hold whatever field had the keyboard before.
  h.key('N', true);
  h.frame(3);
  h.key(key::kTab);
  h.key(key::kEnter);
  ASSERT_TRUE(asks());
  EXPECT_EQ(h.app().gui().focus, "");
  ASSERT_TRUE(h.click("dialog.discard"));
  h.frame(2);
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  // It is there, and its time passes.
  EXPECT_TRUE(h.state().playing);
  EXPECT_LT(h.session().position().at.millis, 1000u);
  EXPECT_FALSE(h.app().files().unsaved());
}

// As many commands as before are not the same ones.
TEST_F(Unsaved, WorkIsNotCountedByItsAmount) {
  work();
  ASSERT_TRUE(h.app().files().save(folder_ + "run.raftrec"));
  EXPECT_FALSE(h.app().files().unsaved());
  ASSERT_TRUE(h.session().seek(session::AtEvent{h.session().position().events - 1}));
  ASSERT_TRUE(h.session().act(sim::Crash{{3}}));
  const Status saved = h.app().files().save(folder_ + "run.raftrec");
  ASSERT_TRUE(saved) << saved.error().message;
  ASSERT_TRUE(h.session().open_branch(0));
  ASSERT_TRUE(h.session().delete_branch(1));
  ASSERT_TRUE(h.session().act(sim::Crash{{4}}));
  EXPECT_TRUE(h.app().files().unsaved());
}

// What a crash left behind lies in this program's journal once it is open, which goes at the end.
TEST_F(Unsaved, ARecoveredSessionCountsAsUnsaved) {
  ASSERT_EQ(setenv("XDG_STATE_HOME", folder_.c_str(), 1), 0);
  const auto now = [] { return 0.0; };
  std::string left;
  {
    auto journal = session::Journal::create(session::journal_folder(), now);
    ASSERT_TRUE(journal) << journal.error().message;
    session::Session earlier = with_leader(7);
    earlier.set_journal(journal->get());
    ASSERT_TRUE(earlier.act(sim::Crash{{1}}));
    left = (*journal)->path();
  }
  auto own = session::Journal::create(session::journal_folder(), now);
  h.app().files().keep(own->get());
  // To save what one does now must not go over the session that waits.
  ASSERT_TRUE(h.session().act(sim::Crash{{5}}));
  h.key('S', true);
  h.frame(2);
  EXPECT_EQ(h.state().dialog.open, Dialog::kSave);
  EXPECT_NE(h.state().dialog.path, left);
  h.key(key::kEscape);
  ASSERT_TRUE(h.app().files().save(folder_ + "now.raftrec"));
  h.app().perform(action::kRecover);
  h.frame(3);
  ASSERT_EQ(h.state().dialog.spares.size(), 1U);
  EXPECT_EQ(h.state().dialog.spares[0].path, left);
  h.key(key::kEnter);
  h.frame(3);
  EXPECT_EQ(h.session().view().config.seed, 7u) << h.state().dialog.error;
  EXPECT_FALSE(std::filesystem::exists(left)) << "it is in this program's own journal";
  EXPECT_TRUE(h.app().files().unsaved());
  h.key('Q', true);
  EXPECT_TRUE(asks());
  h.app().files().keep(nullptr);
  ASSERT_EQ(unsetenv("XDG_STATE_HOME"), 0);
}

TEST_F(Unsaved, ARecordingNeverReplacesWorkOfAnotherKind) {
  const std::string mine = folder_ + "my_raft.py";
  ASSERT_TRUE(files::write_file(mine, "print(1)\n"));
  work();
  h.key('S', true);
  h.frame(3);
  h.replace(mine);
  h.key(key::kEnter);
  h.frame(3);
  EXPECT_EQ(h.state().dialog.open, Dialog::kSave);
  EXPECT_NE(h.state().dialog.error.find("would overwrite a file of another kind"),
            std::string::npos);
  EXPECT_EQ(*files::read_file(mine, 100), "print(1)\n");
}

TEST_F(Unsaved, ALessonOfTheRunKeepsTheEditedOneBesideIt) {
  ASSERT_TRUE(files::write_file(folder_ + "mine.md", "my words\n"));
  work();
  ASSERT_TRUE(h.app().files().save(folder_ + "mine.md"));
  EXPECT_EQ(*files::read_file(folder_ + "mine.before.md", 100), "my words\n");
}

TEST_F(Unsaved, NeitherARecordingNorAStoryIsSavedUnderAScenariosName) {
  ASSERT_TRUE(h.app().open_file(other_));
  work();
  EXPECT_FALSE(h.app().files().save(other_));
  h.key('4', true);
  h.draft_everything();
  h.key('S', true);
  for (const std::string& name : {other_, folder_ + "new.SCENARIO"}) {
    h.frame(3);
    h.replace(name);
    h.key(key::kEnter);
    h.frame(3);
    ASSERT_EQ(h.state().dialog.open, Dialog::kSave);
    EXPECT_TRUE(h.draws("A .scenario file cannot hold this. Choose a name that ends in .md."));
  }
  h.replace(folder_ + "other");
  h.key(key::kEnter);
  h.frame(3);
  EXPECT_TRUE(std::filesystem::exists(folder_ + "other.md"));
  EXPECT_EQ(*files::read_file(other_, 99'999), "tick 7\n");
  EXPECT_FALSE(std::filesystem::exists(folder_ + "new.SCENARIO"));
}

}  // namespace
}  // namespace ui
