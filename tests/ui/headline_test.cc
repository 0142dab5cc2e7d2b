// The headline, the sign for skipping and the header's failure, in the window.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <set>
#include <string>

#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "raft/rng.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

constexpr const char* kOneWrite = "until leader n2 and converged\nput x 1\nuntil converged\n";

void open_for_headline(Harness& h, const std::string& rest) {
  ASSERT_TRUE(h.app().files().play_scenario(kOneWrite + rest, "test.scenario", ""));
  h.state().pane_open = false;
  h.frame(2);
}

// Five frames a second are enough, and cheap. Returns true as soon as `done` does.
template <class Done>
bool within_seconds(Harness& h, double seconds, Done done) {
  for (int i = 0; i < static_cast<int>(seconds * 5) && !done(); ++i) h.app().frame(0.2);
  return done();
}

TEST(StageHeadline, AWriteAfterACrashShowsItsWaitWhichIsSkippedUnlessThatIsOff) {
  Harness h(started(), 1280, 720);
  open_for_headline(h, "crash n2\nuntil leader any and converged\nput x 2\n");
  EXPECT_TRUE(h.draws("The write x=2 waits: c1 asked n2, which is down"));
  h.state().playing = true;
  ASSERT_TRUE(within_seconds(h, 6, [&] { return h.has("skip.off"); }));
  EXPECT_EQ(h.words_over_words("###stage"), std::vector<std::string>{});
  EXPECT_TRUE(h.draws("c1 tries n3"));
  EXPECT_TRUE(h.draws("fast forward") && !h.draws("2 s per tick"));
  ASSERT_TRUE(h.click("skip.off"));
  const auto is_answered = [&] { return h.view().open_requests.empty(); };
  EXPECT_FALSE(within_seconds(h, 8, is_answered));
  EXPECT_FALSE(h.has("skip.off"));
  ASSERT_TRUE(h.click("menu:Session") && h.click("session.go_to"));
  h.frame(2);
  ASSERT_TRUE(h.click("session.skip_idle"));
  // The retry, the append and the commit are each given time to be read.
  EXPECT_TRUE(within_seconds(h, 8 + 5, is_answered));
}

TEST(StageHeadline, AFailedLineLeadsAndThenStaysInTheHeader) {
  Harness h(started(), 1280, 720);
  open_for_headline(h, "expect value n3 x = 2\n");
  h.app().perform(action::kWatchMode);
  h.frame(2);
  const std::string failed = "Line 4 fails: x on n3 is 1";
  EXPECT_TRUE(h.draws(failed));
  ASSERT_TRUE(h.click("tick"));
  ASSERT_TRUE(h.frames_until(100, [&] { return !h.state().playing; }));
  EXPECT_TRUE(h.draws(failed));
  h.state().playing = true;
  EXPECT_TRUE(within_seconds(h, 6, [&] { return h.state().headliner.first_line() != failed; }));
  EXPECT_TRUE(h.draws("Line 4 fails"));
  ASSERT_TRUE(h.click("failure"));
  h.settle();
  // The click opens Result. In Step the editor shows the failure, and in Watch the headline does.
  EXPECT_TRUE(h.state().shown.has(Show::kStep) &&
              h.state().own<StepState>().tab == StepTab::kResult);
  h.app().perform(action::kWatchMode);
  h.frame(2);
  EXPECT_TRUE(h.draws(failed));
  // A branch that leaves the scenario before that line has not failed.
  ASSERT_TRUE(h.session().back(5) && h.session().act(sim::Crash{{1}}));
  h.frame(2);
  EXPECT_FALSE(h.has("failure"));
}

TEST(StageHeadline, TheHeaderKeepsTheCommitIndexBesideNoMajority) {
  Harness h(started(), 1280, 720);
  open_for_headline(h, "partition {n2}\ntick 2\n");
  std::set<std::string> header;
  for (const Fonts::Drawn& one : h.drawn()) {
    if (one.pane == "###header") header.insert(one.text);
  }
  EXPECT_TRUE(header.contains("n2, no majority") && header.contains("commit"));
  EXPECT_TRUE(h.draws("n2 still leads term 1, but cannot commit"));
}

TEST(StageHeadline, ADeafLeaderIsPromisedNoElection) {
  Harness h(started(), 1280, 720);
  open_for_headline(h, "cut *->n2\ntick 25\n");
  EXPECT_EQ(h.state().headliner.sentences().back(),
            "Heartbeats prevent an election: heal, or turn on check-quorum.");
}

TEST(StageHeadline, ALessonWithQuestionsAheadGetsNoForecast) {
  Harness h(started(), 1280, 720);
  ASSERT_TRUE(h.app().open_file(in_source_tree("lessons/01-first-election.md")));
  h.frame(2);
  EXPECT_EQ(h.state().headliner.headline().topic, explain::HeadlineTopic::kEvent);
}

