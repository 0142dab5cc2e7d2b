// Write, Crash, Partition and Compact with their menus, and what the console and the logs add.
#include <gtest/gtest.h>

#include <algorithm>
#include <initializer_list>
#include <map>
#include <string>

#include "app/front_ends/window/common/action_names.h"
#include "app/simulation/teller/labels.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

class QuickRow : public testing::Test {
 protected:
  // Returns the line that the console shows for it.
  std::string press(const std::string& name) {
    EXPECT_TRUE(h.enabled(name)) << name;
    EXPECT_TRUE(h.click(name));
    EXPECT_EQ(h.state().console.error, "");
    EXPECT_TRUE(h.draws(h.state().console.echo)) << h.state().notice;
    return h.state().console.echo;
  }
  // Clicks through a menu.
  std::string choose(std::initializer_list<std::string> names) {
    for (const std::string& name : names) {
      EXPECT_TRUE(h.enabled(name) && h.click(name)) << name;
      h.frame(2);
    }
    return h.state().console.echo;
  }
  void pass(std::uint64_t ticks) {
    h.session().tick(sim::ticks(ticks));
    h.frame(2);
  }
  void enter(const std::string& line) {
    h.type(line);
    h.key(key::kEnter);
    h.frame(4);
  }
  std::string leader() { return words::node_label(h.view().leader); }
  raft::NodeId follower() { return {h.view().leader.value % 5 + 1}; }
  // The two texts that are drawn after the name in the row of a node's log.
  std::string indexes_of(raft::NodeId node) {
    std::vector<Fonts::Drawn> row = h.drawn();
    std::erase_if(row, [](const Fonts::Drawn& one) { return one.pane != "###logs"; });
    const float y = std::find_if(row.begin(), row.end(), [&](const Fonts::Drawn& one) {
                      return one.text == words::node_label(node);
                    })->bottom;
    std::erase_if(row, [y](const Fonts::Drawn& one) { return std::abs(one.bottom - y) > 4; });
    return row.at(2).text + " " + row.at(3).text;  // after its term and its name
  }

  Harness h{with_leader(), 1440, 900};
};

TEST_F(QuickRow, EachWriteIsAnotherValue) {
  EXPECT_EQ(press("quick.write"), "put x 1");
  pass(6);
  EXPECT_EQ(press("quick.write"), "put x 2");
  pass(6);
  for (const sim::NodeView& node : h.view().nodes) EXPECT_EQ(node.applied.value, 3u);
}

TEST_F(QuickRow, WriteCountsOnFromTheValueAndThenHidesItsTip) {
  h.app().commands().run({"put x 4", "tick 8", "append x 1", "tick 8"});
  EXPECT_EQ(press("quick.write"), "put x 42");
  EXPECT_EQ(press("quick.write"), "put x 43");
  h.frame(60);
  EXPECT_FALSE(h.draws("put x 44"));
  ASSERT_TRUE(h.hover("tick") && h.hover("quick.write"));
  h.frame(60);
  EXPECT_TRUE(h.draws("put x 44"));
}

TEST_F(QuickRow, ASecondClickOnCrashLeaderCrashesNoOtherNode) {
  EXPECT_FALSE(h.enabled("quick.restart") || h.enabled("quick.heal"));
  // A leader that is cut off stays behind when the others elect a new one.
  choose({"quick.partition", "cut.leader"});
  pass(40);
  const std::string second = leader();
  EXPECT_EQ(press("quick.crash"), "crash " + second);
  const std::size_t commands = h.session().commands().size();
  ASSERT_TRUE(h.click("quick.crash"));
  EXPECT_EQ(h.session().commands().size(), commands);
  EXPECT_TRUE(h.draws("Crash leader") && h.draws("Restart all"));
}

TEST_F(QuickRow, TheArrowsListTheNodesAndRestartAllBringsAllBack) {
  for (const std::string node : {"n1", "n3", "n4"})
    EXPECT_EQ(choose({"quick.crash.more", "crash:" + node}), "crash " + node);
  EXPECT_EQ(choose({"quick.restart.more", "restart:n3"}), "restart n3");
  press("quick.restart");
  for (const sim::NodeView& node : h.view().nodes) EXPECT_EQ(node.state, sim::NodeState::kUp);
  EXPECT_FALSE(h.enabled("quick.restart") || h.enabled("quick.restart.more"));
}

