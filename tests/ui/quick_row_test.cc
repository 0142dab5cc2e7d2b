// Write, Crash, Partition and Compact with one click each, and what the console and the logs add.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/front_ends/window/common/action_names.h"
#include "app/simulation/fact_words/labels.h"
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

TEST_F(QuickRow, CrashTakesTheLeaderAndRestartBringsItBack) {
  EXPECT_FALSE(h.has("quick.restart") || h.has("quick.heal"));
  const std::string first = leader();
  EXPECT_TRUE(h.draws("Crash " + first));
  EXPECT_EQ(press("quick.crash"), "crash " + first);
  pass(40);
  ASSERT_NE(leader(), first);
  EXPECT_TRUE(h.draws("Restart " + first));
  EXPECT_EQ(press("quick.restart"), "restart " + first);
  EXPECT_FALSE(h.has("quick.restart"));
}

TEST_F(QuickRow, TheChosenNodeComesBeforeTheLeader) {
  const std::string name = words::node_label(follower());
  ASSERT_TRUE(h.click("node:" + name));
  EXPECT_EQ(press("quick.partition"), "partition {" + name + "}");
  EXPECT_FALSE(h.enabled("quick.partition"));
  EXPECT_EQ(press("quick.heal"), "heal");
  EXPECT_EQ(press("quick.crash"), "crash " + name);
  // It could only refuse these two.
  EXPECT_EQ(press("quick.write"), "put x 1");
  pass(6);
  EXPECT_EQ(press("quick.compact"), "compact " + leader());
}

TEST_F(QuickRow, AChosenLeaderThatIsCutOffGetsTheWrite) {
  const raft::NodeId old = h.view().leader;
  pass(4);
  ASSERT_TRUE(h.click("node:" + leader()));
  press("quick.partition");
  press("quick.write");
  pass(2);
  EXPECT_EQ(h.view().node(old)->last.value, 2u);
  EXPECT_EQ(h.view().node(old)->commit.value, 1u);
}

TEST_F(QuickRow, TheTipOfWriteAgreesWithWhereTheWriteGoes) {
  const auto shows_tip = [&](const std::string& begin) {
    EXPECT_TRUE(h.hover("quick.write"));
    h.frame(60);
    const std::vector<Fonts::Drawn> texts = h.drawn();
    return std::any_of(texts.begin(), texts.end(),
                       [&](const Fonts::Drawn& one) { return one.text.starts_with(begin); });
  };
  // A new client asks n1 first.
  do {
    press("quick.crash");
    pass(40);
    press("quick.restart");
  } while (h.view().leader.value == 1);
  EXPECT_TRUE(shows_tip("A client writes a key. It may ask other nodes"));
  press("quick.write");
  EXPECT_NE(h.view().requests[0].asked, h.view().leader);
  pass(10);
  EXPECT_EQ(h.view().requests[0].answered, h.view().leader);
  ASSERT_TRUE(h.click("node:" + leader()));
  EXPECT_TRUE(shows_tip("A client writes a key at " + leader()));
  press("quick.write");
  EXPECT_EQ(h.view().requests[1].asked, h.view().leader);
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
  h.key(key::k1 + 1);
  EXPECT_EQ(press("quick.partition"), "cut n2 *");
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
      const auto last = h.app().gui().widgets.find("quick.compact");
      ASSERT_TRUE(last) << size.x;
      EXPECT_LT(last->max.x, size.x);
      EXPECT_EQ(h.words_over_words("###time"), std::vector<std::string>{}) << size.x;
      EXPECT_EQ(h.words_over_words("###logs"), std::vector<std::string>{}) << size.x;
      for (const char* name : {"quick.partition", "quick.crash", "quick.read.more"})
        ASSERT_TRUE(h.click(name)) << name << size.x;
      for (const char* name : {"quick.restart", "quick.heal", "request.key", "request.send"}) {
        const auto place = h.app().gui().widgets.find(name);
        ASSERT_TRUE(place) << name << size.x;
        EXPECT_LT(place->max.x, size.x);
      }
      for (const char* pane : {"###time", "###request"})
        EXPECT_EQ(h.words_over_words(pane), std::vector<std::string>{}) << size.x;
    }
  }
}

}  // namespace
}  // namespace ui