// Changes whenever a row of the logs does. A crash or a cut alone does not count.
std::string indexes_in_rows(const sim::ClusterView& view) {
  std::string text;
  for (const sim::NodeView& node : view.nodes) {
    for (const raft::Index index : {node.last, node.commit, node.applied})
      text += std::to_string(index.value) + " ";
  }
  return text;
}

// True if no client waits, and each node that the leader reaches is in step with it.
bool has_come_to_rest(const sim::ClusterView& view) {
  const sim::NodeView* leader = view.node(view.leader);
  const auto lags = [&](const sim::LinkView& link) {
    const sim::NodeView& node = *view.node(link.to.node);
    return link.from.node == leader->id && !link.cut && node.state == sim::NodeState::kUp &&
           (node.term != leader->term || node.applied != leader->last);
  };
  return view.open_requests.empty() && leader != nullptr &&
         std::none_of(view.links.begin(), view.links.end(), lags);
}

// Cuts off the leader, or else the first node that has links. Returns false if none has.
bool choose_some_cut(Harness& h) {
  if (h.enabled("cut.leader")) return h.click("cut.leader");
  h.click("cut.node");
  h.frame(2);
  for (int node = 1; node <= 5; ++node) {
    if (h.click("cut.node:n" + std::to_string(node))) return true;
  }
  h.key(key::kEscape);
  return false;
}

TEST(StageHeadline, EachClickOnTheBarShowsItsConsequenceOrWhatItWaitsFor) {
  constexpr std::array kButtons = {"quick.write",     "quick.read",    "quick.crash",
                                   "quick.partition", "quick.compact", "quick.restart",
                                   "quick.heal"};
  using enum explain::HeadlineTopic;
  std::set<std::string> clicked;
  for (std::uint64_t seed = 1; seed <= 10 || (seed <= 30 && clicked.size() < kButtons.size());
       ++seed) {
    Harness h(with_leader(seed), 1280, 720);
    ASSERT_TRUE(h.session().act(sim::SetOption{{}, "apply-latency", "0.5"}));
    // Quick clicks seldom leave a node alone for long enough to get ahead in its term.
    if (seed % 2 == 0) {
      ASSERT_TRUE(h.session().act(sim::Partition{{{raft::NodeId{h.view().leader.value % 5 + 1}}}}));
      h.session().tick(sim::ticks(40));
    }
    h.state().pane_open = false;
    h.state().playing = true;
    h.state().skips_idle = seed % 2 == 1;  // without skips, only the headline explains a wait
    h.frame(2);
    const presenting::Headliner& headliner = h.state().headliner;
    const auto says_what_it_waits_for = [&] {
      return headliner.headline().topic >= kNoMajority &&
             headliner.headline().topic <= kCompaction && !headliner.sentences().empty();
    };
    raft::Rng rng(seed, 0);
    for (int click = 0; click < 12; ++click) {
      const std::string button = kButtons[static_cast<std::size_t>(rng.below(kButtons.size()))];
      h.state().selected =
          rng.chance(1, 2) ? scene::Target{} : scene::Target::of_node({1 + rng.below(5)});
      h.frame();
      if (!h.has(button) || !h.enabled(button)) continue;
      const std::string said = headliner.first_line();
      const std::uint64_t requests = h.view().requests.size();
      ASSERT_TRUE(h.click(button));
      if (button == "quick.partition" && !choose_some_cut(h)) continue;
      clicked.insert(button);
      SCOPED_TRACE("seed " + std::to_string(seed) + ", click " + std::to_string(click) + ": " +
                   h.state().console.echo);
      const bool asks = h.view().requests.size() > requests;
      EXPECT_TRUE(within_seconds(h, 3, [&] {
        if (asks) return headliner.headline().request == requests + 1;
        return headliner.first_line() != said || says_what_it_waits_for();
      })) << headliner.first_line();
      h.app().frame(0.2);
      h.frame();
      const std::vector<Fonts::Drawn> texts = h.drawn();
      EXPECT_TRUE(std::any_of(texts.begin(), texts.end(), [&](const auto& one) {
        return one.text == headliner.first_line();
      })) << headliner.first_line();
      // As long as anything is left to do, the rows change, or the headline says why they do not.
      for (std::uint64_t left = 1 + rng.below(8); left > 0; --left) {
        const std::string before = indexes_in_rows(h.view());
        EXPECT_TRUE(within_seconds(h, 3, [&] {
          return has_come_to_rest(h.view()) || indexes_in_rows(h.view()) != before ||
                 says_what_it_waits_for();
        })) << headliner.first_line();
        within_seconds(h, 1, [] { return false; });
      }
    }
  }
  EXPECT_EQ(clicked.size(), kButtons.size());
}

}  // namespace
}  // namespace ui
