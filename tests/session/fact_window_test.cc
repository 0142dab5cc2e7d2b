// The window of facts keeps most of them in another form: what comes out must be what went in.
#include "app/simulation/session/fact_window.h"

#include <algorithm>
#include <deque>
#include <tuple>

#include "app/simulation/teller/narrate.h"
#include "tests/session/jumps.h"
#include "tests/session/session_test.h"

namespace session {
namespace {

auto fields(const raft::Event& event) {
  return std::make_tuple(event.kind, event.reason, event.peer, event.role, event.leader,
                         event.granted, event.pre_vote, event.votes.granted, event.votes.refused,
                         event.votes.needed, event.voted_for, event.term, event.index,
                         event.other_term, event.other_index, event.members,
                         std::string_view(event.text));
}

// All of a fact: one that has got another field does not compile here, so that the window is not
// forgotten.
auto fields(const sim::Fact& fact) {
  const auto& [id, cause, event, at, node, client, kind, core, has_core, entries, message, request,
               message_type, content, from, to, chunk, chunks, detail, text, durable_term,
               durable_vote, durable_commit, durable_applied, read_index, base, base_term, config,
               term, role, vote, commit, applied, last, disk_lied] = fact;
  return std::make_tuple(
      std::make_tuple(id, cause, event, at, node, client, kind, has_core, entries, message, request,
                      message_type, content, from, to, chunk, chunks, detail, text),
      std::make_tuple(durable_term, durable_vote, durable_commit, durable_applied, read_index, base,
                      base_term, config, term, role, vote, commit, applied, last, disk_lied),
      fields(core));
}

void expect_same(const std::deque<sim::Fact>& kept, const std::deque<sim::Fact>& told) {
  ASSERT_EQ(kept.size(), told.size());
  for (std::size_t i = 0; i < kept.size(); ++i) {
    ASSERT_TRUE(fields(kept[i]) == fields(told[i]))
        << "fact " << told[i].id << ": " << words::narrate(told[i]).what.english();
  }
}

struct Memory : Listener {
  void on_fact(const sim::Fact& fact) override {
    ++told;
    facts.push_back(fact);
    if (facts.size() > kFactWindow) facts.pop_front();
  }
  void on_begin(const scenario::Statement&, const sim::Position&) override {}
  void on_done(const scenario::Statement&, const sim::Position&, bool) override {}
  std::deque<sim::Fact> facts;
  std::size_t told = 0;
};

TEST(FactWindow, HoldsTheLatestFactsAsTheyWereTold) {
  for (std::uint64_t seed = 1; seed <= 3 && !HasFailure(); ++seed) {
    sim::ClusterConfig config;
    config.seed = seed;
    auto session = Session::start(config);
    ASSERT_TRUE(session.has_value());
    Memory memory;
    session->set_listener(&memory);
    memory.facts.clear();  // those of the boot are told to listeners alone
    ASSERT_TRUE(session->act(sim::DiskFault{{2}, sim::DiskFaultKind::kLie}));
    raft::Rng rng(seed, 13);
    std::uint64_t looks = 0;
    for (int i = 0; i < 60 && !HasFailure(); ++i) {
      act_at_random(*session, rng);
      session->tick({rng.below(60'000)});
      if (rng.below(3) != 0) continue;
      expect_same(session->facts(), memory.facts);
      ++looks;
    }
    EXPECT_GT(looks, 10u);
    expect_same(session->facts(), memory.facts);
    session->set_listener(nullptr);
  }
}

// Whether somebody has looked at them, at some of them, or at none.
TEST(FactWindow, LetsTheOldestGo) {
  for (const std::uint64_t look_at_tick : {0u, 600u, 1500u}) {
    auto session = Session::start({});
    ASSERT_TRUE(session.has_value());
    Memory memory;
    session->set_listener(&memory);
    memory.facts.clear();
    session->tick(sim::ticks(look_at_tick));
    expect_same(session->facts(), memory.facts);
    session->tick(sim::ticks(1700 - look_at_tick));
    ASSERT_GT(memory.told, kFactWindow + 1000);
    expect_same(session->facts(), memory.facts);
    session->tick(sim::ticks(10));
    expect_same(session->facts(), memory.facts);
    session->set_listener(nullptr);
  }
}

TEST(FactWindow, IsTheSameAfterAnySeek) {
  auto session = Session::start({});
  ASSERT_TRUE(session.has_value());
  Memory memory;
  session->set_listener(&memory);
  memory.facts.clear();
  raft::Rng rng(1, 46);
  std::vector<std::pair<sim::Position, std::deque<sim::Fact>>> moments;
  for (const std::uint64_t ticks : {30U, 1U, 900U, 600U, 1U, 400U, 2500U, 1U}) {
    session->tick(sim::ticks(ticks));
    moments.emplace_back(session->position(), memory.facts);
  }
  session->set_listener(nullptr);
  auto opened = Session::replay(session->recording());
  ASSERT_TRUE(opened.has_value());
  for (int i = 0; i < 30 && !HasFailure(); ++i) {
    const auto& [at, facts] = moments[rng.below(moments.size())];
    ASSERT_TRUE(opened->seek(rng.below(2) == 0 ? Target{AtPosition{at}} : Target{AtTick{at.at}}));
    if (rng.below(4) == 0) continue;
    // A replay makes its own messages and entries, so their addresses differ.
    const auto same = [](const sim::Fact& a, const sim::Fact& b) {
      return std::tie(a.id, a.cause, a.event, a.at, a.node, a.kind, a.message, a.term) ==
             std::tie(b.id, b.cause, b.event, b.at, b.node, b.kind, b.message, b.term);
    };
    const std::deque<sim::Fact>& found = opened->facts();
    EXPECT_TRUE(std::equal(found.begin(), found.end(), facts.begin(), facts.end(), same))
        << found.size() << " facts instead of " << facts.size() << " at event " << at.events;
  }
}

// What a seek has collected takes the place of what lies behind its beginning.
TEST(FactWindow, IsCutAndGoneOnWithWhetherSomebodyHasLookedOrNot) {
  auto session = Session::start({});
  ASSERT_TRUE(session.has_value());
  Memory memory;
  session->set_listener(&memory);
  memory.facts.clear();
  ASSERT_TRUE(session->execute(statement("clients 2")).has_value());
  session->tick(sim::ticks(60));
  session->set_listener(nullptr);
  const std::deque<sim::Fact>& told = memory.facts;
  ASSERT_GT(told.size(), 400u);
  const std::uint64_t cut = told[250].event;
  std::deque<sim::Fact> expected;
  for (const sim::Fact& fact : told) {
    if (fact.event <= cut) expected.push_back(fact);
  }
  ASSERT_LT(expected.size(), 300u);
  for (std::size_t i = 300; i < 400; ++i) expected.push_back(told[i]);

  for (const std::size_t looked_at : {std::size_t{0}, std::size_t{100}, std::size_t{300}}) {
    for (const bool look_at_later : {false, true}) {
      FactWindow window;
      EXPECT_TRUE(window.empty());
      for (std::size_t i = 0; i < 300; ++i) {
        if (i > 0 && i == looked_at) {
          EXPECT_EQ(window.list().size(), i);
        }
        window.add(told[i]);
      }
      if (looked_at == 300) {
        EXPECT_EQ(window.list().size(), 300u);
      }
      EXPECT_EQ(window.first_event(), told.front().event);
      window.cut_after(cut);
      FactWindow later;
      for (std::size_t i = 300; i < 400; ++i) later.add(told[i]);
      if (look_at_later) {
        EXPECT_EQ(later.list().size(), 100u);
      }
      window.add_all(std::move(later));
      expect_same(window.list(), expected);
      window.clear();
      EXPECT_TRUE(window.empty());
    }
  }
}

}  // namespace
}  // namespace session
