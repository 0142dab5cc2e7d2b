// The simple view: what is gone, islands, moments.
#include <gtest/gtest.h>

#include <cmath>
#include <tuple>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/explaining/explain/gone_entries.h"
#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/row_note.h"
#include "app/explaining/explain/run_words.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/presenting/for_desk/ring.h"
#include "app/presenting/stage.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/teller/labels.h"

namespace explain {
namespace {

constexpr std::string_view kCut = R"(seed 7
nodes 5
campaign n1
until leader n1
put x 1
until converged within 30
tick 3
partition {n1 n3} {n2 n4 n5}
put x mine via n1
tick 4
campaign n4
until leader n4 within 60
put x new via n4
tick 3
)";
constexpr std::string_view kHealed = R"(heal
until value n1 x = "new" within 30
)";

session::Session session_after(const std::string& text) {
  session::RunOutcome outcome = session::run_scenario_text(text, "test", {});
  EXPECT_TRUE(outcome.message.empty()) << outcome.message;
  return *std::move(outcome.session);
}

std::vector<std::string> labels(const std::vector<scene::GoneEntry>& gone) {
  std::vector<std::string> out;
  for (const scene::GoneEntry& entry : gone)
    out.push_back("n" + std::to_string(entry.node.value) + " " + words::entry_label(*entry.entry));
  return out;
}

TEST(Gone, WhatANewLeaderReplacesStaysUntilTheNextMoment) {
  session::Session session = session_after(std::string(kCut));
  GoneEntries gone;
  gone.update(session.facts(), session.view(), session.milestones());
  EXPECT_TRUE(gone.list().empty());
  EXPECT_EQ(row_note(session.view(), *session.view().node({1}), gone.list()).english(),
            "will lose x=mine");
  // As long as the rival is in its leader's memory alone either may stay.
  session = session_after(R"(seed 7
nodes 5
campaign n1
until leader n1
put x 1
until converged within 50
partition {n1 n2} {n3 n4 n5}
put x mine via n1
tick 4
campaign n3
until leader n3
)");
  EXPECT_EQ(row_note(session.view(), *session.view().node({1}), {}).english(), "may lose x=mine");

  session = session_after(std::string(kCut) + std::string(kHealed));
  gone = {};
  gone.update(session.facts(), session.view(), session.milestones());
  EXPECT_EQ(labels(gone.list()), (std::vector<std::string>{"n3 x=mine", "n1 x=mine"}));
  EXPECT_FALSE(gone.list().front().crash);

  session.tick(sim::ticks(10));
  ASSERT_TRUE(session.act(sim::Crash{.node = {2}}));
  session.tick(sim::ticks(1));
  gone.update(session.facts(), session.view(), session.milestones());
  EXPECT_EQ(labels(gone.list()), std::vector<std::string>{});
}

TEST(Gone, WhatACrashTakesIsNamed) {
  session::Session session = session_after(R"(seed 7
nodes 3
campaign n1
until leader n1
until converged within 30
crash n3 at=before-sync
put x 8
until not up n3 within 20
)");
  GoneEntries gone;
  gone.update(session.facts(), session.view(), session.milestones());
  ASSERT_EQ(labels(gone.list()), std::vector<std::string>{"n3 x=8"});
  EXPECT_TRUE(gone.list().front().crash);
  EXPECT_EQ(row_note(session.view(), *session.view().node({3}), gone.list()).english(),
            "lost x=8 in its crash");
}

TEST(Islands, EachKnowsWhetherItCanCommit) {
  session::Session session = session_after(std::string(kCut));
  const auto islands = analysis::islands_of(session.view());
  ASSERT_EQ(islands.size(), 2u);
  EXPECT_EQ(islands[0], (std::vector<raft::NodeId>{{1}, {3}}));
  EXPECT_FALSE(analysis::strength_of(session.view(), islands[0]).tally.is_majority());
  EXPECT_TRUE(analysis::strength_of(session.view(), islands[1]).tally.is_majority());
  EXPECT_EQ(analysis::strength_of(session.view(), islands[1]).tally.voters.have, 3u);
  EXPECT_TRUE(scene::leads_in_vain(session.view(), *session.view().node({1})));
  EXPECT_FALSE(scene::leads_in_vain(session.view(), *session.view().node({4})));
}

TEST(Islands, AnOldLeaderHasNoMajorityAfterTheHealEither) {
  session::Session session = session_after(std::string(kCut) + "heal\n");
  EXPECT_TRUE(scene::leads_in_vain(session.view(), *session.view().node({1})));
  EXPECT_FALSE(scene::leads_in_vain(session.view(), *session.view().node({4})));
}

TEST(Moments, HaveEachChangeOfMembersOnce) {
  session::Session session = session_after(
      "nodes 3\ncampaign n1\ntick 5\nchange +n4\ntick 15\ncrash n2\nrestart n2\ntick 5\nchange "
      "-n3\ntick 9\n");
  std::vector<std::string> told;
  for (const session::Milestone& milestone : session.milestones()) {
    if (milestone.kind == session::MilestoneKind::kMembers)
      told.push_back(moment_words(milestone).more);
  }
  EXPECT_EQ(told, (std::vector<std::string>{"n1 switches to the voters n1 n2 n3 n4",
                                            "n1 switches to the voters n1 n2 n4"}));
  EXPECT_TRUE(session::is_moment(session::MilestoneKind::kMembers));
  EXPECT_TRUE(has_tape_mark(session::MilestoneKind::kMembers));
}

TEST(EntryLabel, EndsBehindACharacter) {
  raft::Entry entry;
  for (int i = 0; i < 30; ++i) entry.data += "值";
  std::string whole;
  for (int i = 0; i < 13; ++i) whole += "值";
  EXPECT_EQ(words::entry_label(entry), whole + "…");
}

