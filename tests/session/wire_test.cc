// `set wire on`: messages travel as bytes, and nothing else changes.
#include <nlohmann/json.hpp>

#include "app/simulation/session/difference.h"
#include "app/simulation/session/recording.h"
#include "app/simulation/session/scenario_text.h"
#include "app/simulation/session/state_json.h"
#include "app/support/files/whole_file.h"
#include "raft/wire.h"
#include "tests/session/scenario_files.h"

namespace session {
namespace {

using Json = nlohmann::json;

std::string demo() { return *files::read_file(in_source_tree("assets/demo.scenario"), 1 << 20); }

std::string bytes_of(const std::string& hex) {
  std::string out;
  for (std::size_t i = 0; i + 1 < hex.size(); i += 2)
    out += static_cast<char>(std::stoi(hex.substr(i, 2), nullptr, 16));
  return out;
}

Json messages(Session& session) {
  return Json::parse(state_json(session, {}))["network"]["in_flight"];
}

// Of messages between nodes; those of clients have none.
std::size_t count_with_bytes(Session& session) {
  std::size_t count = 0;
  for (const Json& message : messages(session)) count += message.contains("wire") ? 1 : 0;
  return count;
}

class WireScenario : public testing::TestWithParam<std::string> {};

TEST_P(WireScenario, HasTheSameStatesAsWithoutIt) {
  const std::string text = GetParam() == "demo" ? demo() : read_scenario("", GetParam());
  RunOutcome plain = run_scenario_text(text, GetParam(), {});
  RunOutcome wired = run_scenario_text("set wire on\n" + text, GetParam(), {});
  ASSERT_EQ(plain.exit, wired.exit) << wired.message;
  const Recording& a = plain.session->recording();
  const Recording& b = wired.session->recording();
  ASSERT_TRUE(b.config.wire);
  EXPECT_FALSE(a.config.wire);
  ASSERT_EQ(a.main.digests.size(), b.main.digests.size());
  for (std::size_t i = 0; i < a.main.digests.size(); ++i) {
    EXPECT_EQ(a.main.digests[i].at, b.main.digests[i].at);
    EXPECT_EQ(a.main.digests[i].digest, b.main.digests[i].digest);
  }
  // Between them, too; and what digests leave out, at the end.
  const auto found = first_difference(a, 0, b, 0);
  ASSERT_TRUE(found) << found.error().message;
  EXPECT_TRUE(found->equal) << found->field << ": " << found->first << ", " << found->second;
  Json one = Json::parse(state_json(*plain.session, {}));
  Json other = Json::parse(state_json(*wired.session, {}));
  for (Json& message : other["network"]["in_flight"]) message.erase("wire");
  EXPECT_EQ(one, other) << Json::diff(one, other).dump(1);
}

INSTANTIATE_TEST_SUITE_P(All, WireScenario,
                         testing::Values("demo", "leader_crash", "leader_crash_in_a_joint_phase",
                                         "members_with_gaps", "snapshot_for_a_late_node",
                                         "snapshot_interrupted", "reads_under_faults",
                                         "damaged_log_and_election", "workload_under_crashes"),
                         [](const testing::TestParamInfo<std::string>& shown) {
                           return test_name(shown.param);
                         });

TEST(Wire, TheStateHasTheBytesOfEachMessageBetweenNodes) {
  Session session = finished_run("seed 5\nset wire on\nuntil leader any\nput x 1\ntick 0.5\n");
  ASSERT_GT(count_with_bytes(session), 0u);
  for (const Json& message : messages(session)) {
    ASSERT_EQ(message.contains("wire"), message["from"].is_number() && message["to"].is_number());
    if (!message.contains("wire")) continue;
    const auto read = raft::decode_message(bytes_of(message["wire"]));
    ASSERT_TRUE(read) << read.error().message;
    EXPECT_EQ(raft::scenario_name(read->type), message["type"].get<std::string>());
    EXPECT_EQ(read->to.value, message["to"]);
    EXPECT_EQ(read->term.value, message["term"]);
  }
}

TEST(Wire, HoldsForWhatIsUnderWayWhenItIsSet) {
  const std::string begin = "seed 5\nuntil leader any\ntick 0.1\n";
  Session wired = finished_run(begin);
  Session plain = finished_run(begin);
  const std::size_t under_way = wired.view().messages.size();
  ASSERT_GT(under_way, 0u);
  EXPECT_EQ(count_with_bytes(wired), 0u);
  ASSERT_TRUE(wired.execute(statement("set wire on")));
  EXPECT_EQ(count_with_bytes(wired), under_way);
  ASSERT_TRUE(plain.execute(statement("set client-timeout 20")));  // an event that changes nothing
  for (const char* line : {"put x 1", "tick 30"}) {
    ASSERT_TRUE(wired.execute(statement(line)));
    ASSERT_TRUE(plain.execute(statement(line)));
    EXPECT_EQ(wired.cluster().digest(), plain.cluster().digest()) << line;
  }
  ASSERT_TRUE(wired.execute(statement("set wire off")));
  EXPECT_EQ(count_with_bytes(wired), 0u);
}

TEST(Wire, IsKeptWithTheRun) {
  const Session session = finished_run("seed 5\nset wire on\ntick 40\nput x 1\ntick 20\n");
  const auto read = decode_recording(encode_recording(session.recording()), "f");
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_TRUE(read->recording.config.wire);
  const auto text = scenario_text(read->recording, "");
  ASSERT_TRUE(text) << text.error().message;
  EXPECT_NE(text->find("\nset wire on\n"), std::string::npos) << *text;
}

}  // namespace
}  // namespace session
