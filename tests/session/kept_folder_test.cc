// A kept folder: its writer, the thread around that, and the runs that boot from it.
#include <gtest/gtest.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <memory>
#include <set>
#include <string>
#include <thread>

#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/folder_boot.h"
#include "app/simulation/session/folder_keeper.h"
#include "app/simulation/session/folder_repair.h"
#include "app/simulation/session/next_set.h"
#include "app/simulation/session/stored_set.h"
#include "app/support/files/scratch_folder.h"
#include "app/support/files/whole_file.h"
#include "storage/node_store.h"
#include "storage/plain_database.h"
#include "storage/sim_vfs.h"
#include "storage/sqlite.h"
#include "tests/session/session_test.h"

namespace session {
namespace {

class KeptFolderTest : public testing::Test {
 protected:
  static void play(Session& run, std::initializer_list<std::string> lines) {
    for (const std::string& line : lines) {
      const Status done = run.execute(statement(line));
      ASSERT_TRUE(done) << done.error().message;
    }
  }
  static Session run_with(const std::string& value, int nodes = 3) {
    return finished_run("nodes " + std::to_string(nodes) + "\ncampaign n1\ntick 5\nput x " + value +
                        "\ntick 8\nexpect result r1 = ok\n");
  }
  // What the nodes themselves would read, without any code of the keeper.
  static DiskImages databases_of(const Session& run) {
    DiskImages images;
    for (const auto& node : run.cluster().nodes_view().nodes)
      images.push_back(*run.cluster().database(node.id));
    return images;
  }
  static std::size_t hash_without_counters(const DiskImages& images) {
    std::string all;
    for (std::string image : images) all += image.replace(24, 4, 4, 0).replace(92, 4, 4, 0);
    return std::hash<std::string>()(all);
  }
  static std::size_t set_in(const std::string& place) {
    const Result<DiskImages> images = read_disk_images(place);
    EXPECT_TRUE(images) << images.error().message;
    return images ? hash_without_counters(*images) : 0;
  }
  static std::string read_x(const std::string& place) {
    Result<Session> run = boot_folder(place);
    if (!run) return run.error().message;
    play(*run, {"until leader any within 200", "get x", "tick 60", "expect linearizable"});
    EXPECT_TRUE(run->violations().empty());
    return run->view().requests[0].output.value_or("nothing");
  }
  static FolderKeeper::Report settled(const FolderKeeper& keeper) {
    while (keeper.report().writing) std::this_thread::yield();
    return keeper.report();
  }
  // Returns a folder with the files that a kill would leave now.
  std::string killed() const {
    const std::string copy = scratch.path() + "/killed";
    std::filesystem::remove_all(copy);
    std::filesystem::copy(folder, copy);
    for (const auto& file : std::filesystem::directory_iterator(folder))
      std::filesystem::last_write_time(copy / file.path().filename(), file.last_write_time());
    return copy;
  }
  void fill(const DiskImages& images) const {
    std::filesystem::remove_all(folder);
    ASSERT_FALSE(FolderWriter::open(folder)->write(images));
  }
  storage::Connection tool() const {
    return *storage::Connection::open(folder + "/n2.sqlite", storage::kSystemVfsName, false);
  }
  // SQLite's own lock would end as soon as this process closes the file anywhere.
  storage::DatabaseLook lock_of_reader(std::size_t node) const {
    return *storage::DatabaseLook::look(database_path(folder, node));
  }
  static std::string bytes_of(const std::string& path) {
    const Result<std::string> bytes = files::read_file(path, 1 << 24);
    return bytes ? *bytes : "unreadable";
  }
  // Copies a backup in. Like `cp -p`, it leaves a file that looks older than `next-set`.
  void restore(const DiskImages& backup, const std::vector<std::size_t>& nodes) const {
    for (const std::size_t node : nodes) {
      ASSERT_TRUE(files::write_file(database_path(folder, node), backup[node - 1]));
      date(database_path(folder, node), std::chrono::hours(-1));
    }
  }
  static void date(const std::string& path, std::chrono::hours from_now) {
    std::filesystem::last_write_time(path,
                                     std::filesystem::file_time_type::clock::now() + from_now);
  }
  std::string trouble() const {
    const std::optional<FolderTrouble> found = find_trouble(folder);
    return found ? found->what.english() : "none";
  }
  RunOutcome run_on_files() const {
    RunOptions options;
    session::use_plain_files(options, folder);
    return run_scenario_text("tick 60\nappend x 3\ntick 30\n", "test", options);
  }
  void expect_nobody_replaces(const std::string& names) const {
    const FolderContents before = contents_of_folder(folder);
    EXPECT_TRUE(trouble().ends_with("another program has replaced " + names + ".")) << trouble();
    EXPECT_NE(read_x(folder).find("move next-set out of the folder"), std::string::npos);
    EXPECT_EQ(run_on_files().exit, Exit::kFile);
    EXPECT_EQ(contents_of_folder(folder), before);
  }
  static constexpr const char* kValueOfX = "SELECT CAST(value AS INTEGER) FROM kv";

