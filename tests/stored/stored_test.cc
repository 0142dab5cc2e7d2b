// What earlier versions left on people's disks opens, whole (docs/formats.md). README.md says how
// the files were made; they are never made anew.
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>

#include "app/front_ends/window/state/settings.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/journal.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/session/scenario_text.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"

namespace {

namespace fs = std::filesystem;

class Stored : public testing::Test {
 protected:
  Stored() { fs::create_directories(folder_); }
  ~Stored() override { fs::remove_all(folder_); }

  // A copy, since what is opened may be written to.
  std::string copy_of(const std::string& name, const std::string& as) const {
    fs::copy(kept_ + name, folder_ + as, fs::copy_options::recursive);
    return folder_ + as;
  }

  const std::string kept_ = in_source_tree("tests/stored/model-5/");
  const std::string folder_ =
      testing::TempDir() + "raftarium_stored" + std::to_string(::getpid()) + "/";
};

TEST_F(Stored, Settings) {
  const auto text = files::read_file(kept_ + "settings.ini", 65536);
  ASSERT_TRUE(text) << text.error().message;
  std::vector<std::string> remarks;
  const ui::Settings settings = ui::parse_settings(*text, {}, remarks);
  EXPECT_EQ(remarks, std::vector<std::string>{});
  ui::Settings expected;
  expected.theme = "light";
  expected.language = "zh";
  expected.scale = 125;
  expected.reduced_motion = true;
  expected.width = 1500;
  expected.height = 950;
  expected.welcomed = true;
  expected.pane_width = 500;
  expected.logs_height = 240;
  EXPECT_EQ(settings, expected);
}

TEST_F(Stored, AJournalIsOfferedAndPlaysByItsRules) {
  const std::string path = copy_of("session.raftrec", "session-AbCdEf.raftrec");
  const auto found = session::left_behind(folder_);
  ASSERT_EQ(found.size(), 1u);
  EXPECT_EQ(found[0].problem, "");
  EXPECT_EQ(found[0].branches, 2u);
  EXPECT_EQ(found[0].commands, 4u);
  EXPECT_TRUE(std::any_of(found.begin(), found.end(), session::is_worth_offering));

  const auto loaded = session::read_recording(path);
  ASSERT_TRUE(loaded) << loaded.error().message;
  EXPECT_EQ(loaded->recording.config.rules, 5u);
  auto opened = session::Session::replay_what_agrees(loaded->recording);
  ASSERT_TRUE(opened) << opened.error().message;
  EXPECT_EQ(opened->note, "") << "not all of it agrees";
  session::Session& session = opened->session;
  for (std::size_t i = 0; i < session.branches(); ++i) {
    const auto played = session.open_branch(i);
    EXPECT_TRUE(played) << session.branch(i).name << ": " << played.error().message;
  }

  // Gone on with, branched and saved it keeps its rules, also as a scenario.
  session.tick(sim::ticks(50));
  ASSERT_TRUE(session.act(sim::Heal{}));
  ASSERT_TRUE(session.back(1));
  ASSERT_TRUE(session.act(sim::Heal{}));
  EXPECT_EQ(session.branches(), 3u);
  ASSERT_TRUE(session.save(folder_ + "saved.raftrec"));
  const auto saved = session::read_recording(folder_ + "saved.raftrec");
  ASSERT_TRUE(saved) << saved.error().message;
  EXPECT_EQ(saved->recording.config.rules, 5u);
  EXPECT_TRUE(session::Session::replay(saved->recording));
  const auto text = session::scenario_text(saved->recording, "disks");
  ASSERT_TRUE(text) << text.error().message;
  const auto script = scenario::parse_script(*text, "f");
  ASSERT_TRUE(script) << script.error().message;
  EXPECT_EQ(script->config.rules, 5u);
}

// With the journal of a node whose program was killed in the middle of a transaction.
TEST_F(Stored, AFolderOfDatabasesIsGoneOnWith) {
  session::RunOptions options;
  session::use_plain_files(options, copy_of("databases", "databases"));
  const session::RunOutcome outcome = session::run_scenario_text(
      "nodes 3\n"
      "expect value n1 colour = blue and value n2 colour = blue and value n3 colour = blue\n"
      "until leader any within 300\n"
      "get number\n"
      "until result r1 = ok 7 within 100\n"
      "put colour green\n"
      "until value n1 colour = green and value n2 colour = green and value n3 colour = green"
      " within 100\n"
      "expect no violations\n",
      "f", options);
  EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
}

}  // namespace
