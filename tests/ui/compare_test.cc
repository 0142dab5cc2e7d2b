// Two branches side by side, and the student's way: record, rewind, let another timer fire,
// compare, save, open it again at the bookmark.
#include <gtest/gtest.h>

#include <filesystem>
#include <string>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/teller/labels.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

bool found(Harness& h) {
  return h.frames_until(600, [&] {
    return h.app().playback().comparison() != nullptr && h.app().playback().comparison()->looked();
  });
}

TEST(Differences, NameTheNodeAndWhatIsThereInEach) {
  session::Session a = with_leader(), b = with_leader();
  EXPECT_TRUE(explain::differences(a.view(), b.view()).fields.empty());
  EXPECT_GT(explain::differences(a.view(), b.view()).equal, 30u);
  ASSERT_TRUE(b.act(sim::Crash{{3}}));
  const explain::Differences all = explain::differences(a.view(), b.view());
  ASSERT_FALSE(all.fields.empty());
  EXPECT_TRUE(all.at({3}));
  EXPECT_FALSE(all.at({1}));
  EXPECT_EQ(all.fields.front().what.english(), "n3 role");
  EXPECT_EQ(all.fields.front().b.english(), "down");
}

TEST(Differences, TellOfTimersButMarkNoNodeForThem) {
  session::Session a = with_leader(), b = with_leader();
  const raft::NodeId follower{a.view().leader.value == 1 ? 2u : 1u};
  ASSERT_TRUE(b.act(sim::SetTimer{follower, 3}));
  const explain::Differences all = explain::differences(a.view(), b.view());
  ASSERT_EQ(all.fields.size(), 1u);
  EXPECT_EQ(all.fields.front().what.english(), words::node_label(follower) + " timer");
  EXPECT_FALSE(all.fields.front().a == all.fields.front().b);
  EXPECT_FALSE(all.at(follower));
}

TEST(Differences, FindTheEntryThatOnlyOneHolds) {
  session::Session a = with_leader(), b = with_leader();
  ASSERT_TRUE(b.execute(*scenario::parse_statement("put x 1", "test")));
  for (session::Session* session : {&a, &b}) session->tick(sim::ticks(6));
  const explain::Differences all = explain::differences(a.view(), b.view());
  ASSERT_FALSE(all.entries.empty());
  EXPECT_EQ(all.entries.front().index, 2u);
}

TEST(Compare, ShowsBothAtTheSameTickAndWhereTheyPart) {
  Harness h(two_futures());
  h.key('V');
  ASSERT_TRUE(found(h));
  ASSERT_TRUE(h.app().playback().comparison()->first());
  const explain::Comparison::First& first = *h.app().playback().comparison()->first();
  EXPECT_EQ(first.a.english(), "crash n2");  // the open branch is the one with the crash
  EXPECT_EQ(first.node, raft::NodeId{2});
  EXPECT_EQ(first.in_a.english(), "down");
  EXPECT_TRUE(h.has("compare.stage.A"));
  EXPECT_TRUE(h.has("compare.stage.B"));
  // N goes there; B follows.
  h.key('N');
  ASSERT_TRUE(h.frames_until(400, [&] { return !h.session().seeking(); }));
  h.frame(5);
  EXPECT_EQ(h.session().position(), first.at);
  // Nothing can be done meanwhile.
  const std::size_t before = h.session().commands().size();
  h.key('H');
  h.key('1');
  h.key('C');
  EXPECT_EQ(h.session().commands().size(), before);
  h.key(key::kEscape);
  h.key(key::kEscape);
  h.frame(2);
  EXPECT_EQ(h.app().playback().comparison(), nullptr);
  EXPECT_TRUE(h.has("stage"));
}

TEST(Compare, ShowsEachBranchsStoresAndCountsOneEvent) {
  session::Session session = started();
  ASSERT_TRUE(session.act(sim::Campaign{{1}}));
  const sim::Position fork = session.position();
  for (const char* line : {"put x 1", "put x 2"}) {
    ASSERT_TRUE(session.seek(session::AtPosition{fork}));
    ASSERT_TRUE(session.execute(*scenario::parse_statement(line, "test")));
    session.tick(sim::ticks(30));
  }
  Harness h(std::move(session), 1280, 720);
  h.key('V');
  ASSERT_TRUE(found(h));
  h.settle();
  EXPECT_TRUE(h.draws("Store")) << "the stores have a column of their own";
  EXPECT_FALSE(h.has("quick.write"));
  int ones = 0, twos = 0, singular = 0;
  for (const Fonts::Drawn& one : h.drawn()) {
    ones += one.pane == "###compare_logs" && one.text == "x=1";
    twos += one.pane == "###compare_logs" && one.text == "x=2";
    singular += one.text.starts_with("The same for 1 event,");
  }
  EXPECT_EQ(ones, 10) << "five logs and five stores";
  EXPECT_EQ(twos, 10);
  EXPECT_EQ(singular, 1);
}

