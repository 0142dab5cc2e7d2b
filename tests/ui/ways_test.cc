// The picture of a moment does not depend on the way there. RAFTARIUM_SEEDS sets the number of
// runs.
#include <gtest/gtest.h>

#include <functional>

#include "app/front_ends/window/common/action_names.h"
#include "tests/session/jumps.h"
#include "tests/source_tree.h"
#include "tests/ui/same_moment.h"

namespace ui {
namespace {

void jump(Harness& h, const session::Target& target) {
  h.app().playback().go_to(target);
  settle(h);
}

// Lets time run to `goal` in pieces, with a frame after each.
void play(Harness& h, sim::Instant goal, std::uint64_t pieces) {
  const std::uint64_t piece = (goal.millis - h.session().position().at.millis) / pieces + 1;
  while (h.session().position().at < goal) {
    h.session().run_until(std::min(goal, h.session().position().at + sim::Duration{piece}));
    h.frame();
  }
}

// Opens the recording in a new window for each way to `goal`, and compares what they show.
void expect_one_picture(const std::string& path, sim::Instant goal, bool pictures = true) {
  const session::AtTick there{goal};
  const sim::Instant half{goal.millis / 2};
  const std::vector<std::pair<std::string, std::function<void(Harness&)>>> ways = {
      {"playing", [&](Harness& h) { jump(h, session::AtEvent{0}), play(h, goal, 40); }},
      {"from the end", [&](Harness& h) { jump(h, there); }},
      {"from the beginning", [&](Harness& h) { jump(h, session::AtEvent{0}), jump(h, there); }},
      {"jumping, then playing",
       [&](Harness& h) {
         jump(h, session::AtEvent{0});
         jump(h, session::AtTick{half});
         play(h, goal, 10);
       }},
      {"stepping back",
       [&](Harness& h) {
         jump(h, there);
         const sim::Position at = h.session().position();
         jump(h, session::AtEvent{std::min(at.events + 20, h.session().tip().events)});
         while (h.session().position().events > at.events) {
           h.app().perform(action::kEventBack);
           settle(h);
         }
         h.session().run_until(goal);
       }},
      {"saving and reopening", [&](Harness& h) {
         jump(h, there);
         ASSERT_TRUE(h.app().files().save(path + ".again.raftrec"));
         ASSERT_TRUE(h.app().open_file(path + ".again.raftrec"));
         h.frame();
         jump(h, there);
       }}};
  Contents first;
  for (const auto& [name, way] : ways) {
    Harness h(started(), 1600, 900);
    ASSERT_TRUE(h.app().open_file(path));
    h.state().stage_view = StageView::kSequence;
    h.frame();
    way(h);
    h.frame();
    Contents shown = pictures ? pictures_of(h) : Contents{};
    shown.merge(contents_of(h));
    if (first.empty()) first = shown;
    EXPECT_EQ(difference(first, shown), "")
        << "playing against " << name << ", at tick " << sim::short_text({goal.millis});
  }
  EXPECT_FALSE(first["facts"].empty());
}

std::string saved(const session::Session& run) {
  const std::string path = testing::TempDir() + "ways.raftrec";
  EXPECT_TRUE(run.save(path));
  return path;
}

TEST(Ways, TheDemoLooksTheSameAtTick31) {
  std::string path;
  {
    Harness h(started());
    ASSERT_TRUE(h.app().open_file(in_source_tree("assets/demo.scenario")));
    path = saved(h.session());
  }
  expect_one_picture(path, {31000});
}

TEST(Ways, RandomRunsLookTheSame) {
  for (std::uint64_t seed = 1; seed <= amount("RAFTARIUM_SEEDS", 4) && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    session::Session run = with_leader(seed);
    raft::Rng rng(seed, 46);
    const std::uint64_t begin = run.position().at.millis;
    for (int i = 0; i < 30; ++i) {
      session::act_at_random(run, rng);
      run.tick({rng.below(4) == 0 ? rng.below(20'000) : rng.below(1'000)});
    }
    run.tick(sim::ticks(5));
    expect_one_picture(saved(run), {begin + 1 + rng.below(run.position().at.millis - begin)});
  }
}

TEST(Ways, EntriesLostInACrashDisappearAtTheSameMoment) {
  session::Session run = with_leader();
  run.tick(sim::ticks(5));
  const raft::NodeId leader = run.view().leader;
  const raft::Index last = run.view().node(leader)->last;
  sim::Request put;
  put.key = "x";
  put.via = leader;
  ASSERT_TRUE(run.act(put));
  while (run.view().node(leader)->last == last) run.step_event();
  ASSERT_TRUE(run.act(sim::Crash{leader}));
  run.tick(sim::ticks(60));
  expect_one_picture(saved(run), {run.position().at.millis - 5000});
}

TEST(Ways, EntriesLostInACrashLookTheSameAfterAFailedRestart) {
  session::Session run = with_leader();
  run.tick(sim::ticks(5));
  ASSERT_TRUE(run.act(sim::Crash{{1}, sim::Lose::kDisk}));
  run.tick(sim::ticks(1));
  ASSERT_TRUE(run.act(sim::DiskFault{{1}, sim::DiskFaultKind::kSyncError}));
  ASSERT_TRUE(run.act(sim::Restart{{1}}));
  ASSERT_EQ(run.view().node({1})->state, sim::NodeState::kHalted);
  run.tick(sim::ticks(1));
  expect_one_picture(saved(run), {run.position().at.millis - 500});
}

// The session keeps only its latest facts, and n2's crash is older than those.
TEST(Ways, ALongRunLooksTheSame) {
  session::Session run = with_leader();
  ASSERT_TRUE(run.act(sim::Crash{{2}}));
  run.tick(sim::ticks(4000));
  expect_one_picture(saved(run), {3'500'500});
}

}  // namespace
}  // namespace ui