  files::ScratchFolder scratch = *files::ScratchFolder::make("kept", testing::TempDir());
  std::string folder = scratch.path() + "/cluster";
};

TEST_F(KeptFolderTest, AKillAtEveryStepLeavesTheOldSetOrTheNewOne) {
  // Files appear, grow, shrink and go.
  const std::vector<DiskImages> sets = {databases_of(run_with("1")),
                                        databases_of(run_with(std::string(9000, 'v'), 4)),
                                        databases_of(run_with("3", 2))};
  std::vector<std::size_t> seen;
  auto writer = FolderWriter::open(folder, [&] {
    const std::string left = killed();
    seen.push_back(has_databases(left) ? set_in(left) : 0);
    if (seen.back() == 0) return 0;
    EXPECT_TRUE(finish_next_set(left));
    EXPECT_FALSE(std::filesystem::exists(next_set_path(left)));
    EXPECT_EQ(set_in(left), seen.back());
    return 0;
  });
  std::size_t old = 0;
  for (const DiskImages& set : sets) {
    seen.clear();
    ASSERT_FALSE(writer->write(set));
    EXPECT_GT(seen.size(), 12u);
    seen.push_back(set_in(killed()));
    seen.erase(std::unique(seen.begin(), seen.end()), seen.end());
    EXPECT_EQ(seen, (std::vector{old, hash_without_counters(set)}));
    old = seen.back();
    EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder), {}), std::ssize(set));
  }
}

TEST_F(KeptFolderTest, AFullDiskAtEveryStepLosesNothingAndTheNextWriteWorks) {
  const DiskImages old = databases_of(run_with("1", 2)),
                   next = databases_of(run_with(std::string(9000, 'v')));
  std::set<std::size_t> seen;
  for (int full_at = 0;; ++full_at) {
    fill(old);
    int steps = 0;
    auto writer = FolderWriter::open(folder, [&] { return steps++ == full_at ? ENOSPC : 0; });
    const FolderWriter::Problem problem = writer->write(next);
    if (steps <= full_at) break;
    ASSERT_TRUE(problem) << full_at;
    EXPECT_EQ(problem->english(), "The folder's disk is full. Free some space.");
    seen.insert(set_in(killed()));
    ASSERT_FALSE(writer->write(next));
    EXPECT_EQ(set_in(killed()), hash_without_counters(next));
  }
  EXPECT_EQ(seen, (std::set{hash_without_counters(old), hash_without_counters(next)}));
}

TEST_F(KeptFolderTest, ARunOnFilesContinuesFromTheWholeSet) {
  fill(databases_of(run_with("1")));
  const auto stop = [&] { return std::filesystem::exists(next_set_path(folder)) ? EIO : 0; };
  ASSERT_TRUE(FolderWriter::open(folder, stop)->write(databases_of(run_with("2"))));
  ASSERT_EQ(run_on_files().exit, Exit::kOk);
  EXPECT_EQ(read_x(folder), "23");
}

TEST_F(KeptFolderTest, NothingIsWrittenWhileAToolHoldsALock) {
  fill(databases_of(run_with("1")));
  int steps = 0;
  auto writer = FolderWriter::open(folder, [&] { return ++steps, 0; });
  const DiskImages next = databases_of(run_with("2"));
  {
    const storage::DatabaseLook reader = lock_of_reader(3);
    EXPECT_EQ(writer->write(next).value().english(),
              "Another program has locked n3.sqlite. Close it there.");
    EXPECT_EQ(steps, 0);
  }
  ASSERT_FALSE(writer->write(next));
  EXPECT_EQ(read_x(killed()), "2");
  steps = 0;
  ASSERT_FALSE(writer->write(next));
  EXPECT_EQ(steps, 0) << "the files are up to date";
}

TEST_F(KeptFolderTest, TheLastSetOutlivesALockButReplacesNoBackup) {
  const DiskImages backup = databases_of(run_with("1"));
  const auto quit_under_lock = [&] {
    fill(backup);
    const storage::DatabaseLook reader = lock_of_reader(2);
    FolderKeeper(folder, contents_of_folder(folder)).follow(run_with("2"));
  };
  quit_under_lock();
  ASSERT_EQ(run_on_files().exit, Exit::kOk);
  EXPECT_EQ(read_x(folder), "23");
  EXPECT_FALSE(std::filesystem::exists(folder + "/set-aside"));

  quit_under_lock();
  restore(backup, {1, 2, 3});
  expect_nobody_replaces("n1.sqlite, n3.sqlite");
  EXPECT_EQ(*repair_folder(folder, FolderAnswer::kUseFiles), folder + "/set-aside");
  EXPECT_EQ(read_x(folder), "1");
  EXPECT_EQ(read_x(folder + "/set-aside"), "2");

  quit_under_lock();
  restore(backup, {3});
  expect_nobody_replaces("n3.sqlite");
  std::filesystem::create_directory(folder + "/set-aside");
  EXPECT_EQ(*repair_folder(folder, FolderAnswer::kUseNextSet), folder + "/set-aside-2");
  EXPECT_EQ(read_x(folder), "2");
  EXPECT_TRUE(bytes_of(folder + "/set-aside-2/n3.sqlite") == backup[2]);
}

