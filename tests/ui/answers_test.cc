// The answers of clients in the window, and that it claims nothing about them that it does not
// know.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/simulation/scenario/parser.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

// As somebody types it: at the end nothing is checked, as it is behind a scenario.
session::Session played(std::uint64_t seed, std::initializer_list<const char*> lines) {
  session::Session session = started(seed);
  for (const char* line : lines) {
    const auto statement = scenario::parse_statement(line);
    EXPECT_TRUE(statement && session.execute(*statement)) << line;
  }
  return session;
}

// r3 reads 1 after r2 has written 2. Nobody has asked for a check.
session::Session stale() {
  return played(4,
                {"timer n1 1", "until leader n1 within 40", "put x 1", "until converged within 40",
                 "cut n5->*", "cut *->n5", "put x 2", "until result r2 = ok within 60",
                 "get x via n5 read=local as c2", "until result r3 = ok 1 within 10"});
}

bool is_broken(Harness& h) { return h.draws("Linearizability is violated"); }

TEST(AnswersPage, AStaleReadIsToldWithoutBeingAskedFor) {
  Harness h(stale());
  h.frame(3);
  EXPECT_TRUE(is_broken(h));
  ASSERT_TRUE(h.click("verdict"));
  EXPECT_EQ(h.state().page, Page::kChecks);
  EXPECT_EQ(h.state().own<WatchState>().check_chosen, check::Property::kLinearizability);
  ASSERT_TRUE(h.click("check.later"));
  EXPECT_EQ(h.state().selected.kind, scene::Target::Kind::kFact);
  open_requests(h.state());
  h.frame(2);
  ASSERT_TRUE(h.has("answer:r3"));
  EXPECT_TRUE(h.draws("x = 1"));
}

TEST(AnswersPage, GoingBackAndForthKeepsToWhatHoldsThere) {
  Harness h(stale());
  h.frame(3);
  ASSERT_TRUE(is_broken(h));
  for (int round = 0; round < 2; ++round) {
    h.key(key::kHome);
    h.frame(10);
    EXPECT_EQ(h.session().position().events, 0u);
    EXPECT_FALSE(is_broken(h));
    h.key(key::kEnd);
    h.frame(10);
    EXPECT_TRUE(is_broken(h));
    ASSERT_TRUE(h.click("verdict"));
    ASSERT_TRUE(h.click("check:linearizability"));
    EXPECT_TRUE(h.has("check.earlier"));
  }
}

TEST(AnswersPage, EveryRowIsThereOnceItIsInSight) {
  Harness h(played(1, {"clients 50 keys=3", "tick 800"}));
  open_requests(h.state());
  h.frame(3);
  const auto rows = [&] {
    std::size_t count = 0;
    for (const auto& [name, place] : h.app().gui().widgets.all())
      count += name.starts_with("answer:") ? 1 : 0;
    return count;
  };
  const std::uint64_t all = h.view().requests.size();
  ASSERT_GT(all, 500u);
  EXPECT_GE(rows(), 4u);
  EXPECT_LE(rows(), 12u);
  const std::string newest = "answer:r" + std::to_string(all);
  ASSERT_TRUE(h.has(newest));
  h.wheel(newest, -100000);
  h.frame(2);
  EXPECT_FALSE(h.has(newest));
  EXPECT_TRUE(h.has("answer:r1"));
  EXPECT_LE(rows(), 12u);
}

TEST(AnswersPage, InALittleRoomReasonsAreInTooltipsToo) {
  Harness h(stale(), 1024, 768);
  open_requests(h.state());
  h.frame(2);
  EXPECT_TRUE(h.draws("stale"));
  EXPECT_TRUE(h.draws("r2 had written 2"));
  EXPECT_FALSE(h.draws("stale: r2 had written 2"));
  ASSERT_TRUE(h.hover("answer:r3"));
  h.frame(60);
  EXPECT_TRUE(h.draws("stale: r2 had written 2"));
}

}  // namespace
}  // namespace ui
