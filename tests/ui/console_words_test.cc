// The console takes what people guess, or offers a line that works.
#include <gtest/gtest.h>

#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/node_actions.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

TEST(ConsoleWords, EachGuessRunsOrGetsALineThatRuns) {
  const std::pair<std::string, std::string> guesses[] = {
      {"help crash", "Example: crash n1"},
      {"state", "n1 leads"},
      {"show n1", "show n1"},
      {"logs", "show logs"},
      {"who is leader", "n1 leads"},
      {"kill 1", "crash n1"},
      {"kill leader", "crash n1"},
      {"crash leader", "crash n1"},
      {"crash S1", "crash n1"},
      {"crash node 1", "crash n1"},
      {"crash n1, n2", "crash n1 · crash n2"},
      {"crash n6", "try crash n1"},
      {"crash", "try crash n1"},
      {"stop n1", "try crash n1"},
      {"start n1", "try crash n1"},
      {"revive n1", "try crash n1"},
      {"restart all", "try crash n1"},
      {"set x=1", "try put x 1"},
      {"SET x 5", "try put x 5"},
      {"put x=1", "put x 1"},
      {"put x", "try put x 1"},
      {"put x 'hello world'", "put x \"hello world\""},
      {"put x, 1", "The key is \"x,\""},
      {"put x 1 to n2", "put x 1 via n2"},
      {"write x 1", "put x 1"},
      {"propose x 1", "put x 1"},
      {"request", "try put x 1"},
      {"get x from n2", "get x via n2"},
      {"del x", "delete x"},
      {"partition n1 n2", "try partition {n1 n2}"},
      {"partition n1 n2 | n3 n4 n5", "partition {n1 n2} {n3 n4 n5}"},
      {"partition {n1, n2} {n3, n4, n5}", "partition {n1 n2} {n3 n4 n5}"},
      {"partition [n1 n2] [n3 n4 n5]", "partition {n1 n2} {n3 n4 n5}"},
      {"partition n1", "partition {n1}"},
      {"isolate n1", "cut n1 *"},
      {"reconnect n1", "mend n1 *"},
      {"cut n1", "try cut n1 *"},
      {"cut n1-n2", "cut n1 n2"},
      {"heal n1", "mend n1 *"},
      {"tick 5s", "try tick 5"},
      {"tick -1", "try back 1"},
      {"sleep 5", "tick 5"},
      {"next", "try step 1"},
      {"pause", "pause"},
      {"snapshot n1", "compact n1"},
      {"compact 2", "try compact"},
      {"nodes 3", "try new"},
      {"elect n2", "try campaign n2"},
      {"election", "try campaign n2"},
      {"add n6", "change +n6"},
      {"drop n1->n2", "try cut n1->n2"},
      {"undo", "undo"},
      {"reset", "new"},
      {"why", "try why commit n1"},
      {"why no leader?", "why no leader"},
      {"until leader", "until leader any"},
      {"set election-timeout 20", "try set election-tick 20"},
      {"set pre-vote true", "set pre-vote on"},
      {"say hello class", "say \"hello class\""},
      {"Why is N3 behind?", "why behind n3"},
      {"Why does n2 not lead?", "why not leader n2"},
      {"Read", "get x"},
  };
  for (const auto& [guess, wanted] : guesses) {
    Harness h(started(), 1280, 720);
    const ConsoleState& console = h.state().console;
    h.app().commands().run({"campaign n1", "until converged", guess});
    if (wanted.starts_with("try ")) {
      EXPECT_EQ("try " + console.offer, wanted) << guess;
      EXPECT_EQ(h.session().commands().size(), 1u) << guess;
      h.app().commands().run({console.offer});
    } else {
      const std::string reply = console.echo + " " + h.state().notice;
      EXPECT_NE(reply.find(wanted), std::string::npos) << guess << ": " << reply;
    }
    EXPECT_EQ(console.error, "") << guess;
  }
}

TEST(ConsoleWords, TheWindowsWordsAct) {
  Harness h(with_leader(), 1280, 720);
  h.app().commands().run({"kill 3", "undo", "show 4", "play", "play"});
  EXPECT_EQ(h.view().node({3})->state, sim::NodeState::kUp);
  EXPECT_EQ(h.state().selected_node().value, 4u);
  EXPECT_TRUE(h.state().playing);
  h.app().commands().run({"pause", "help"});
  EXPECT_FALSE(h.state().playing);
  EXPECT_EQ(h.state().dialog.open, Dialog::kKeys);
}

TEST(ConsoleWords, TabTakesTheOfferedLine) {
  Harness h(with_leader(), 1280, 720);
  ASSERT_TRUE(h.click("console"));
  h.type("stop 3");
  h.key(key::kEnter);
  h.frame(4);
  EXPECT_TRUE(h.draws("crash n3"));
  h.key(key::kTab);
  h.key(key::kEnter);
  EXPECT_EQ(h.view().node({3})->state, sim::NodeState::kDown);
}

TEST(ConsoleWords, TheLabelOfAnActionOnANodeIsItsCommand) {
  session::Session run = with_leader();
  const sim::NodeView& node = run.view().nodes[2];
  for (const ActionInfo& row : action_table()) {
    const OnNode* const action = row.on_node();
    // These choose their command, entry or key by the cluster's state.
    if (action == nullptr || action->any_node || row.action == action::kCutOff ||
        row.action == action::kDiskRotEntry || row.action == action::kDiskRotKey)
      continue;
    const auto typed = scenario::parse_statement(named_label(*action, node));
    ASSERT_TRUE(typed) << row.action.name;
    EXPECT_EQ(scenario::print(*typed), scenario::print(*action->command(node, run.view())));
  }
}

}  // namespace
}  // namespace ui