TEST_F(KeptFolderTest, ABackupSurvivesAnUpdateThatStoppedAtAnyStep) {
  const DiskImages older = databases_of(run_with("0")), old = databases_of(run_with("1")),
                   next = databases_of(run_with(std::string(9000, 'v')));
  int asked = 0, copied = 0;
  for (int stop_at = 0;; ++stop_at) {
    SCOPED_TRACE(stop_at);
    fill(old);
    int steps = 0;
    if (!FolderWriter::open(folder, [&] { return steps++ >= stop_at ? EIO : 0; })->write(next))
      break;
    if (!std::filesystem::exists(next_set_path(folder))) continue;
    const std::string second = bytes_of(database_path(folder, 2));
    restore(older, {1});
    expect_nobody_replaces("n1.sqlite");
    // This backup is the very file that the update was to replace.
    restore(old, {1});
    if (trouble() != "none") {
      ++asked;
      expect_nobody_replaces("n1.sqlite");
    } else {
      ++copied;
      EXPECT_TRUE(second == old[1]);
      ASSERT_TRUE(finish_next_set(folder));
      EXPECT_TRUE(bytes_of(folder + "/set-aside/n1.sqlite") == old[0]);
    }
  }
  EXPECT_GT(asked, 5);
  EXPECT_GT(copied, 2);
}

TEST_F(KeptFolderTest, ANextSetOfVersion1OpensButLosesNoBackup) {
  const DiskImages old = databases_of(run_with("1")), next = databases_of(run_with("2"));
  std::string head = "raftarium-set 1", body;
  for (const std::string& image : next) {
    head += " " + std::to_string(image.size());
    body += image;
  }
  fill({next[0], old[1], old[2]});
  ASSERT_TRUE(files::write_file(next_set_path(folder), head + "\n" + body));
  EXPECT_EQ(read_x(folder), "2");
  date(database_path(folder, 3), std::chrono::hours(1));
  expect_nobody_replaces("n3.sqlite");
  restore(old, {1, 2, 3});
  ASSERT_EQ(run_on_files().exit, Exit::kOk);
  EXPECT_EQ(read_x(folder), "23");
  EXPECT_EQ(read_x(folder + "/set-aside"), "1");
}

TEST_F(KeptFolderTest, ARemovedDatabaseIsWrittenAgainAtRestAndAtTheEnd) {
  const Session run = run_with("1");
  FolderKeeper keeper(folder, {});
  keeper.follow(run);
  settled(keeper);
  std::filesystem::remove(database_path(folder, 2));
  for (int tries = 0; tries < 3000 && keeper.report().restored == 0; ++tries)
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  EXPECT_EQ(read_x(killed()), "1");
  std::filesystem::remove(database_path(folder, 3));
  keeper.wait();
  EXPECT_EQ(keeper.report().restored, 2u);
  EXPECT_EQ(set_in(folder), hash_without_counters(databases_of(run)));
}

TEST_F(KeptFolderTest, ABackupThatIsCopiedInAtRestIsReportedAndStays) {
  const DiskImages backup = databases_of(run_with("1"));
  FolderKeeper keeper(folder, {});
  keeper.follow(run_with("2"));
  settled(keeper);
  restore(backup, {1, 2, 3});
  keeper.wait();
  EXPECT_EQ(keeper.report().problem.english(),
            "Another program has changed n1.sqlite. Move it out of the folder.");
  EXPECT_EQ(read_x(folder), "1");
}

TEST_F(KeptFolderTest, AMinorityStartsWithoutItsDisksAndNoCommittedEntryIsLost) {
  // n2 and n3 lack x=2. With two empty disks they could elect one of themselves.
  Session run = run_with("1", 5);
  play(run, {"crash n2", "crash n3", "put x 2", "tick 8", "expect result r2 = ok"});
  fill(databases_of(run));
  std::filesystem::remove(database_path(folder, 5));
  std::filesystem::resize_file(database_path(folder, 4), 5000);
  EXPECT_EQ(trouble(), "Missing or damaged: n4.sqlite, n5.sqlite.");
  EXPECT_NE(read_x(folder).find("put a copy of n1.sqlite in the place of each"), std::string::npos);
  ASSERT_TRUE(repair_folder(folder, FolderAnswer::kStartWithout));
  EXPECT_EQ(bytes_of(folder + "/set-aside/n4.sqlite").size(), 5000u);
  Session booted = *boot_folder(folder);
  play(booted, {"crash n1", "campaign n2", "until leader any within 200", "get x", "tick 60"});
  EXPECT_EQ(booted.view().requests[0].output, "2");
  EXPECT_TRUE(booted.violations().empty());
}

