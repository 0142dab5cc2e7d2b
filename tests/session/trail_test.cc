// Steps back start close to their goal, and arrive where a run straight through has been.
#include "app/simulation/session/trail.h"

#include "app/simulation/session/timeline.h"
#include "tests/session/session_test.h"

namespace session {
namespace {

// Returns about how many events the step had to replay.
std::uint64_t replayed_by_step_back(Session& session, std::uint64_t events = 1) {
  EXPECT_TRUE(session.begin_seek(AtEvent{session.position().events - events}).has_value());
  std::uint64_t replayed = 0;  // a seek asks after each 32 events
  EXPECT_TRUE(*session.continue_seek([&] { return (replayed += 32) > 0; }));
  return replayed;
}

void play_to_event(Session& session, std::uint64_t event) {
  while (session.position().events < event) ASSERT_TRUE(session.step_event());
}

sim::Digest digest_of_straight_run(const Session& session) {
  const AtEvent here{session.position().events};
  return Session::replay(session.recording(), here)->cluster().digest();
}

TEST(Trail, TheFirstStepBackAfterARunOrASeekToATickIsShort) {
  Session session = *Session::start({});
  play_to_event(session, Timeline().spacing() - 100);
  const sim::Instant before_checkpoint = session.position().at;
  play_to_event(session, 2 * Timeline().spacing() - 100);
  EXPECT_LE(replayed_by_step_back(session), Trail::kStride);
  ASSERT_TRUE(session.seek(AtTick{before_checkpoint}).has_value());
  EXPECT_LE(replayed_by_step_back(session), Trail::kStride);
  EXPECT_EQ(session.cluster().digest(), digest_of_straight_run(session));
}

TEST(Trail, StepsBackStayShortAcrossACheckpoint) {
  Session session = *Session::start({});
  ASSERT_TRUE(session.execute(statement("clients 1")).has_value());
  play_to_event(session, 2 * Timeline().spacing());
  ASSERT_TRUE(session.seek(AtEvent{Timeline().spacing() + 500}).has_value());
  for (int step = 0; step < 250; ++step) {
    ASSERT_LE(replayed_by_step_back(session, 16), Trail::kStride) << "step " << step;
  }
  EXPECT_EQ(session.cluster().digest(), digest_of_straight_run(session));
}

TEST(Trail, ItServesOnlyTheBranchThatLeftIt) {
  Session session = *Session::start({});
  const std::uint64_t end = Trail::kStride + 1000;
  play_to_event(session, end);
  for (const char* command : {"crash n1", "crash n2"}) {
    ASSERT_TRUE(session.open_branch(0, AtEvent{100}).has_value());
    ASSERT_TRUE(session.execute(statement(command)).has_value());
    play_to_event(session, end);
  }
  ASSERT_TRUE(session.open_branch(1, AtEvent{end - 1}).has_value());
  EXPECT_EQ(session.cluster().digest(), digest_of_straight_run(session));
}

TEST(Trail, ASeekForwardStillHasAllEarlierFacts) {
  Session session = *Session::start({});
  play_to_event(session, 2 * Trail::kStride + 500);
  const sim::Instant late = session.position().at;
  const std::uint64_t first = session.facts().front().event;
  ASSERT_TRUE(session.seek(AtEvent{0}).has_value());
  ASSERT_TRUE(session.seek(AtTick{late}).has_value());
  EXPECT_EQ(session.facts().front().event, first);
}

}  // namespace
}  // namespace session
