// The page "Node", the other tabs of the right pane, and the names by which links open them.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>

#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

struct DiskOfANode : testing::Test {
  DiskOfANode() : h(with_leader(), 1920, 1600) {
    h.state().page = Page::kNode;
    h.state().own<WatchState>().node_page.unfolded.insert("disk");
    h.state().selected.kind = scene::Target::Kind::kNode;
    h.state().selected.node = h.view().leader;
  }
  void play(const std::string& line) {
    ASSERT_TRUE(h.session().execute(*scenario::parse_statement(line, "t"))) << line;
  }
  std::vector<std::string> texts() {
    std::vector<Fonts::Drawn> drawn;
    h.frame(2);
    h.app().gui().fonts->watch(&drawn);
    h.frame();
    h.app().gui().fonts->watch(nullptr);
    std::vector<std::string> out;
    for (const Fonts::Drawn& text : drawn) {
      if (text.pane == "###node") out.push_back(text.text);
    }
    return out;
  }
  bool has(const std::vector<std::string>& all, const std::string& text) {
    return std::find(all.begin(), all.end(), text) != all.end();
  }
  Harness h;
};

TEST_F(DiskOfANode, TellsTheRowsAndWhatIsDurable) {
  play("put apple red");
  play("tick 10");
  const auto all = texts();
  EXPECT_TRUE(has(all, "28 KiB, all synced"));
  EXPECT_TRUE(has(all, "apple=red"));
  EXPECT_TRUE(has(all, "red"));
  EXPECT_TRUE(has(all, "no-op"));
  EXPECT_TRUE(has(all, "apple"));
  EXPECT_FALSE(has(all, "may lose"));
}

TEST_F(DiskOfANode, TellsWhatACrashNowMayLose) {
  play("set sync-latency 3");
  play("put x 1");
  for (int i = 0; i < 400; ++i) {
    const sim::NodeView* node = h.view().node(h.view().leader);
    if (node != nullptr && node->durable < node->last) break;
    ASSERT_TRUE(h.session().step_event());
  }
  const auto all = texts();
  EXPECT_TRUE(has(all, "may lose"));
  EXPECT_FALSE(has(all, "28 KiB, all synced"));
}

TEST_F(DiskOfANode, TheCrashIsChosenByItsMoment) {
  const raft::NodeId leader = h.view().leader;
  h.frame(2);
  ASSERT_TRUE(h.click("disk.crash"));
  ASSERT_TRUE(h.has("crash.mid_apply"));
  ASSERT_TRUE(h.click("crash.disk"));
  EXPECT_EQ(h.view().node(leader)->state, sim::NodeState::kDown);
  EXPECT_EQ(h.session().commands().back().line,
            "crash n" + std::to_string(leader.value) + " lose=disk");
  h.state().selected.kind = scene::Target::Kind::kNode;
  h.state().selected.node = leader;
  h.frame(2);
  EXPECT_FALSE(h.enabled("disk.crash"));
}

// The first vote of a node is lost with the power until its disk has stored it.
TEST(DiskOfANewNode, KeepsNoVoteThatIsNotStoredYet) {
  Harness h(started(1, 3), 1920, 1600);
  for (const char* line : {"set sync-latency 100", "campaign n1"})
    ASSERT_TRUE(h.session().execute(*scenario::parse_statement(line, "t"))) << line;
  ASSERT_EQ(h.view().node({1})->vote, raft::NodeId{1});
  h.state().page = Page::kNode;
  h.state().own<WatchState>().node_page.unfolded.insert("disk");
  h.state().selected.kind = scene::Target::Kind::kNode;
  h.state().selected.node = {1};
  h.frame(2);
  EXPECT_TRUE(h.draws("term 0, vote none"));
}

session::Session run_for_pane(const std::string& rest) {
  return *session::run_scenario_text("network perfect\ncampaign n1\nuntil converged\n" + rest, "t",
                                     {})
              .session;
}

TEST(RightPane, OnlyANodeThatIsBehindOffersThatQuestion) {
  Harness h(run_for_pane("partition {n3}\nput x 1\ntick 4\n"));
  h.key('2');
  EXPECT_TRUE(h.draws("follower of n1"));
  EXPECT_FALSE(h.has("node.why"));
  h.key('3');
  ASSERT_TRUE(h.click("node.why"));
  ASSERT_NE(h.app().part<Asking>().open(), nullptr);
  EXPECT_EQ(why::print(h.app().part<Asking>().open()->question), "behind n3");
}