TEST_F(KeptFolderTest, TheDatabaseOfAnyOneNodeMayBeMissingOrDamaged) {
  const DiskImages images = databases_of(run_with("1"));
  for (std::size_t node = 1; node <= images.size(); ++node) {
    const std::string path = database_path(folder, node);
    for (const char* damage : {"removed", "", "no database"}) {
      SCOPED_TRACE(path + " " + damage);
      fill(images);
      std::filesystem::remove(path);
      if (std::string_view(damage) != "removed") std::ofstream(path) << damage;
      EXPECT_FALSE(boot_folder(folder));
      EXPECT_EQ(trouble(), "Missing or damaged: " + file_names({path}) + ".");
      ASSERT_TRUE(repair_folder(folder, FolderAnswer::kStartWithout));
      EXPECT_EQ(read_x(folder), "1");
    }
  }
}

TEST_F(KeptFolderTest, TheMajorityIsThatOfTheNewestMembers) {
  Session run = run_with("1");
  play(run, {"change +n5", "tick 20", "change -n2", "tick 20", "put x 2", "tick 30"});
  const auto lose = [&](const std::vector<std::size_t>& nodes) {
    std::filesystem::remove_all(folder);
    FolderKeeper(folder, {}).follow(run);
    for (const std::size_t node : nodes) std::filesystem::remove(database_path(folder, node));
    EXPECT_TRUE(repair_folder(folder, FolderAnswer::kStartWithout));
  };
  lose({1, 2, 4});
  EXPECT_EQ(read_x(folder), "2");
  lose({1, 5});
  EXPECT_NE(read_x(folder).find("The other nodes are no majority"), std::string::npos);
  EXPECT_FALSE(std::filesystem::exists(database_path(folder, 1)));
}

TEST_F(KeptFolderTest, TheMajorityIsAlsoThatOfAChangeWhichOnlyLostNodesHaveApplied) {
  Session run = run_with("1");
  play(run, {"set n2 apply-latency 900", "set n3 apply-latency 900", "change +n4 +n5", "tick 20",
             "partition {n2 n3}", "put x 2 via n1", "tick 20", "expect result r2 = ok"});
  fill(databases_of(run));
  for (const std::size_t node : {1u, 4u, 5u}) std::filesystem::remove(database_path(folder, node));
  EXPECT_EQ(trouble(), "Missing or damaged: n1.sqlite, n4.sqlite, n5.sqlite.");
  EXPECT_EQ(find_trouble(folder).value().kind, FolderTrouble::Kind::kLostMajority);
}

TEST_F(KeptFolderTest, ASkippedIdStartsWithTheFirstMembers) {
  Session run = run_with("1", 1);
  play(run, {"change +n2", "tick 20", "change +n3", "tick 20"});
  fill(databases_of(run));
  Session booted = *boot_folder(folder);
  play(booted, {"until leader any within 200", "change +n5", "tick 20"});
  FolderKeeper(scratch.path() + "/again", {}).follow(booted);
  const Session again = *boot_folder(scratch.path() + "/again");
  EXPECT_EQ(again.cluster().nodes_view().node({4})->config.voters, std::vector<raft::NodeId>{{1}});
}

TEST_F(KeptFolderTest, ARunOnFilesRefusesALostDatabase) {
  fill(databases_of(run_with("1")));
  EXPECT_EQ(run_on_files().exit, Exit::kOk);
  std::filesystem::remove(database_path(folder, 2));
  const RunOutcome outcome = run_on_files();
  EXPECT_EQ(outcome.exit, Exit::kFile);
  EXPECT_NE(outcome.message.find("Missing or damaged: n2.sqlite."), std::string::npos);
  EXPECT_FALSE(std::filesystem::exists(database_path(folder, 2)));
}

TEST_F(KeptFolderTest, ARefusedRunLeavesNoEmptyVoter) {
  fill(databases_of(run_with("1")));
  std::filesystem::remove(database_path(folder, 1));
  std::ofstream(database_path(folder, 2)) << "no database";
  EXPECT_EQ(run_on_files().exit, Exit::kFile);
  EXPECT_EQ(find_trouble(folder).value().kind, FolderTrouble::Kind::kLostMajority);
}

