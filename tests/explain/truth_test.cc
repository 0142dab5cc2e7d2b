// What the picture claims is so: doomed entries, counted votes, the headline, old terms.
#include <gtest/gtest.h>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/explaining/explain/gone_entries.h"
#include "app/explaining/explain/row_note.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/for_desk/ring.h"
#include "app/presenting/stage.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/teller/narrate.h"

namespace explain {
namespace {

const std::string kCutOff = R"(nodes 5
set election-tick 100
network perfect
campaign n1
until leader n1 and converged within 30
partition {n1 n2} {n3 n4 n5}
put x mine via n1
tick 4
)";
const std::string kOtherLeader = kCutOff + "campaign n3\nuntil commit n3 = 2 within 10\n";

session::Session run_of(const std::string& text) {
  session::RunOutcome outcome = session::run_scenario_text(text, "test", {});
  EXPECT_EQ(outcome.exit, session::Exit::kOk) << outcome.message;
  return std::move(outcome.session.value());
}

scene::CellView cell(const sim::ClusterView& view, std::uint64_t node, std::uint64_t index) {
  return scene::cell_view(*view.node({node}), index, view.node(view.leader));
}

std::string ring_texts(session::Session session) {
  const scene::RoughMeasure measure;
  scene::DisplayList list(measure);
  presenting::Stage stage;
  stage.show(session);
  presenting::draw_ring({list, scene::dark_theme()}, stage, {.box = {0, 0, 1440, 560}});
  std::string texts;
  for (const scene::Shape& shape : list.shapes()) {
    if (shape.kind == scene::ShapeKind::kText) texts += std::string(list.text_of(shape)) + "|";
  }
  return texts;
}

TEST(Truth, AnEntryStaysDoomedWhenTheOnlyNodeThatKnewItCrashes) {
  EXPECT_FALSE(cell(run_of(kCutOff).view(), 1, 2).doomed);
  session::Session session = run_of(kOtherLeader + "crash n3\n");
  const sim::ClusterView& view = session.view();
  ASSERT_EQ(view.node({4})->commit, raft::Index{1});
  EXPECT_TRUE(cell(view, 1, 2).doomed);
  EXPECT_EQ(row_note(view, *view.node({2}), {}).english(), "will lose x=mine");
  // n1 is the only leader now, and n4's committed entry differs from its own.
  EXPECT_EQ(cell(view, 4, 2).state, scene::CellState::kDurable);
}

TEST(Truth, SoItDoesInATraceAlsoAfterGoingBack) {
  auto trace = TraceRun::read(
      R"({"tick":1,"node":1,"kind":"append","term":1,"entries":[[1,1,"a"]]}
{"tick":2,"node":2,"kind":"append","term":2,"entries":[[1,2,"b"]]}
{"tick":3,"node":2,"kind":"commit","term":2,"commit":1}
{"tick":4,"node":2,"kind":"crash","term":2}
)",
      "trace");
  ASSERT_TRUE(trace);
  EXPECT_TRUE(cell(trace->view(), 1, 1).doomed);
  trace->seek(2);
  EXPECT_FALSE(cell(trace->view(), 1, 1).doomed);
}

TEST(Truth, TheEntryOfANewLeaderThatLacksACommittedOneIsNotDoomed) {
  const std::string elected = kOtherLeader + R"(crash n3
hold n3->n4
hold n3->n5
mistake vote-without-log-check on
crash n1
mend n2 n4
mend n2 n5
campaign n2
tick 3
campaign n2
until leader n2 within 5
expect first violation leader-completeness
)";
  session::Session session = run_of(elected);
  EXPECT_EQ(cell(session.view(), 2, 2).state, scene::CellState::kDurable);
  EXPECT_FALSE(cell(session.view(), 1, 2).doomed);
  EXPECT_EQ(cell(session.view(), 4, 2).state, scene::CellState::kConflict);
  // That entry does win.
  session.tick(sim::ticks(10));
  EXPECT_EQ(cell(session.view(), 4, 2).term, raft::Term{1});
}