TEST(RightPane, ALeaderSaysHowLongAgoAFollowerAnswered) {
  Harness h(run_for_pane("put x 1\nuntil match n1 n3 = 2\ncrash n3\ntick 2\n"));
  sim::Instant last;
  for (const sim::Fact& fact : h.session().facts()) {
    if (fact.kind == sim::FactKind::kReceive && fact.from.node.value == 3) last = fact.at;
  }
  h.session().run_until(last + sim::Duration{3500});
  h.key('1');
  EXPECT_TRUE(h.draws("last answer"));
  EXPECT_TRUE(h.draws("3.5 ticks ago"));
}

TEST(RightPane, EveryKeyOfALongTableCanBeReached) {
  std::string writes;
  for (int i = 100; i < 160; ++i) writes += "put k" + std::to_string(i) + " v\n";
  Harness h(run_for_pane(writes + "tick 40\n"), 1440, 900);
  h.key('2');
  EXPECT_TRUE(h.has("node.kv:0"));
  EXPECT_FALSE(h.has("node.kv:5"));
  open_table(h.state(), {1}, "kv");
  h.frame(4);
  ASSERT_TRUE(h.has("node.kv:5"));
  EXPECT_FALSE(h.draws("k159"));
  h.wheel("node.kv:5", -1000);
  h.frame(2);
  EXPECT_TRUE(h.draws("k159"));
}

TEST(RightPane, TheFilterAlsoChoosesAmongTurningPoints) {
  Harness h(run_for_pane("crash n2\ntick 1\ncrash n3\ntick 1\n"));
  ASSERT_TRUE(h.click("tab:Moments"));
  EXPECT_TRUE(h.has("moment.2"));
  h.state().own<WatchState>().event_filter.text = "leads";
  h.frame();
  EXPECT_TRUE(h.has("moment.0") && !h.has("moment.1"));
  h.state().own<WatchState>().event_filter.text = "crashes";
  h.frame();
  EXPECT_TRUE(h.has("moment.1") && !h.has("moment.2"));
  ASSERT_TRUE(h.click("events.node:n2"));
  h.frame();
  EXPECT_TRUE(h.has("moment.0") && !h.has("moment.1"));
  ASSERT_TRUE(h.click("pane.close"));
  h.frame();
  EXPECT_FALSE(h.has("tab:Moments"));
}

TEST(RightPane, EachNameOfAPanelShowsWhatItAlwaysShowed) {
  const std::pair<const char*, const char*> kWidgets[] = {
      {"inspector", "node.role"}, {"node", "node.role"},    {"store", "node.kv:0"},
      {"disk", "disk.crash"},     {"clients", "answer:r1"}, {"history,clients", "answer:r1"},
      {"events", "moment.0"},     {"moments", "moment.0"}};
  for (const auto& [names, widget] : kWidgets) {
    Harness h(run_for_pane("put x 1\ntick 4\n"), 1920, 1400);
    h.state().page = Page::kChecks;
    h.state().own<WatchState>().node_page.unfolded.clear();
    ASSERT_TRUE(show_panels(h.state(), names));
    h.frame(3);
    EXPECT_TRUE(h.has(widget)) << names;
  }
  for (const char* names : {"ring,clients", "clients,ring"}) {
    UiState state;
    ASSERT_TRUE(show_panels(state, names));
    EXPECT_EQ(state.stage_view, StageView::kRing);
  }
}

TEST(RightPane, ALessonThatNamesAPartOfAPageOpensIt) {
  const std::string path = testing::TempDir() + "names-a-panel.md";
  const std::pair<const char*, const char*> kWidgets[] = {{"inspector", "node.role"},
                                                          {"store", "node.kv:0"},
                                                          {"disk", "disk.crash"},
                                                          {"events", "events.filter"},
                                                          {"clients", "node:n1"}};
  for (const auto& [panel, widget] : kWidgets) {
    std::ofstream(path)
        << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## Step\n```raft\nnodes 3\n"
           "campaign n1\nuntil converged\nput x 1\ntick 4\n```\n```focus\nnode n2, panel "
        << panel << "\n```\n";
    Harness h(started(), 1920, 1400);
    h.state().own<WatchState>().node_page.unfolded.clear();
    h.state().stage_view = StageView::kHistory;
    ASSERT_TRUE(h.app().open_file(path));
    h.app().perform(action::kAllTools);
    h.state().pane_open = true;
    h.frame(4);
    EXPECT_TRUE(h.has(widget)) << panel;
  }
}

}  // namespace
}  // namespace ui