TEST_F(KeptFolderTest, ARefusedRunKeepsALinkToADriveThatIsNotMounted) {
  fill(databases_of(run_with("1")));
  const std::string link = database_path(folder, 2);
  std::filesystem::remove(link);
  std::filesystem::create_symlink(scratch.path() + "/drive/n2.sqlite", link);
  EXPECT_EQ(run_on_files().exit, Exit::kFile);
  EXPECT_TRUE(std::filesystem::is_symlink(link));
}

TEST_F(KeptFolderTest, UnvalidatedChangesDoNotMakeAFolderMixed) {
  Session run = run_with("1");
  play(run, {"set conf-change-validation off", "partition {n1}", "change -n2", "change -n3",
             "tick 2", "campaign n2", "until leader n2", "put x 2 via n2", "tick 9"});
  fill(databases_of(run));
  EXPECT_EQ(trouble(), "none");
}

TEST_F(KeptFolderTest, ANewWriteIsNoRepetitionOfOneThatRotHides) {
  Session run = run_with("1");
  play(run, {"partition {n1}", "put old 1 via n1 as c1", "tick 2"});
  fill(databases_of(run));
  ASSERT_TRUE(storage::Connection::open(database_path(folder, 1), storage::kSystemVfsName, false)
                  ->execute("UPDATE log SET checksum = checksum + 1 WHERE idx = 2"));
  RunOptions options;
  session::use_plain_files(options, folder);
  const char* text =
      "set max-size-per-msg 0\nset max-inflight 1\nnetwork perfect\ncampaign n2\nuntil leader n2\n"
      "cut n2 n3\nuntil durable n1 = 2\ncrash n2\ncrash n1\nrestart n1\nexpect last n1 = 3\n"
      "campaign n1\nuntil leader n1 and applied n1 = 4\nput new 1 as c1\nuntil result r1 = ok\n"
      "tick 5\nexpect value n1 new = 1\n";
  EXPECT_EQ(run_scenario_text(text, "test", options).message, "");
}

TEST_F(KeptFolderTest, ARunOnFilesContinuesAfterASkippedId) {
  RunOptions options;
  session::use_plain_files(options, folder);
  const char* grows = "nodes 3\ncampaign n1\ntick 5\nchange +n7\ntick 30\n";
  ASSERT_EQ(run_scenario_text(grows, "test", options).exit, Exit::kOk);
  const RunOutcome again = run_on_files();
  EXPECT_EQ(again.message, "");
}

TEST_F(KeptFolderTest, ARunOnFilesLeavesTheFilesOfOthersAlone) {
  fill(databases_of(run_with("1")));
  const std::string notes = folder + "/n1.sqlite-frozen-notes", other = database_path(folder, 2);
  std::ofstream(notes) << "mine";
  std::filesystem::remove(other);
  ASSERT_TRUE(storage::Connection::open(other, storage::kSystemVfsName, true)
                  ->execute("CREATE TABLE mine(a)"));
  std::string in_wal_mode = bytes_of(other).replace(18, 2, 2, 2);
  ASSERT_TRUE(files::write_file(other, in_wal_mode));
  EXPECT_EQ(run_on_files().exit, Exit::kFile);
  EXPECT_EQ(bytes_of(notes), "mine");
  EXPECT_TRUE(bytes_of(other) == in_wal_mode);
}

TEST_F(KeptFolderTest, ANewDatabaseDoesNotInheritAJournal) {
  const DiskImages images = databases_of(run_with("1"));
  fill(images);
  std::ofstream(database_path(folder, 1) + "-journal") << "of the old database";
  ASSERT_TRUE(write_database(database_path(folder, 1), images[0]));
  EXPECT_FALSE(std::filesystem::exists(database_path(folder, 1) + "-journal"));
}

TEST_F(KeptFolderTest, DatabasesBesideAScenarioReplaceNoOthers) {
  const std::string scenario = scratch.path() + "/a.scenario";
  const DiskImages one = databases_of(run_with("1")), other = databases_of(run_with("2"));
  EXPECT_EQ(*write_images_beside(scenario, one), "a-disks");
  EXPECT_EQ(*write_images_beside(scenario, other), "a-disks-2");
  EXPECT_EQ(*write_images_beside(scenario, one), "a-disks");
}

TEST_F(KeptFolderTest, AMajorityFromAnOlderBackupDoesNotFitTheRest) {
  Session run = run_with("1", 5);
  const DiskImages backup = databases_of(run);
  play(run, {"put x 2", "tick 8"});
  fill(databases_of(run));
  restore(backup, {1, 2});
  EXPECT_EQ(trouble(), "none");
  restore(backup, {3});
  EXPECT_NE(trouble().find("n1.sqlite, n2.sqlite, n3.sqlite on one side, and n4.sqlite, n5.sqlite"),
            std::string::npos);
  EXPECT_TRUE(find_mixed_databases(*boot_folder(folder)));
}

