// While a question of a lesson is open, nothing in the window gives its answer away.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "app/front_ends/web/description.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

class CoverTest : public testing::Test {
 protected:
  CoverTest() : h(started()) {}
  ~CoverTest() override { std::filesystem::remove(path_); }

  // Three nodes that n1 leads, then `more`, and a question about the present.
  void open(const std::string& more, const std::string& cover) {
    const auto name = std::string(testing::UnitTest::GetInstance()->current_test_info()->name());
    path_ = (std::filesystem::temp_directory_path() / ("cover-" + name + ".md")).string();
    std::ofstream(path_) << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## Step\n```raft\nnodes 3\n"
                            "network perfect\nset election-tick 1000\nset heartbeat-tick 900\n"
                            "campaign n1\nuntil converged\n"
                         << more << "```\n```focus\nnode n2\n```\n```cover\n"
                         << cover << "\n```\n```predict\nQ: q\n- [x] a\n- [ ] b\n```\n";
    h.frame();
    const Status opened = h.app().open_file(path_);
    ASSERT_TRUE(opened) << opened.error().message;
    h.app().perform(action::kAllTools);
    h.state().pane_open = true;
    h.frame(3);
    ASSERT_NE(h.app().part<Guide>().lesson()->walk().asked(), nullptr);
  }
  void answer() {
    ASSERT_TRUE(h.click("lesson.bar") && h.click("lesson.choice:1") && h.click("guide.tools"));
    h.frame(3);
  }
  int count(const std::string& text) {
    const auto drawn = h.drawn();
    return static_cast<int>(std::count_if(drawn.begin(), drawn.end(),
                                          [&](const auto& one) { return one.text == text; }));
  }

  Harness h;

 private:
  std::string path_;
};

TEST_F(CoverTest, AVoteIsAQuestionMarkUntilTheAnswer) {
  open("", "vote n2");
  EXPECT_EQ(h.app().view().node({2})->vote.value, 0u);
  EXPECT_EQ(h.view().node({2})->vote.value, 1u) << "the run itself is as it was";
  EXPECT_EQ(count("?"), 1 + 7 + 2) << "the vote, the column On disk, and two tables";
  ASSERT_TRUE(h.click("node.decisions"));
  EXPECT_FALSE(h.draws("n2 grants n1 its vote"));
  answer();
  EXPECT_TRUE(h.draws("n2 grants n1 its vote"));
  ASSERT_TRUE(h.click("tab:Node"));
  EXPECT_EQ(count("?"), 0);
}

TEST_F(CoverTest, ADiskThatHasLiedDoesNotSayWhatIsLost) {
  open("disk n2 lie\nput x 1\nuntil converged\ntick 2\n", "nothing");
  EXPECT_FALSE(h.draws("28 KiB, the disk has lied"));
  EXPECT_FALSE(h.draws("1 row"));
  answer();
  EXPECT_TRUE(h.draws("28 KiB, the disk has lied"));
  EXPECT_TRUE(h.draws("1 row"));
}

// The view must follow time after the last event, or a lesson's movement would end too early.
TEST_F(CoverTest, TimeWithoutAnEventIsSeen) {
  open("", "vote n2");
  const std::uint64_t before = h.app().view().position.at.millis;
  h.session().run_until({before + 20});
  EXPECT_EQ(h.app().view().position.at.millis, before + 20);
}

TEST_F(CoverTest, WhatBrokeIsNotToldUntilTheAnswer) {
  open("mistake term-lost-on-restart on\ncrash n2\nrestart n2\n", "checks");
  EXPECT_FALSE(h.session().violations().empty());
  EXPECT_EQ(h.state().own<WatchState>().alarm, 0);
  EXPECT_TRUE(h.draws("checks are hidden"));
  answer();
  EXPECT_FALSE(h.draws("checks are hidden"));
  EXPECT_GT(h.state().own<WatchState>().alarm, 0) << "now it is news";
}

TEST_F(CoverTest, NobodyForetellsWhatWillComeOfAMessage) {
  open("hold n1->n2\nput x 1\nuntil in-flight append n1->n2 = 1\n", "nothing");
  const auto choose_append = [this] {
    for (const sim::MessageView& message : h.view().messages) {
      if (message.type != "append" || message.to.node.value != 2) continue;
      h.state().selected = {};
      h.state().selected.kind = scene::Target::Kind::kMessage;
      h.state().selected.message = message.id;
    }
    h.frame(2);
  };
  choose_append();
  EXPECT_TRUE(h.draws("What n2 will do with it"));
  EXPECT_TRUE(h.draws("Hidden until you answer"));
  EXPECT_FALSE(h.draws("as things stand"));
  answer();
  choose_append();
  EXPECT_TRUE(h.draws("as things stand"));
}

TEST_F(CoverTest, ALogIsCoveredWhereverItStands) {
  open("put x 1\nuntil converged\n", "log n2, store n2");
  const int both = count("x=1");
  EXPECT_GE(count("?"), 2) << "its row and its figures";
  h.state().page = Page::kNode;
  h.frame(2);
  EXPECT_TRUE(h.draws("Hidden until you answer"));
  h.show_details();
  EXPECT_GE(count("?"), 2);
  h.state().details = false;
  answer();
  EXPECT_EQ(count("x=1"), both + 3) << "the log of n2, its store and its table show it, too";
}

TEST_F(CoverTest, AMajorityIsNotCountedForTheLearner) {
  open("partition {n1} {n2 n3}\n", "majority");
  EXPECT_EQ(count("a majority?"), 2);
  EXPECT_EQ(count("no majority, 1 of 3"), 0);
  answer();
  EXPECT_EQ(count("a majority?"), 0);
  EXPECT_EQ(count("no majority, 1 of 3"), 1);
}

// The answer stays hidden even if the learner lets time run while the question is open.
TEST_F(CoverTest, CoversHoldWhileTimeRuns) {
  open("", "commit");
  ASSERT_TRUE(h.session().execute({scenario::Tick{}, {}}));
  h.frame(3);
  for (const sim::NodeView& node : h.app().view().nodes)
    EXPECT_TRUE(node.unknown.commit.is_covered());
  EXPECT_EQ(h.app().view().position, h.session().position());
  EXPECT_NE(web::description(h.app()).find("log up to 1, committed up to ?."), std::string::npos);
}

}  // namespace
}  // namespace ui
