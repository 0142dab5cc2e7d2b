// Small runs in which pictures and labels must agree with what the cluster does.
#include <gtest/gtest.h>

#include "app/explaining/explain/entry_words.h"
#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/row_note.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/simulation/analysis/elections.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/outlook.h"
#include "app/simulation/session/run_scenario.h"

namespace analysis {
namespace {

session::Session played(const std::string& text) {
  session::RunOutcome outcome = session::run_scenario_text(text, "test", {});
  EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
  return std::move(outcome.session.value());
}

session::Session led_by_n1(const std::string& text) {
  return played("campaign n1\nuntil leader n1 and converged\n" + text);
}

TEST(Analysis, ASnapshotHoldsOnlyTheCommittedEntry) {
  auto run = led_by_n1(
      "partition {n1}\nput x 1 via n1\ntick 2\ncampaign n2\nuntil leader n2\n"
      "put x 2 via n2\ntick 5\nput x 3 via n2\ntick 5\ncompact\ntick 5\n");
  const ClusterView& view = run.view();
  ASSERT_GT(view.nodes[1].snapshot_index.value, 2U);
  EXPECT_EQ(explain::holders_words(view, *entry_at(view.nodes[0], {2})).english(), "on n1, 1 of 5");
  EXPECT_EQ(holders_of(view, {{1}, {1}}).stored.size(), 5U);
  EXPECT_EQ(holders_of(view, {{2}, {2}}).stored.size(), 4U);
}

TEST(Analysis, AnIslandAndItsLeaderGetOneVerdict) {
  auto run = led_by_n1(
      "partition {n1 n2 n3} {n4 n5}\ncut n2->n1\ncut n2->n3\ntick 3\nput x 1 via n1\ntick "
      "5\nexpect commit n1 = 1\n");
  const Strength strength = strength_of(run.view(), islands_of(run.view()).front());
  EXPECT_EQ(scene::leader_words(run.view()).english(), "n1, no majority");
  EXPECT_FALSE(strength.tally.is_majority());
  EXPECT_EQ(strength.nodes, (Nodes{{1}, {3}}));
}

TEST(Analysis, AChainOfLinksIsNoMajorityAndNoSplitVote) {
  auto run = played(
      "nodes 7\nlinks only n1-n2 n2-n3 n3-n4 n5-n6 n6-n7\ncampaign n2\ncampaign n6\ntick 4\n");
  EXPECT_EQ(strength_of(run.view(), islands_of(run.view()).front()).tally.voters.have, 3U);
  EXPECT_EQ(outlook_of_election(run.view()).flow, Flow::kBlocked);
  EXPECT_FALSE(tie_in(run.view(), {1}).value().split);
  run = played("nodes 3\ncampaign n1\ncampaign n2\ncampaign n3\ntick 4\n");
  EXPECT_TRUE(tie_in(run.view(), {1}).value().split);
}

TEST(Analysis, NamesWhatTheLastNeededVoterLacks) {
  using enum Obstacle::Kind;
  const std::pair<std::string, Obstacle::Kind> faults[] = {
      {"tick 1", kNone},
      {"hold n2->n1", kHeld},
      {"cut n1->n2", kCut},
      {"pause n2", kPaused},
      {"link n2->n1 loss=1/1", kLosesAll},
      {"link n2->n1 loss=1/2", kLossy},
      {"set n2 sync-latency 1000", kDiskStalled},
      {"campaign n2", kNewerTerm}};
  for (const auto& [fault, kind] : faults) {
    auto run = led_by_n1("crash n4\ncrash n5\n" + fault + "\n");
    EXPECT_EQ(outlook_of_commit(run.view(), run.view().nodes[0]).obstacle.kind, kind) << fault;
    run = led_by_n1(fault + "\n");
    EXPECT_EQ(outlook_of_commit(run.view(), run.view().nodes[0]).obstacle.kind, kNone) << fault;
  }
}

TEST(Analysis, EachEntryThatWillBeLostIsStruck) {
  auto run = led_by_n1(
      "partition {n1}\nput x 1 via n1\nput y 1 via n1\ntick 2\ncampaign n2\nuntil commit n2 = 2\n");
  const ClusterView& view = run.view();
  EXPECT_EQ(explain::row_note(view, view.nodes[0], {}).english(), "will lose 2 entries");
  for (const std::uint64_t index : {1U, 2U, 3U})
    EXPECT_EQ(scene::cell_view(view.nodes[0], index, &view.nodes[1]).doomed, index > 1) << index;
}

TEST(Analysis, NoNoteCountsTheDisksWhileOneLies) {
  const std::string write = "partition {n1 n2}\nput x 1 via n1\ntick 4\n";
  auto run = led_by_n1(write);
  EXPECT_EQ(explain::row_note(run.view(), run.view().nodes[0], {}).english(),
            "x=1 is on 2 of 5 disks");
  run = led_by_n1("disk n2 lie\n" + write);
  EXPECT_TRUE(explain::row_note(run.view(), run.view().nodes[0], {}).empty());
}

TEST(Analysis, ARepairIsNamedByWhatItDid) {
  auto run = led_by_n1("heal\nhold *->n3\ntick 1\nheal\ncut n1 n2\ncut n1 n3\nmend n1 n2\nheal\n");
  auto opened = session::Session::replay(run.recording());
  for (const session::Session* one : {&run, &*opened}) {
    std::vector<std::string> titles;
    for (const session::Milestone& milestone : one->milestones()) {
      const auto [title, detail] = explain::moment_words(milestone);
      if (milestone.kind == session::MilestoneKind::kHeal) titles.push_back(title);
    }
    EXPECT_EQ(titles,
              (std::vector<std::string>{"There is nothing to restore", "Held messages go on",
                                        "The link n1–n2 is restored", "The network heals"}));
  }
}

}  // namespace
}  // namespace analysis