// The window applies entries late, and gives a command before it asks.
TEST_F(KeptFolderTest, AnOlderMajorityIsNoticedWhateverTheRunDoes) {
  Session run = run_with("1");
  const DiskImages backup = databases_of(run);
  play(run, {"set n3 apply-latency 900", "put x 2", "tick 8", "put y 2", "tick 8"});
  fill(databases_of(run));
  restore(backup, {1, 2});
  Session booted = *boot_folder(folder, sim::with_visible_applying({}));
  EXPECT_TRUE(find_mixed_databases(booted));
  for (const char* line : {"network lan", "tick 5"}) {
    play(booted, {line});
    EXPECT_TRUE(find_mixed_databases(booted)) << line;
  }
}

TEST_F(KeptFolderTest, ABackupOfASmallerClusterDoesNotFitTheNodesThatHaveJoined) {
  Session run = run_with("1", 3);
  const DiskImages backup = databases_of(run);
  play(run, {"change +n4", "tick 30", "change +n5", "tick 30", "put x 2", "tick 8"});
  fill(databases_of(run));
  restore(backup, {2});
  EXPECT_EQ(trouble(), "none");
  restore(backup, {1});
  EXPECT_NE(trouble().find("n1.sqlite, n2.sqlite on one side"), std::string::npos) << trouble();
}

TEST_F(KeptFolderTest, ABackupOfALargerClusterDoesNotFitTheNodeThatHasStayed) {
  Session run = run_with("1", 5);
  const DiskImages backup = databases_of(run);
  play(run, {"change -n5", "tick 20", "change -n4", "tick 20", "put x 2", "tick 8"});
  fill(databases_of(run));
  std::filesystem::remove(database_path(folder, 4));
  std::filesystem::remove(database_path(folder, 5));
  restore(backup, {1, 2});
  EXPECT_NE(trouble().find("n1.sqlite, n2.sqlite on one side"), std::string::npos) << trouble();
}

TEST_F(KeptFolderTest, BothGroupsOfMixedDatabasesAreNamed) {
  fill(databases_of(run_with("1", 5)));
  restore(databases_of(run_with("2", 5)), {1, 2});
  EXPECT_NE(trouble().find("n1.sqlite, n2.sqlite on one side, and n3.sqlite, n4.sqlite, n5.sqlite"),
            std::string::npos);
}

TEST_F(KeptFolderTest, DatabasesWithOtherMembersDoNotBelongTogether) {
  fill(databases_of(finished_run("nodes 3\ncampaign n1\ntick 8\n")));
  restore(databases_of(finished_run("nodes 1\ncampaign n1\ntick 8\n")), {1});
  EXPECT_TRUE(trouble().starts_with("These files do not belong together: ")) << trouble();
}

TEST_F(KeptFolderTest, AFormerMemberWithoutADatabaseHaltsNobody) {
  Session run = run_with("1");
  play(run, {"change +n4", "tick 20", "change +n5", "tick 20", "change -n5", "tick 20",
             "change -n4", "tick 20"});
  DiskImages images = databases_of(run);
  images.resize(3);
  fill(images);
  // n4 comes back, and gets one entry at a time. Cut off after entry 4, it asks n5 for a vote.
  Session booted = *boot_folder(folder);
  play(booted, {"network perfect", "set max-size-per-msg 0", "set max-inflight 1",
                "until leader any within 200", "tick 5", "change +n4", "until applied n4 = 4",
                "partition {n4}", "tick 2", "campaign n4", "tick 5", "expect not halted n4", "heal",
                "until converged within 200"});
  EXPECT_TRUE(booted.violations().empty());
}

TEST_F(KeptFolderTest, DatabasesOfTwoRunsDoNotBelongTogether) {
  for (const bool compacts : {false, true}) {
    SCOPED_TRACE(compacts);
    Session one = run_with("1"), other = run_with("2");
    for (Session* run : {&one, &other}) {
      if (compacts) play(*run, {"put y 1", "tick 8", "compact n1", "tick 8"});
    }
    fill(databases_of(one));
    EXPECT_EQ(trouble(), "none");
    restore(databases_of(other), {3});
    const FolderContents before = contents_of_folder(folder);
    EXPECT_TRUE(trouble().starts_with("These files do not belong together: ")) << trouble();
    EXPECT_NE(trouble().find("n3.sqlite"), std::string::npos);
    EXPECT_TRUE(find_mixed_databases(*boot_folder(folder)));
    const RunOutcome refused = run_on_files();
    EXPECT_EQ(refused.exit, Exit::kViolated);
    EXPECT_NE(refused.message.find("do not belong together"), std::string::npos);
    EXPECT_EQ(contents_of_folder(folder), before);
    std::filesystem::remove(database_path(folder, 2));
    EXPECT_EQ(find_trouble(folder).value().kind, FolderTrouble::Kind::kMixed);
  }
}