// Members change behind a cut: whoever has not heard of it elects a leader by the old list.
TEST(Islands, EachCountsByItsOwnList) {
  session::Session session = session_after(R"(nodes 3
network perfect
campaign n1
until leader n1 and converged within 20
change -n3
until last n3 = 2 within 5
cut n1 n3
cut n2 n3
until voters = {n1 n2} within 5
)");
  const auto islands = analysis::islands_of(session.view());
  ASSERT_EQ(islands.size(), 2u);
  const analysis::Strength here = analysis::strength_of(session.view(), islands[0]),
                           there = analysis::strength_of(session.view(), islands[1]);
  EXPECT_EQ(here.tally.voters.of, 2u);
  EXPECT_EQ(there.tally.voters.have, 1u);
  EXPECT_EQ(there.tally.voters.of, 3u);
}

// Three are no majority of five once one of them is down, and a leader who hears one other commits
// nothing, whole as the network is.
TEST(Islands, WhoeverIsDownCountsForNothing) {
  session::Session session = session_after(std::string(kCut) + "crash n2\n");
  const auto islands = analysis::islands_of(session.view());
  ASSERT_EQ(islands.size(), 2u);
  EXPECT_FALSE(analysis::strength_of(session.view(), islands[1]).tally.is_majority());
  EXPECT_EQ(analysis::strength_of(session.view(), islands[1]).tally.voters.have, 2u);
  EXPECT_TRUE(scene::leads_in_vain(session.view(), *session.view().node({4})));

  const std::string two = "seed 7\nnodes 5\ncampaign n1\nuntil leader n1\ncrash n2\ncrash n3\n";
  session = session_after(two);
  EXPECT_FALSE(scene::leads_in_vain(session.view(), *session.view().node({1})));
  session = session_after(two + "crash n4\n");
  EXPECT_TRUE(scene::leads_in_vain(session.view(), *session.view().node({1})));
}

// One way, or one link, makes no island.
TEST(Islands, WhoeverIsHeardSomewhereBelongsToTheRest) {
  session::Session session = session_after("seed 1\nnodes 5\ntick 1\ncut *->n3\ncut n1->n2\n");
  EXPECT_EQ(analysis::islands_of(session.view()).size(), 1u);
}

TEST(Islands, LieApartOnEveryStage) {
  for (const char* cut : {"{n1 n3} {n2 n4 n5}", "{n1} {n2 n3} {n4 n5}", "{n1} {n2} {n3} {n4} {n5}",
                          "{n2} {n1 n3 n4 n5}"}) {
    session::Session session =
        session_after("seed 1\nnodes 5\ntick 1\npartition " + std::string(cut) + "\n");
    presenting::Stage stage;
    stage.show(session);
    for (const auto& [w, h] : {std::pair{1412.0F, 600.0F},
                               {684.0F, 376.0F},
                               {632.0F, 300.0F},
                               {1000.0F, 420.0F},
                               {1018.0F, 580.0F},
                               {1260.0F, 580.0F}}) {
      const scene::RoughMeasure measure;
      scene::DisplayList list(measure);
      const picture::DrawnRing ring =
          presenting::draw_ring({list, scene::dark_theme()}, stage, {.box = {0, 0, w, h}});
      ASSERT_GT(ring.content.islands.size(), 1U);
      for (const auto& [node, p] : ring.places) {
        EXPECT_TRUE((scene::Box{0, 0, w, h}.inset(ring.r).contains(p))) << cut << " " << w;
        for (const auto& [other, q] : ring.places)
          EXPECT_TRUE(other == node || std::hypot(p.x - q.x, p.y - q.y) > 2 * ring.r) << cut;
      }
    }
  }
}

TEST(Moments, TellTheRunInAFewLines) {
  session::Session session = session_after(std::string(kCut) + std::string(kHealed));
  std::vector<std::string> told;
  for (const session::Milestone& milestone : session.milestones()) {
    if (session::is_moment(milestone.kind)) told.push_back(moment_words(milestone).what);
  }
  EXPECT_EQ(told, (std::vector<std::string>{"n1 leads term 1", "n1 first commits in term 1",
                                            "The network is cut into parts: n1 n3 | n2 n4 n5",
                                            "n4 leads term 2", "n4 first commits in term 2",
                                            "The network heals", "n3 removes its entries from 3 on",
                                            "n1 removes its entries from 3 on"}));
}

// Somebody else's Raft has the same moments, as far as its lines tell them.
TEST(Moments, OfATraceAreThoseOfARun) {
  const auto trace = TraceRun::read(
      R"({"tick":1,"node":1,"kind":"role","term":1,"role":"leader"}
{"tick":2,"node":1,"kind":"append","term":1,"entries":[[1,1,"a"]]}
{"tick":3,"node":1,"kind":"commit","term":1,"commit":1}
{"tick":4,"node":2,"kind":"append","term":1,"entries":[[1,1,"b"],[2,1,"c"]]}
{"tick":5,"node":2,"kind":"truncate","term":1,"from":2}
{"tick":6,"node":2,"kind":"crash","term":1}
)",
      "t.jsonl");
  ASSERT_TRUE(trace) << trace.error().message;
  std::vector<session::MilestoneKind> moments;
  for (const session::Milestone& milestone : trace->milestones()) {
    if (session::is_moment(milestone.kind)) moments.push_back(milestone.kind);
  }
  using enum session::MilestoneKind;
  // Entry 1 has two contents: log matching broke.
  EXPECT_EQ(moments, (std::vector{kLeader, kFirstCommit, kViolation, kOverwrite, kCrash}));
}

}  // namespace
}  // namespace explain