TEST(Compare, ByMouse) {
  Harness h(two_futures());
  h.frame(2);
  ASSERT_TRUE(h.click("branch.0.compare"));
  ASSERT_TRUE(found(h));
  h.frame(2);
  ASSERT_TRUE(h.click("compare.first"));
  ASSERT_TRUE(h.frames_until(400, [&] { return !h.session().seeking(); }));
  h.frame(2);
  ASSERT_TRUE(h.click("compare.open"));
  ASSERT_TRUE(h.frames_until(400, [&] { return !h.session().seeking(); }));
  EXPECT_EQ(h.session().active_branch(), 0u);
  EXPECT_EQ(h.app().playback().comparison(), nullptr);
}

TEST(Compare, FitsASmallWindow) {
  Harness h(two_futures(), 1024, 768);
  h.key('V');
  ASSERT_TRUE(found(h));
  h.frame(2);
  EXPECT_TRUE(h.has("compare.close"));
  EXPECT_TRUE(h.has("compare.stage.A"));
  EXPECT_TRUE(h.has("compare.stage.B"));
}

TEST(Compare, PaneFitsEveryScreen) {
  expect_fits_everywhere(two_futures, [](Harness& h) {
    h.key('V');
    EXPECT_TRUE(found(h));
    return "###compare_words";
  });
}

TEST(Compare, ClosesByMouseOnAPhone) {
  Harness h(two_futures(), 390, 664);
  h.key('V');
  ASSERT_TRUE(found(h));
  h.frame(2);
  ASSERT_TRUE(h.click("compare.close"));
  EXPECT_EQ(h.app().playback().comparison(), nullptr);
}

TEST(Compare, HasItsButtonsInASmallWindowWithTheLogsClosed) {
  Harness h(two_futures(), 1024, 768);
  h.state().logs_open = false;
  h.key('V');
  ASSERT_TRUE(found(h));
  h.frame(2);
  ASSERT_TRUE(h.click("compare.close"));
  EXPECT_EQ(h.app().playback().comparison(), nullptr);
}

TEST(Compare, BFollowsForwardAndBack) {
  Harness h(two_futures());
  h.key('V');
  ASSERT_TRUE(found(h));
  const auto together = [&] {
    h.frame(10);
    const sim::Instant a = h.session().position().at;
    const std::uint64_t b = h.app().playback().comparison()->view().position.at.millis;
    return b == a.millis + 1 || b == a.millis;
  };
  h.key(key::kHome);
  ASSERT_TRUE(h.frames_until(400, [&] { return !h.session().seeking(); }));
  EXPECT_TRUE(together());
  for (int i = 0; i < 5; ++i) h.key('T');
  ASSERT_TRUE(h.frames_until(100, [&] { return !h.state().playing; }));
  EXPECT_TRUE(together());
}

// Issue of the lesson "split vote": two nodes campaign at once; what if another had been first?
TEST(StudentsWay, ByKeyboard) {
  Harness h(started(1, 4));
  for (const char node : {'1', '2'}) {
    h.key(node);
    h.key('F');
  }
  h.key('T');
  h.key('T');
  ASSERT_TRUE(h.frames_until(100, [&] { return !h.state().playing; }));
  EXPECT_GT(h.view().term.value, 0u);
  h.key('T');
  ASSERT_TRUE(h.frames_until(100, [&] { return !h.state().playing; }));
  h.key(key::kHome);
  ASSERT_TRUE(h.frames_until(400, [&] { return !h.session().seeking(); }));
  h.key('M');
  h.key('3');
  h.key('F');
  EXPECT_EQ(h.session().branches(), 2u);
  for (int i = 0; i < 3; ++i) h.key('T');
  ASSERT_TRUE(h.frames_until(100, [&] { return !h.state().playing; }));
  h.key('V');
  ASSERT_TRUE(found(h));
  ASSERT_TRUE(h.app().playback().comparison()->first());
  EXPECT_FALSE(h.app().playback().comparison()->first()->a ==
               h.app().playback().comparison()->first()->b);
  h.key(key::kEscape);
  h.key(key::kEscape);
  const std::string path =
      std::filesystem::path(testing::TempDir()) / "raftarium_students_way.raftrec";
  std::filesystem::remove(path);
  h.key('S', true);
  h.frame(2);
  h.replace(path);
  h.key(key::kEnter);
  h.frame(2);
  ASSERT_TRUE(std::filesystem::exists(path)) << h.state().dialog.error;
  const auto opened = session::Session::open(path, session::AtBookmark{"tick 0"});
  ASSERT_TRUE(opened) << opened.error().message;
  EXPECT_EQ(opened->position().at.millis, 0u);
  EXPECT_EQ(opened->branches(), 2u);
  std::filesystem::remove(path);
}

}  // namespace
}  // namespace ui