TEST_F(KeptFolderTest, ADamagedOrNewerNextSetIsRefused) {
  fill(databases_of(run_with("1")));
  for (const char* text :
       {"", "raftarium-set 1\n", "raftarium-set 1 5\nabcd", "raftarium-set 1 -1\n",
        "raftarium-set 1 2\nabc", "raftarium-set 1 2x\nab", "raftarium-set 2 2\n\nab"}) {
    std::ofstream(next_set_path(folder)) << text;
    EXPECT_NE(read_x(folder).find("next-set: is damaged"), std::string::npos) << text;
  }
  std::ofstream(next_set_path(folder)) << "raftarium-set 12 1\na";
  EXPECT_EQ(boot_folder(folder).error().code, Code::kVersion);
}

TEST_F(KeptFolderTest, AToolThatStaysOpenSeesEachSet) {
  auto writer = FolderWriter::open(folder);
  ASSERT_FALSE(writer->write(databases_of(run_with("1"))));
  storage::Connection reader = tool();
  EXPECT_EQ(*reader.query_number(kValueOfX), 1u);
  // This run has made the same number of transactions.
  ASSERT_FALSE(writer->write(databases_of(run_with("2"))));
  EXPECT_EQ(*reader.query_number(kValueOfX), 2u);
}

TEST_F(KeptFolderTest, DatabasesOfOthersStay) {
  const DiskImages next = databases_of(run_with("2"));
  fill(databases_of(run_with("1")));
  const std::string backup = scratch.path() + "/backup.sqlite";
  std::filesystem::create_hard_link(folder + "/n1.sqlite", backup);
  const std::string before = *files::read_file(backup, 1 << 20);
  auto writer = FolderWriter::open(folder);
  for (const std::string name : {"n2.sqlite", "n7.sqlite"}) {
    std::ofstream(folder + "/" + name) << "mine";
    EXPECT_EQ(writer->write(next).value().english(),
              "Another program has changed " + name + ". Move it out of the folder.");
    EXPECT_EQ(*files::read_file(folder + "/" + name, 1 << 20), "mine");
    std::filesystem::remove(folder + "/" + name);
    EXPECT_FALSE(writer->write(next));
  }
  EXPECT_TRUE(*files::read_file(backup, 1 << 20) == before);
}

TEST_F(KeptFolderTest, TheSetOfEveryEventIsSoundAndHasEachAnsweredWrite) {
  Session run = run_with("1"), untouched = run_with("1");
  StoredSetCopier copier;
  for (Session* one : {&run, &untouched}) play(*one, {"crash n3 at=before-sync", "put x 2"});
  std::set<std::string> values;
  for (int event = 0; event < 60; ++event) {
    run.step_event();
    untouched.step_event();
    const StoredSet before = copier.set();
    ASSERT_EQ(copier.copy(run.cluster()).english(), "");
    // An entry is in the file as soon as the node may acknowledge it, and no earlier.
    const Session booted = *Session::start(run.cluster().config(), images_of(copier.set()));
    for (const sim::NodeView& node : run.view().nodes)
      EXPECT_EQ(booted.cluster().nodes_view().node(node.id)->last, node.durable) << event;
    if (copier.set() == before) continue;
    fill(images_of(copier.set()));
    const std::string value = read_x(folder);
    EXPECT_TRUE(value == "2" || !run.view().requests[1].returned);
    values.insert(value);
  }
  EXPECT_EQ(values, (std::set<std::string>{"1", "2"}));
  EXPECT_EQ(run.cluster().digest(), untouched.cluster().digest());
}

TEST_F(KeptFolderTest, ClustersBootFromTheMiddleOfSnapshotsCrashesAndChanges) {
  Session run = run_with("1");
  play(run, {"set apply-latency 0.5", "set sync-latency 0.4", "set log-gc-count 3",
             "set snapshot-chunk 16"});
  StoredSetCopier copier;
  for (const char* line :
       {"crash n3", "compact n1", "restart n3", "change +n4", "tick 3", "crash n2 at=mid-apply",
        "partition {n1} {n2 n3 n4}", "restart n2", "heal"}) {
    SCOPED_TRACE(line);
    play(run, {line});
    for (int moment = 0; moment < 4; ++moment) {
      play(run, {"append x a", "tick 1.37"});
      ASSERT_EQ(copier.copy(run.cluster()).english(), "");
      fill(images_of(copier.set()));
      EXPECT_EQ(trouble(), "none");
      std::size_t answered = 0;
      for (const sim::RequestView& request : run.view().requests)
        answered += request.outcome == sim::Outcome::kOk ? 1 : 0;
      const std::string value = read_x(folder);
      EXPECT_TRUE(value.starts_with("1" + std::string(answered - 1, 'a'))) << value;
      EXPECT_LE(value.size(), run.view().requests.size());
    }
  }
}