TEST_F(QuickRow, ASelectedNodeChangesNoTarget) {
  ASSERT_TRUE(h.click("node:" + words::node_label(follower())) && h.click("pane.close"));
  const std::string first = leader();
  EXPECT_EQ(choose({"quick.partition", "cut.leader"}), "partition {" + first + "}");
  EXPECT_EQ(press("quick.heal"), "heal");
  ASSERT_TRUE(h.click("node:" + first));
  EXPECT_EQ(press("quick.write"), "put x 1");
  pass(8);
  h.state().selected = scene::Target::of_node(follower());
  EXPECT_EQ(press("quick.compact"), "compact " + first);
  EXPECT_EQ(press("quick.crash"), "crash " + first);
}

TEST_F(QuickRow, PartitionNamesTheNodesOfItsCutsAndKeepsThemWhileItIsOpen) {
  ASSERT_EQ(leader(), "n2");
  choose({"quick.partition"});
  ASSERT_TRUE(h.session().act(sim::Campaign{{4}}));
  pass(8);
  ASSERT_EQ(leader(), "n4");
  EXPECT_TRUE(h.draws("n2 | n1 n3 n4 n5") && h.draws("n2 n3 | n1 n4 n5"));
  EXPECT_EQ(choose({"cut.minority"}), "partition {n2 n3}");
  EXPECT_EQ(choose({"quick.partition", "cut.link", "cut.link:n1-n5"}), "cut n1 n5");
  EXPECT_EQ(choose({"quick.partition", "cut.way", "cut.way:n5->n4"}), "cut n5->n4");
}

TEST_F(QuickRow, PartitionListsNoLinkOfAClient) {
  h.app().commands().run({"hold n1->c1"});
  choose({"quick.partition", "cut.way"});
  EXPECT_TRUE(h.draws("n1 → n2"));
  EXPECT_FALSE(h.draws("n1 → none"));
}

TEST_F(QuickRow, NoButtonMovesWhateverHappens) {
  const auto places = [&] {
    std::map<std::string, float> all;
    h.frame(2);
    for (const auto& [name, place] : h.app().gui().widgets.all()) {
      if (name.starts_with("quick.")) all[name] = place.min.x;
    }
    return all;
  };
  const auto before = places();
  for (const char* line : {"crash n2", "pause n1", "partition {n3}", "tick 9", "back 5"}) {
    h.app().commands().run({line});
    h.settle();
    EXPECT_EQ(places(), before) << line;
  }
}

TEST_F(QuickRow, TheTipOfCompactSaysThatTheLastEntryStays) {
  pass(4);
  EXPECT_FALSE(h.enabled("quick.compact"));
  press("quick.write");
  pass(8);
  ASSERT_TRUE(h.hover("quick.compact"));
  EXPECT_EQ(h.app().gui().tip.value().what, "n2 proposes to drop all applied entries but the last");
  const raft::Index applied = h.view().node({2})->applied;
  press("quick.compact");
  pass(8);
  EXPECT_EQ(h.view().node({2})->first, applied);
}

TEST_F(QuickRow, ReadGetsWhatTheMenuOfWriteWrote) {
  ASSERT_TRUE(h.click("quick.write.more"));
  h.frame(3);
  h.type("two words");
  h.key(key::kTab, false, true);
  h.frame(3);
  h.type("name");
  ASSERT_TRUE(h.click("request.ask:" + leader()));
  const std::string line = "put name \"two words\" via " + leader();
  EXPECT_TRUE(h.draws(line));
  EXPECT_EQ(press("request.send"), line);
  EXPECT_FALSE(h.has("request.send"));
  pass(8);
  EXPECT_EQ(press("quick.read"), "get name");
  pass(8);
  EXPECT_EQ(h.view().requests[1].output, "two words");
  EXPECT_EQ(press("quick.write"), "put x 2");
}

