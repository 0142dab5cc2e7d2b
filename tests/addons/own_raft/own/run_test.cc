// Whole runs of the small core in Python: what every core has to stand.
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "tests/addons/own_raft/own/own_test.h"

namespace own {
namespace {

using session::Exit;

TEST(OwnCore, ElectsReplicatesAndComesBackFromItsDisk) {
  const auto outcome = run(R"(seed 3
until leader any within 60
put x 1
until result r1 = ok within 60
crash n1
crash n2
tick 5
restart n1
restart n2
put y 2
until converged within 100
expect value n1 x = 1 and value n2 y = 2
expect no violations
expect linearizable
)",
                           python_core());
  EXPECT_EQ(outcome.exit, Exit::kOk) << outcome.message;
}

TEST(OwnCore, AMinorityLeaderIsReplacedAndItsEntriesGo) {
  const auto outcome = run(R"(seed 5
campaign n1
until leader n1 within 60
partition {n1 n2} {n3 n4 n5}
put x old via n1
until leader n3 or leader n4 or leader n5 within 100
heal
put x new
until converged within 200
expect value n1 x = new
expect no violations
)",
                           python_core());
  EXPECT_EQ(outcome.exit, Exit::kOk) << outcome.message;
}

TEST(OwnCore, ALateNodeGetsASnapshot) {
  const auto outcome = run(R"(seed 2
nodes 3
campaign n1
until leader n1 within 60
crash n3
put a 1
tick 10
put b 2
until value n1 b = 2 and value n2 b = 2 within 60
compact n1 to 2
until first n1 = 3 within 40
restart n3
until converged within 200
expect value n3 a = 1 and value n3 b = 2
expect no violations
)",
                           python_core());
  EXPECT_EQ(outcome.exit, Exit::kOk) << outcome.message;
  // The receiver's program gets the snapshot that the sender's was told of, though entry 3 was
  // applied by then.
  std::size_t handed = 0;
  for (const Step& step : program_of(*outcome.session)->steps()) {
    const bool snapshot = step.node == raft::NodeId{3} &&
                          step.call.starts_with("{\"call\":\"step\"") &&
                          step.call.find("\"conf_state\"") != std::string::npos;
    if (!snapshot) continue;
    ++handed;
    EXPECT_NE(step.call.find("\"index\":2,\"term\":1}"), std::string::npos) << step.call;
  }
  EXPECT_GT(handed, 0u);
}

TEST(OwnCore, MembersComeAndGoAndTheLeadIsHandedOver) {
  const auto outcome = run(R"(seed 2
nodes 3
campaign n1
until leader n1 within 60
put x 1
tick 10
change add n4
until voters = {n1 n2 n3 n4} and value n4 x = 1 within 100
transfer n2
until leader n2 within 40
tick 5
change remove n1
until voters = {n2 n3 n4} within 100
expect no violations
)",
                           python_core());
  EXPECT_EQ(outcome.exit, Exit::kOk) << outcome.message;
}

TEST(OwnCore, ClientsUnderALossyNetworkAndCrashes) {
  const auto outcome = run(R"(seed 11
network adversarial
until leader any within 200
clients 3 think=1..5
tick 100
crash n2
tick 50
restart n2
crash n4 lose=nothing
tick 50
restart n4
clients 0
network lan
tick 100
expect no violations
expect linearizable
)",
                           python_core());
  EXPECT_EQ(outcome.exit, Exit::kOk) << outcome.message;
}

}  // namespace
}  // namespace own