TEST(Truth, ANewLeaderShowsTheVotesThatElectedIt) {
  const std::string elected =
      "nodes 5\nnetwork perfect\nhold n4->n1\nhold n5->n1\ncampaign n1\nuntil leader n1\n";
  EXPECT_NE(ring_texts(run_of(elected)).find("|3| of 5|votes elected n1|"), std::string::npos);
  // A late vote has elected nobody.
  EXPECT_NE(ring_texts(run_of(elected + "deliver vote-reply n4->n1\n")).find("|3| of 5|"),
            std::string::npos);
}

TEST(Truth, TheHeadlineNamesNoLeaderThatCannotCommit) {
  const auto headline = [](const std::string& scenario) {
    return scene::leader_words(run_of(scenario).view()).english();
  };
  EXPECT_EQ(headline(kCutOff), "n1, no majority");
  EXPECT_EQ(headline(kCutOff + "campaign n3\n"), "n1 of term 1");
  EXPECT_EQ(headline(kOtherLeader), "n3");
  EXPECT_EQ(headline("campaign n1\nuntil converged\ncut *->n1\n"), "n1, no majority");
}

TEST(Truth, ANoteCountsAllEntriesAndKnowsOfASecondTry) {
  const auto note = [](const std::string& scenario) {
    session::Session session = run_of(scenario);
    GoneEntries gone;
    gone.update(session.facts(), session.view(), session.milestones());
    return row_note(session.view(), *session.view().node({1}), gone.list()).english();
  };
  const std::string cut_off = "nodes 3\ncampaign n1\nuntil converged\ncut n1 n2\ncut n1 n3\n";
  std::string writes;
  for (int i = 0; i < 15; ++i) writes += "put x 1 via n1\n";
  EXPECT_EQ(note(cut_off + writes + "tick 2\ncampaign n2\ntick 5\n"), "will lose 15 entries");
  EXPECT_EQ(note(cut_off + "put x 5\nuntil result r1 = ok within 100\n"),
            "will lose its copy of x=5");
  EXPECT_EQ(note(cut_off + "crash n1 lose=disk\n"), "lost its whole log in its crash");
}

TEST(Truth, ALeaderThatHasHandedOverIsNotSaidToGiveUpTheTransfer) {
  const auto told = [](const std::string& commands) {
    session::Session session = run_of("campaign n1\nuntil converged within 30\n" + commands);
    std::string all;
    for (const sim::Fact& fact : session.facts()) all += words::narrate(fact).what.english() + "|";
    return all;
  };
  const std::string worked = told("transfer n2\nuntil leader n2 and converged within 30\n");
  EXPECT_EQ(worked.find("gives up the transfer"), std::string::npos);
  EXPECT_NE(worked.find("n1 stops handing over"), std::string::npos);
  EXPECT_NE(told("crash n2\ntransfer n2\ntick 30\n").find("n1 gives up the transfer"),
            std::string::npos);
}

TEST(Truth, ThePaperIsCitedOnlyForWhatItSays) {
  const auto caption = [](const std::string& options) {
    session::Session session = run_of(options + kOtherLeader + "mend n1->n4\ntick 2\n");
    for (const sim::Fact& fact : session.facts()) {
      if (fact.has_core && fact.core.reason == raft::Reason::kTermOlder)
        return words::narrate(fact);
    }
    return words::Narration();
  };
  const words::Narration ignores = caption("");
  EXPECT_NE(ignores.reason.english().find("as in etcd, while the paper rejects"),
            std::string::npos);
  EXPECT_EQ(ignores.rule, "");
  const words::Narration rejects = caption("set answer-old-terms on\n");
  EXPECT_NE(rejects.reason.english().find("the answer carries the new term"), std::string::npos);
  EXPECT_EQ(rejects.rule, "§5.1");
}

}  // namespace
}  // namespace explain