TEST_F(QuickRow, EachKindOfReadDoesWhatItsMenuSays) {
  const raft::NodeId old = follower();
  press("quick.write");
  pass(8);
  ASSERT_TRUE(h.session().act(sim::Partition{{{old}}}));
  press("quick.write");
  pass(8);
  for (const std::string mode : {"index", "lease", "log", "local"}) {
    const std::string node = mode == "local" ? words::node_label(old) : leader();
    const std::uint64_t last = h.view().node(h.view().leader)->last.value;
    ASSERT_TRUE(h.click("quick.read.more"));
    ASSERT_TRUE(h.click("request.ask:" + node));
    ASSERT_TRUE(h.click("request.read:" + mode));
    EXPECT_EQ(h.enabled("request.send"), mode != "lease");
    EXPECT_EQ(h.click("request.check_quorum"), mode == "lease");
    EXPECT_EQ(press("request.send"), "get x read=" + mode + " via " + node);
    pass(6);
    EXPECT_EQ(h.view().requests[h.view().requests.size() - 1].output, mode == "local" ? "1" : "2");
    EXPECT_EQ(h.view().node(h.view().leader)->last.value > last, mode == "log");
  }
}

TEST_F(QuickRow, AMenuSendsOnEnterAndClosesWithoutSendingOtherwise) {
  for (const std::string way : {"escape", "quick.write.more", "tick", "enter"}) {
    ASSERT_TRUE(h.click("quick.write.more"));
    h.frame(3);
    ASSERT_TRUE(h.has("request.send")) << way;
    if (!h.click(way)) h.key(way == "enter" ? key::kEnter : key::kEscape);
    h.frame(2);
    EXPECT_FALSE(h.has("request.send")) << way;
    EXPECT_EQ(h.view().requests.size(), way == "enter" ? 1u : 0u);
  }
}

TEST_F(QuickRow, TimePassesAsTheSpeedSays) {
  pass(6);
  EXPECT_TRUE(h.draws("2 s per tick"));
  ASSERT_TRUE(h.click("speed"));
  EXPECT_FALSE(h.has("speed:0"));
  choose({"speed.all", "speed:0", "speed"});
  EXPECT_TRUE(h.has("speed:0") && !h.has("speed:1"));
  ASSERT_TRUE(h.click("speed:6"));
  EXPECT_TRUE(h.draws("5 ticks/s"));
  const sim::Instant before = h.view().position.at;
  h.state().playing = true;
  h.frame(60);
  EXPECT_NEAR(static_cast<double>((h.view().position.at - before).millis), 5000, 200);
}

TEST_F(QuickRow, CuttingOffANodeRestoresNoLink) {
  ASSERT_TRUE(h.session().act(sim::Cut{{{4}}, {{5}}, false}));
  for (const int code : {key::k1 + 0, int{'X'}, key::k1 + 2, int{'X'}}) h.key(code);
  for (const sim::LinkView& link : h.view().links) {
    const std::uint64_t from = link.from.node.value, to = link.to.node.value;
    EXPECT_EQ(link.cut, from == 1 || to == 1 || from == 3 || to == 3 || (from == 4 && to == 5));
  }
  EXPECT_EQ(choose({"quick.partition", "cut.node", "cut.node:n2"}), "cut n2 *");
}

TEST_F(QuickRow, CompactInAFollowersMenuAsksTheLeader) {
  press("quick.write");
  pass(8);
  ASSERT_TRUE(h.right_click("node:" + words::node_label(follower())));
  EXPECT_EQ(press("node.compact"), "compact " + leader());
  pass(8);
  EXPECT_GT(h.view().node(follower())->first.value, 1u);
}

TEST_F(QuickRow, ThePaletteFindsAnActionByItsOtherWords) {
  const auto find = [&](const std::string& word) {
    h.key(key::kEscape);
    h.key('P', true);
    h.frame(3);
    enter(word);
  };
  find("export");
  EXPECT_EQ(h.state().dialog.open, Dialog::kExport);
  find("snapshot");
  EXPECT_EQ(h.state().console.echo, "compact " + leader());
  find("sqlite");
  EXPECT_EQ(h.state().dialog.open, Dialog::kKeepFolder);
  find("n1.sqlite");
  EXPECT_EQ(h.state().dialog.open, Dialog::kSave);
  EXPECT_TRUE(h.state().dialog.path.ends_with("n1.sqlite"));
  find("propose");
  EXPECT_TRUE(h.state().console.active);
}

