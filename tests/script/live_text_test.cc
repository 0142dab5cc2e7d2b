#include "app/explaining/script/live_text.h"

#include <random>

#include "app/simulation/session/scenario_text.h"
#include "tests/claims/runs.h"
#include "tests/script/runner_test.h"

namespace script::runner_test {
namespace {

TEST(LiveText, FollowsAUserWhoActsJumpsAndBranches) {
  const std::vector<std::string> actions = {
      "tick 0.3",       "tick 6",    "tick 2",         "step",      "step 3",
      "put x 1",        "get x",     "campaign n2",    "cut n1 n2", "heal",
      "bookmark \"b\"", "say \"s\"", "set pre-vote on"};
  for (const std::uint64_t seed : claims::seeds_to_play(6)) {
    std::mt19937_64 random(seed);
    session::Session session =
        session::finished_run(seed % 2 == 0 ? "nodes 3\n" : "nodes 3\nset tick-phase aligned\n");
    LiveText live;
    for (int turn = 1; turn <= 80; ++turn) {
      const auto choice = static_cast<std::size_t>(random() % (actions.size() + 3));
      if (choice < actions.size()) play(session, actions[choice]);
      if (choice == actions.size()) (void)session.back(1 + random() % 9);
      if (choice == actions.size() + 1) (void)session.undo();
      if (choice == actions.size() + 2)
        (void)session.open_branch(session.branches() - 1 - static_cast<std::size_t>(random() % 2));
      for (std::uint64_t slices = random() % 60; slices > 0; --slices)
        live.follow(session, no_more);
      if (turn % 8 != 0) continue;
      ASSERT_TRUE(live.follow(session));
      ASSERT_EQ(live.text(), *session::scenario_text(session.recording(), ""))
          << seed << live.problem();
      const Runner again = ran(live.text());
      ASSERT_EQ(again.run().verdict->digest,
                session.recording().branch(session.active_branch()).end->digest);
      ASSERT_EQ(results_of(live.run()), results_of(again.run())) << live.text();
      ASSERT_EQ(live.run().lines.back(), again.run().lines.back());
    }
  }
}

TEST(LiveText, PassingTimeReplaysOnlyTheNewEvents) {
  session::Session session = session::finished_run("put x 1\ntick 50\n");
  LiveText live;
  live.follow(session);
  const std::uint64_t before = session.position().events, version = live.version();
  live.follow(session);
  EXPECT_EQ(live.version(), version);
  play(session, "tick 1\nheal");
  std::uint64_t pieces = 0;
  live.follow(session, [&pieces] { return ++pieces > 0; });
  EXPECT_EQ(pieces, session.position().events - before);
  EXPECT_TRUE(live.text().ends_with("put x 1\ntick 51\nheal\n")) << live.text();
}

TEST(LiveText, ContinuesAScenario) {
  Runner runner = ran("until leader any\nbookmark \"old\"\n");
  session::Session session = *runner.take_session();
  play(session, "bookmark \"new\"\ntick 2\nput x 1");
  LiveText tail = LiveText::after(runner.run().verdict->end, runner.run().marks);
  ASSERT_TRUE(tail.follow(session));
  EXPECT_EQ(tail.text(), "bookmark \"new\"\ntick 2\nput x 1\n");
}

TEST(LiveText, AnswersReachTheLinesOfTheScenario) {
  Runner runner = ran("put x 1\n");
  session::Session session = *runner.take_session();
  play(session, "tick 60");
  LiveText tail = LiveText::after(runner.run().verdict->end);
  tail.follow(session);
  std::vector<Line> lines = runner.run().lines;
  tail.add_answers(lines);
  EXPECT_EQ(lines[0].result.english(), "r1 ok");
}

TEST(LiveText, TheRecordingOfAnOwnCoreNeedsNoProgram) {
  const std::string lines = "network perfect\ntick 25\nput x 1\ntick 3\n";
  const claims::Run run = claims::run_of_text("nodes 1\n" + lines, claims::planted_core("none"));
  const auto loaded = session::decode_recording(session::encode_recording(run.recording), "test");
  const Result<std::string> text = session::scenario_text(loaded->recording, "");
  ASSERT_TRUE(text) << text.error().message;
  EXPECT_TRUE(text->ends_with(lines)) << *text;
  LiveText live;
  live.follow(*session::Session::replay(loaded->recording, session::AtEvent{0}));
  EXPECT_EQ(live.text(), *text);
}

}  // namespace
}  // namespace script::runner_test
