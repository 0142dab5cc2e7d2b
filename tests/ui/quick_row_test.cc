// Write, Crash, Partition and Compact with one click each, and what the console and the logs add.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/pictures/scene/ring.h"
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
  std::string leader() { return scene::node_label(h.view().leader); }
  raft::NodeId follower() { return {h.view().leader.value % 5 + 1}; }
  // The two texts that are drawn after the name in the row of a node's log.
  std::string indexes_of(raft::NodeId node) {
    std::vector<Fonts::Drawn> row = h.drawn();
    std::erase_if(row, [](const Fonts::Drawn& one) { return one.pane != "###logs"; });
    const float y = std::find_if(row.begin(), row.end(), [&](const Fonts::Drawn& one) {
                      return one.text == scene::node_label(node);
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

TEST_F(QuickRow, CrashTakesTheLeaderAndTheNextClickBringsItBack) {
  const std::string first = leader();
  EXPECT_TRUE(h.draws("Crash " + first));
  EXPECT_EQ(press("quick.crash"), "crash " + first);
  pass(40);
  ASSERT_NE(leader(), first);
  EXPECT_TRUE(h.draws("Restart " + first));
  EXPECT_EQ(press("quick.crash"), "restart " + first);
}

TEST_F(QuickRow, TheChosenNodeComesBeforeTheLeader) {
  const std::string name = scene::node_label(follower());
  ASSERT_TRUE(h.click("node:" + name));
  EXPECT_EQ(press("quick.partition"), "partition {" + name + "}");
  EXPECT_EQ(press("quick.partition"), "heal");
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
    press("quick.crash");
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
    h.app().perform(Action::kOneEvent);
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
    }
  }
}

}  // namespace
}  // namespace ui