TEST_F(QuickRow, CompactNeedsALeader) {
  press("quick.crash");
  EXPECT_FALSE(h.enabled("quick.compact"));
  ASSERT_TRUE(h.click("console"));
  enter("compact");
  EXPECT_NE(h.state().console.error.find("name a node"), std::string::npos);
}

TEST_F(QuickRow, ABareCompactInTheConsoleIsTheLeaders) {
  ASSERT_TRUE(h.click("console"));
  for (const char* line : {"put x 1", "put x 2", "put x 3", "tick 8", "compact to 2"}) enter(line);
  EXPECT_EQ(h.state().console.echo, "compact " + leader() + " to 2");
  pass(8);
  enter(" compact ");
  EXPECT_EQ(h.state().console.echo, "compact " + leader());
  pass(8);
  for (const sim::NodeView& node : h.view().nodes) EXPECT_EQ(node.first.value, 5u);
}

TEST_F(QuickRow, WhatIsTypedAfterAnErrorReplacesTheFailedLine) {
  ASSERT_TRUE(h.click("console"));
  enter("crash");
  ASSERT_NE(h.state().console.error, "");
  h.type("tick 5");
  EXPECT_EQ(h.state().console.text, "tick 5");
  // An arrow keeps the line, to be mended.
  h.replace("crash");
  enter("");
  h.key(key::kRight);
  h.type(" n2");
  EXPECT_EQ(h.state().console.text, "crash n2");
}

TEST_F(QuickRow, EachLogRowHasItsCommitAndAppliedIndex) {
  pass(4);
  press("quick.write");
  for (int event = 0; event < 80; ++event) {
    h.app().perform(action::kOneEvent);
    for (const raft::NodeId id : {h.view().leader, follower()}) {
      const sim::NodeView node = *h.view().node(id);
      ASSERT_EQ(indexes_of(id),
                std::to_string(node.commit.value) + " " + std::to_string(node.applied.value));
    }
  }
  pass(4);
  EXPECT_EQ(indexes_of(follower()), "2 2");
}

TEST(QuickRowSizes, AnErrorIsWholeBesideAShortConsole) {
  Harness h(with_leader(), 1280, 720);
  ASSERT_TRUE(h.click("console"));
  h.type("partition {n1 n2} {n3 n4 n5");
  h.key(key::kEnter);
  std::string seen;
  for (const Fonts::Drawn& one : h.drawn()) seen += one.text + " ";
  ASSERT_NE(h.state().console.error, "");
  EXPECT_NE(seen.find(h.state().console.error), std::string::npos) << seen;
}

TEST(QuickRowSizes, ItIsWholeAndCoversNoWord) {
  for (const ImVec2 size : {ImVec2{1440, 900}, {1240, 720}, {1024, 768}, {800, 540}, {390, 664}}) {
    for (const words::Language language : {words::Language::kChinese, words::Language::kEnglish}) {
      Harness h(with_leader(), size.x, size.y);
      h.state().language = language;
      h.frame(3);
      const bool is_phone = size.x < 800;
      EXPECT_EQ(h.words_over_words("###logs"), std::vector<std::string>{}) << size.x;
      for (const char* name :
           {"quick.partition", "cut.leader", "quick.crash", is_phone ? "quick.more" : "quick.heal",
            is_phone ? "more.heal" : "quick.restart", "quick.read.more", "request.key"}) {
        const auto place = h.app().gui().widgets.find(name);
        ASSERT_TRUE(place && place->enabled) << name << size.x;
        EXPECT_LT(place->max.x, size.x);
        h.click(name);
      }
      for (const char* name : {is_phone ? "quick.more" : "quick.compact", "request.send"})
        EXPECT_LT(h.app().gui().widgets.find(name).value().max.x, size.x) << name;
      for (const char* pane : {"###time", "###request"})
        EXPECT_EQ(h.words_over_words(pane), std::vector<std::string>{}) << size.x;
    }
  }
}

}  // namespace
}  // namespace ui
