// The dialect figure-2 around the core: what it refuses, what it stores, and how it is kept.
#include <gtest/gtest.h>

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <string>
#include <utility>

#include "app/checking/fuzz/campaign.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/folder_boot.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/session/scenario_text.h"
#include "tests/seeds.h"

namespace paper {
namespace {

using session::Exit;

const std::string kLed =
    "nodes 3\ndialect figure-2\nnetwork perfect\ncampaign n1\nuntil leader n1\n";

session::Session played(const std::string& text, const session::RunOptions& options = {}) {
  session::RunOutcome outcome = session::run_scenario_text(text, "test", options);
  EXPECT_EQ(outcome.exit, Exit::kOk) << outcome.message;
  return std::move(outcome.session).value();
}

std::map<std::string, std::string> files_in(const std::filesystem::path& folder) {
  std::map<std::string, std::string> files;
  for (const auto& file : std::filesystem::directory_iterator(folder)) {
    std::ifstream in(file.path(), std::ios::binary);
    files[file.path().filename().string()] = {std::istreambuf_iterator<char>(in), {}};
  }
  return files;
}

TEST(Figure2, RefusesWhatThePaperLacksInAFileAndInARun) {
  session::Session run = played(kLed + "put x 1\ntick 5\n");
  const sim::Digest before = run.cluster().digest();
  for (const char* line :
       {"change add n4", "change learner n3", "transfer n2", "forget-leader n2", "set pre-vote on",
        "set check-quorum on", "set n2 answer-old-terms off", "set snapshot-window 4",
        "read-index n1", "get x read=index", "get x read=lease", "clients 2 read=index",
        "disk n2 rot log 1", "disk n2 rot vote", "compact n1 to 1", "crash n2 at=mid-apply",
        "mistake pre-vote-counts on"}) {
    const auto command = scenario::parse_command(line);
    ASSERT_TRUE(command) << line << ": " << command.error().message;
    const Status done = run.act(*command);
    ASSERT_FALSE(done) << line;
    EXPECT_TRUE(done.error().message.ends_with("dialect etcd")) << done.error().message;
    const session::RunOutcome file = session::run_scenario_text(kLed + line + "\n", "test", {});
    EXPECT_EQ(file.exit, Exit::kUsage) << line;
    EXPECT_TRUE(file.message.starts_with("test:6:1: ")) << file.message;
  }
  EXPECT_EQ(run.cluster().digest(), before);
}

TEST(Figure2, RefusesAnOlderModelADrawnCommitAndAnOwnCore) {
  for (const char* header :
       {"rules 8\ndialect figure-2\n", "dialect figure-2\nboot n1 log=1 commit=1\n"})
    EXPECT_EQ(session::run_scenario_text(header, "test", {}).exit, Exit::kUsage) << header;
  session::RunOptions own;
  own.core = "python3 raft.py";
  EXPECT_NE(session::run_scenario_text(kLed, "test", own).message.find("has no dialect"),
            std::string::npos);
}

TEST(Figure2, TheHeadersLinesMayComeInAnyOrder) {
  const auto config = [](const char* text) { return scenario::parse_script(text, "test")->config; };
  EXPECT_EQ(config("set fast-backtracking on\ndialect figure-2\n"),
            config("dialect figure-2\nset fast-backtracking on\n"));
  EXPECT_FALSE(config("dialect figure-2\n").options.front().fast_backtracking);
  EXPECT_EQ(config("dialect etcd\n"), sim::ClusterConfig());
}

TEST(Figure2, ReadsUseTheLogUnlessTheyAreLocal) {
  played(
      kLed +
      "put x 1\ntick 5\nget x\ntick 5\nexpect last n1 = 2 and result r2 = ok 1\nget x read=local "
      "via n2\ntick 5\nexpect last n1 = 2 and result r3 = ok 1\n");
}

TEST(Figure2, ASnapshotHasDeletionsAndSessionsSinceTheLastOne) {
  played(
      kLed +
      "put x 1\nput y 2\ntick 5\ncompact\ndelete x\nappend y 3\ntick 5\ncompact n2\nput z 4\ntick "
      "5\n"
      "crash n2\ncrash n3\nlinks only none\nrestart n2\nrestart n3\n"
      "expect applied n2 = 4 and value n2 x = absent and value n2 y = 23 and value n2 z = absent\n"
      "expect applied n3 = 2 and value n3 x = 1 and value n3 y = 2\nheal\nuntil converged\nexpect "
      "value n3 y = 23\n");
}

TEST(Figure2, EachNodeCompactsByItsOwnLimit) {
  played(kLed +
         "set n2 log-gc-count 3\nput a 1\nput b 1\nput c 1\ntick 6\nexpect first n2 = 4 and first "
         "n1 = 1 and last n1 = 3\n");
}

// Step 6 of figure 13.
TEST(Figure2, AFollowerWithTheSnapshotsLastEntryCompactsItself) {
  played(kLed +
         "tick 2\nhold n1->n3\nput x 1\nuntil commit n1 = 1\ncompact n1\nput y 2\ntick 3\n"
         "deliver append n1->n3\nexpect last n3 = 1 and commit n3 = 0\n"
         "deliver snapshot-chunk n1->n3\ntick 2\nexpect commit n3 = 1 and first n3 = 2\n");
}

TEST(Figure2, AFollowerCatchesUpWithABusyLeaderThatCompactsOften) {
  played(
      "nodes 3\ndialect figure-2\nset log-gc-count 10\nset snapshot-chunk 16\ncampaign n1\ntick 3\n"
      "clients 3 think=1..2\ncrash n3\ntick 60\nrestart n3\ntick 400\nexpect snapshots n1->n3 < 6 "
      "and applied n3 > 100\n");
}

TEST(Figure2, ASnapshotDoesNotWaitForTheNextHeartbeat) {
  played(
      kLed +
      "set heartbeat-tick 7\ntick 2\ncut n1->n3\nput x 1\nuntil commit n1 = 1\nheal\ncompact n1\n"
      "until first n3 = 2 within 10\nexpect term n3 = 1\n");
}

TEST(Figure2, AWipedFollowerGetsItsEntriesAgain) {
  session::RunOutcome outcome =
      session::run_scenario_text(kLed +
                                     "put x 1\nput y 2\ntick 5\ncrash n2 lose=disk\nrestart "
                                     "n2\nuntil value n2 y = 2 within 9\n",
                                 "test", {});
  EXPECT_FALSE(outcome.failed) << outcome.message;
}

TEST(Figure2, ARepeatedAppendStaysSmall) {
  session::Session run = played(
      kLed + "hold n1->n3\nclients 4 reads=0 think=0.1..0.2\ntick 200\nexpect last n1 > 150\n");
  for (const sim::MessageView& message : run.view().messages) EXPECT_LT(message.bytes, 1000U);
}

TEST(Figure2, ARecordingAndItsScenarioKeepTheDialect) {
  const session::Session run =
      played("dialect figure-2\nset fast-backtracking on\nclients 2\ntick 100\n");
  const auto read = session::decode_recording(session::encode_recording(run.recording()), "test");
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_EQ(read->recording.config, run.cluster().config());
  const auto text = session::scenario_text(read->recording, "");
  ASSERT_TRUE(text);
  EXPECT_NE(text->find("dialect figure-2\nset fast-backtracking on\nclients"), std::string::npos)
      << *text;
  EXPECT_EQ(played(*text).cluster().digest(), run.cluster().digest());
}

TEST(Figure2, AFolderOfTheOtherDialectIsRefusedAndStaysUnchanged) {
  for (const auto& [made, other] : {std::pair("figure-2", "etcd"), std::pair("etcd", "figure-2")}) {
    const std::filesystem::path folder =
        std::filesystem::path(testing::TempDir()) / (std::string("dialect-") + made);
    std::filesystem::remove_all(folder);
    session::RunOptions options;
    session::use_plain_files(options, folder.string());
    const std::string own = std::string("nodes 3\ndialect ") + made + "\nuntil leader any\n";
    played(own + "put x 1\ntick 20\n", options);
    const auto before = files_in(folder);
    for (const bool as_images : {false, true}) {
      const std::string images =
          as_images ? "disk-images " + folder.filename().string() + "\n" : "";
      const session::RunOutcome refused = session::run_scenario_text(
          images + "dialect " + other + "\ntick 20\n", (folder.parent_path() / "test").string(),
          as_images ? session::RunOptions() : options);
      EXPECT_NE(refused.exit, Exit::kOk);
      EXPECT_TRUE(refused.message.ends_with(std::string("dialect ") + made)) << refused.message;
      EXPECT_EQ(files_in(folder), before);
    }
    // Without a scenario, the folder itself says which Raft it is.
    const auto opened = session::boot_folder(folder.string());
    ASSERT_TRUE(opened) << opened.error().message;
    EXPECT_EQ(sim::dialect_name(opened->cluster().config().dialect()), made);
    played(own + "get x\ntick 20\nexpect result r1 = ok 1\n", options);
    std::filesystem::remove_all(folder);
  }
}

TEST(Figure2, TheFuzzerFindsNothing) {
  for (const fuzz::Profile profile : {fuzz::Profile::kSwarm, fuzz::Profile::kAll}) {
    for (std::uint64_t seed = 1; seed <= seeds_wanted(profile == fuzz::Profile::kSwarm ? 60 : 6);
         ++seed) {
      const fuzz::RunSpec spec{.seed = seed,
                               .ticks = 300,
                               .profile = profile,
                               .mistake = {},
                               .dialect = raft::Dialect::kFigure2};
      const fuzz::Played played = fuzz::play(spec);
      EXPECT_TRUE(played.session.cluster().config().is_figure_2());
      EXPECT_EQ(played.outcome.exit, Exit::kOk)
          << fuzz::command_of(spec) << ": " << played.outcome.text;
    }
  }
}

TEST(Figure2, TheSwarmDrawsBothDialects) {
  std::map<raft::Dialect, int> drawn;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const fuzz::RunSpec spec{
        .seed = seed, .ticks = 5, .profile = fuzz::Profile::kSwarm, .mistake = {}};
    ++drawn[fuzz::play(spec).session.cluster().config().dialect()];
  }
  EXPECT_EQ(drawn.size(), 2U);
}

}  // namespace
}  // namespace paper
