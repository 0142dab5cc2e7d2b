// What the analysis foretells in untidy runs, against a copy of the cluster that plays on.
#include <gtest/gtest.h>

#include <set>

#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/timers.h"
#include "app/simulation/decisions/weight.h"
#include "app/simulation/session/session.h"
#include "tests/claims/untidy.h"

namespace analysis {
namespace {

constexpr sim::Duration kPlayedOn = sim::ticks(25);

struct Future : sim::FactSink {
  explicit Future(const sim::Cluster& cluster) : end(cluster.position().at + kPlayedOn) {
    sim::Cluster copy = cluster.clone();
    copy.set_fact_sink(this);
    while (copy.has_next() && copy.next_instant() <= end) copy.step();
  }
  void on_fact(const Fact& fact) override { facts.push_back(fact); }
  const Fact* first(const std::function<bool(const Fact&)>& fits) const {
    const auto found = std::find_if(facts.begin(), facts.end(), fits);
    return found == facts.end() ? nullptr : &*found;
  }

  sim::Instant end;
  std::deque<Fact> facts;
};

void at_untidy_moments(const std::function<void(const ClusterView&, const Future&)>& check) {
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    const claims::UntidyRun run = claims::untidy_run(seed);
    session::Session played = *session::Session::replay(run.recording);
    for (const sim::Position& at : run.moments) {
      SCOPED_TRACE("seed " + std::to_string(seed) + ", event " + std::to_string(at.events));
      ASSERT_TRUE(played.seek(session::AtPosition{at}));
      const Future future(played.cluster());
      // No forecast knows when a disk will stop its node.
      const auto stops = [](const Fact& fact) {
        return fact.kind == FactKind::kHalt || fact.kind == FactKind::kCrash;
      };
      if (future.first(stops) == nullptr) check(played.view(), future);
    }
  }
}

TEST(AnalysisForecasts, AMessageTakesItsCourse) {
  std::set<Course> seen;
  at_untidy_moments([&](const ClusterView& view, const Future& future) {
    for (const sim::MessageView& message : view.messages) {
      const Course course = course_of(view, message);
      if (course == Course::kUnsent || message.due > future.end) continue;
      seen.insert(course);
      const Fact* end = future.first([&](const Fact& fact) {
        return fact.message == message.id &&
               (fact.kind == FactKind::kReceive || fact.kind == FactKind::kDrop);
      });
      EXPECT_EQ(end != nullptr && end->kind == FactKind::kReceive, course == Course::kArrives);
      EXPECT_EQ(end != nullptr && end->kind == FactKind::kDrop, is_lost(course));
    }
  });
  EXPECT_EQ(seen.size(), 6U);
}

TEST(AnalysisForecasts, AClientActsWhenItsWaitEnds) {
  std::size_t timeouts = 0;
  at_untidy_moments([&](const ClusterView& view, const Future& future) {
    for (const sim::RequestView& request : view.requests) {
      const auto wait = wait_of(view, request);
      if (!wait) continue;
      const Fact* next = future.first([&](const Fact& fact) {
        return fact.client == request.client && fact.kind != FactKind::kDrop;
      });
      if (next == nullptr) {
        EXPECT_GT(wait->until, future.end);
      } else if (next->kind != FactKind::kReceive) {
        ++timeouts;
        EXPECT_EQ(next->at, wait->until);
        EXPECT_EQ(next->kind == FactKind::kSend, wait->tries_again);
      }
    }
  });
  EXPECT_GT(timeouts, 0U);
}

TEST(AnalysisForecasts, TheAwaitedTimerFires) {
  using enum AwaitedTimer::Kind;
  std::set<AwaitedTimer::Kind> seen;
  at_untidy_moments([&](const ClusterView& view, const Future& future) {
    const AwaitedTimer timer = awaited_timer(view);
    if (timer.kind == kNone || timer.kind == kNotKnown || timer.kind == kLeaderCheck ||
        timer.by > future.end)
      return;
    seen.insert(timer.kind);
    const Fact* fired = future.first([&](const Fact& fact) {
      if (fact.node != timer.owner.node || fact.client != timer.owner.client) return false;
      if (timer.kind == kHeartbeat)
        return fact.kind == FactKind::kSend || fact.kind == FactKind::kRole;
      // A message may reset an election timer.
      return timer.kind != kElection || fact.kind == FactKind::kRole ||
             fact.kind == FactKind::kReceive;
    });
    ASSERT_NE(fired, nullptr) << static_cast<int>(timer.kind);
    EXPECT_LE(fired->at, timer.by) << static_cast<int>(timer.kind);
  });
  EXPECT_TRUE(seen.contains(kElection) && seen.contains(kHeartbeat) && seen.contains(kDisk));
}

TEST(AnalysisForecasts, AnEventThatChangesANodeIsNotable) {
  std::size_t quiet = 0;
  const auto states = [](const ClusterView& view) {
    std::vector<std::tuple<sim::NodeState, raft::Term, NodeId, raft::Index, raft::Index, bool>> all;
    for (const NodeView& node : view.nodes)
      all.emplace_back(node.state, node.term, node.vote, node.last, node.commit, leads(node));
    return all;
  };
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    const claims::UntidyRun run = claims::untidy_run(seed);
    session::Session played = *session::Session::replay(run.recording);
    ASSERT_TRUE(played.seek(session::AtEvent{0}));
    while (played.in_past()) {
      const auto before = states(played.view());
      played.step_event();
      const std::uint64_t event = played.position().events;
      if (is_notable(decisions::weight_in(played.facts(), event)) ||
          played.command_at(event) != nullptr)
        continue;
      ++quiet;
      ASSERT_EQ(states(played.view()), before) << "seed " << seed << ", event " << event;
    }
  }
  EXPECT_GT(quiet, 1000U);
}

}  // namespace
}  // namespace analysis