TEST_F(KeptFolderTest, AFaultLeavesTheLastSoundSet) {
  const std::string damaged = "The database of n2 is damaged.";
  for (const auto& [fault, sentence] : std::vector<std::pair<std::string, std::string>>{
           {"disk n2 rot log 2", damaged},
           {"disk n2 rot kv big", damaged},
           {"disk n2 misdirect always", damaged},
           {"disk n2 lie", "The disk of n2 has not stored what it promised."},
           {"crash n2 lose=disk", "n2 has lost its database."}}) {
    SCOPED_TRACE(fault);
    std::filesystem::remove_all(folder);
    Session run = run_with("1");
    // Only a fault makes the keeper check so large a database.
    play(run, {"put big " + std::string(50000, 'v'), "tick 8"});
    const sim::Position sound = run.position();
    FolderKeeper keeper(folder, {});
    keeper.follow(run);
    play(run, {fault, "put x 2", "tick 8"});
    keeper.follow(run);
    EXPECT_EQ(settled(keeper).unsound.english(), sentence);
    EXPECT_EQ(read_x(killed()), "1");
    ASSERT_TRUE(run.seek(AtPosition{sound}));
    play(run, {"put x 3", "tick 8"});
    keeper.follow(run);
    EXPECT_EQ(settled(keeper).unsound.english(), "");
    EXPECT_EQ(read_x(killed()), "3");
  }
}

TEST_F(KeptFolderTest, FollowsTheEndOfARunThatWasOpenedEarlier) {
  const Session whole = run_with("1");
  const Session run = *Session::replay(whole.recording(), AtEvent{3});
  FolderKeeper keeper(folder, {});
  int calls = 0;
  for (; !keeper.has_followed(run); ++calls) keeper.follow(run, 10);
  EXPECT_GT(calls, 5);
  keeper.wait();
  EXPECT_EQ(set_in(folder), hash_without_counters(databases_of(whole)));
}

TEST_F(KeptFolderTest, ChangedMembersComeBack) {
  Session run = run_with("1");
  play(run, {"change +n5", "tick 20", "change -n2", "tick 20", "put x 2", "tick 30"});
  FolderKeeper(folder, {}).follow(run);
  EXPECT_EQ(read_x(folder), "2");
  EXPECT_EQ(*boot_folder(folder, {}, AtTick{{100'000}})->view().members(), *run.view().members());
}

TEST_F(KeptFolderTest, ABootedRunIsLikeAnyOtherAndItsClientsAreNew) {
  fill(databases_of(run_with("1")));
  std::string expected = "1";
  for (const std::string more : {"a", "b"}) {
    Session run = *boot_folder(folder);
    // c1 has a session in the databases, and its first request there was another one.
    play(run, {"tick 40", "append x " + more + " as c1", "tick 30", "expect linearizable"});
    const std::string file = scratch.path() + "/run.raftrec";
    ASSERT_TRUE(run.save(file));
    std::filesystem::remove_all(folder);
    Session again = *Session::open(file);
    EXPECT_EQ(again.cluster().digest(), run.cluster().digest());
    ASSERT_TRUE(again.seek(AtEvent{0}));
    EXPECT_EQ(again.view().nodes[0].rows->at("x").value, expected);
    FolderKeeper(folder, {}).follow(again);
    EXPECT_EQ(read_x(folder), expected += more);
  }
}

TEST_F(KeptFolderTest, AnOldEntryIsNoEffectOfANewRequest) {
  fill(databases_of(finished_run(
      "set apply-latency 5\ncampaign n1\nuntil converged\nput x 1\nuntil commit n1 = 2\n")));
  Session run = *boot_folder(folder);
  play(run, {"campaign n1", "until converged", "put y 1 via n2", "tick 5",
             "expect value n2 x = 1 and result r1 = refused not-leader"});
  EXPECT_TRUE(run.violations().empty());
}

TEST_F(KeptFolderTest, DatabasesOfSchema2And3OpenAndStay) {
  DiskImages images = databases_of(run_with("1"));
  storage::SimDisk disk;
  disk.put_file(storage::NodeStore::kFileName, images[1]);
  kv::LogWrite write;
  write.core_disk = std::make_shared<const std::string>("of an own core");
  ASSERT_TRUE((*storage::NodeStore::open(disk, {}))->write_log(write));
  images[1] = *disk.contents(storage::NodeStore::kFileName);
  fill(images);
  Session run = *boot_folder(folder);
  play(run, {"tick 40", "append x 2", "tick 30"});
  FolderKeeper(folder, contents_of_folder(folder)).follow(run);
  EXPECT_EQ(*tool().query_number("PRAGMA user_version"), 3u);
  EXPECT_EQ(read_x(folder), "12");
}

}  // namespace
}  // namespace session
