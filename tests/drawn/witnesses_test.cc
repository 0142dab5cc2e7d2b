// Witnesses on the real cluster. RAFTARIUM_SEEDS says how many random drawings.
#include <iostream>

#include "app/checking/drawn/futures.h"
#include "app/checking/drawn/saved.h"
#include "app/checking/drawn/witness.h"
#include "raft/rng.h"
#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

session::RunOutcome played(const std::string& witness) {
  session::RunOutcome run = session::run_scenario_text(witness, "witness", {});
  EXPECT_EQ(run.exit, session::Exit::kOk) << run.message << "\n" << witness;
  return run;
}

void check_past_in(const Drawing& drawing, raft::Dialect dialect) {
  const Occurrence found = can_occur(drawing);
  if (found.can != true) return;
  session::RunOutcome run = played(past_witness(drawing, found.reigns, dialect));
  ASSERT_TRUE(run.session);
  EXPECT_EQ(run.session->view().config.dialect(), dialect);
  const Drawing end = drawing_of(run.session->view()).value();
  for (std::size_t i = 0; i < drawing.size(); ++i) {
    EXPECT_EQ(end[i].log, drawing[i].log);
    EXPECT_EQ(end[i].term, drawing[i].term);
    if (found.covers_votes && drawing[i].vote) {
      EXPECT_EQ(end[i].vote, drawing[i].vote) << boot_lines(drawing);
    }
  }
}

void check_futures_in(const Drawing& drawing, raft::Dialect dialect) {
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    session::RunOutcome run = played(election_witness(drawing, place, dialect));
    ASSERT_TRUE(run.session);
    EXPECT_EQ(run.session->view().config.dialect(), dialect);
    EXPECT_EQ(run.session->view().leader == id_of(place), ballot_of(drawing, place).wins);
  }
  for (const Entry entry : entries_of(drawing)) {
    for (const bool commits : {true, false}) {
      const auto witness = entry_witness(drawing, entry, commits, dialect);
      ASSERT_EQ(!witness, Fates(drawing).of(entry) == (commits ? Fate::kDoomed : Fate::kSafe));
      if (!witness) continue;
      session::RunOutcome run = played(*witness);
      ASSERT_TRUE(run.session);
      for (const Node& node : drawing_of(run.session->view()).value_or(Drawing(1)))
        EXPECT_EQ(holds(node.log, entry), commits) << *witness;
    }
  }
}

void check_past(const Drawing& drawing) {
  check_past_in(drawing, raft::Dialect::kEtcd);
  check_past_in(drawing, raft::Dialect::kFigure2);
}

void check_futures(const Drawing& drawing) {
  check_futures_in(drawing, raft::Dialect::kEtcd);
  check_futures_in(drawing, raft::Dialect::kFigure2);
}

TEST(Witnesses, ADrawingInFigure2KeepsItsCommitIndexAndStartsWithoutIt) {
  const Saved saved{drawn_as("n1 in term 1, commit 1: 1\nn2 down: 1\nn3: 1"),
                    {{"dialect", "figure-2"}}};
  const Result<Saved> read = read_saved(print_saved(saved), "test");
  ASSERT_TRUE(read) << read.error().message;
  EXPECT_TRUE(*read == saved);
  session::RunOutcome run = played(start_lines(saved.drawing, dialect_in(saved.options)));
  ASSERT_TRUE(run.session);
  EXPECT_TRUE(run.session->view().config.is_figure_2());
}

TEST(Witnesses, OfAllCasesEndAsClaimed) {
  for (const Case& one : all_cases()) {
    SCOPED_TRACE(one.name);
    check_past(one.drawing);
    if (one.answers["can_occur"].get<bool>()) check_futures(one.drawing);
  }
}

// A run of the model in which leaders seldom reach many followers, so that the logs fork.
Drawing random_run(raft::Rng& rng) {
  Drawing state(static_cast<std::size_t>(1 + rng.below(9)));
  const std::uint64_t terms = 1 + rng.below(9);
  for (std::uint64_t term = 1; term <= terms; ++term) {
    const Places winners = electable(state);
    Reign reign{{term}, winners[rng.below(winners.size())], {}, rng.below(3)};
    reign.voters = ballot_of(state, reign.leader).voters;
    std::erase(reign.voters, reign.leader);
    reign.voters.resize(majority(state) - 1);
    Log log = state[reign.leader].log;
    log.insert(log.end(), reign.appends, reign.term);
    for (std::size_t i = 0; i < state.size(); ++i) {
      const std::size_t length = rng.below(log.size() + 1);
      if (i != reign.leader && length > common_length(state[i].log, log) && rng.chance(1, 4))
        reign.copies.push_back({i, length});
    }
    play(reign, state);
  }
  return state;
}

TEST(Witnesses, OfRandomDrawingsWithUnequalTermsEndAsClaimed) {
  for (std::uint64_t seed = 1; seed <= seeds_wanted(20); ++seed) {
    raft::Rng rng(seed);
    const Drawing drawing = random_run(rng);
    SCOPED_TRACE(boot_lines(drawing));
    check_past(drawing);
    check_futures(drawing);
  }
}

// Such plans are rare, so this test checks many on the model, and plays only the longest.
TEST(Witnesses, EveryLateWinnerHasAPlan) {
  std::uint64_t late = 0;
  std::size_t most = 0;
  Drawing hardest;
  for (std::uint64_t seed = 1; seed <= 20'000; ++seed) {
    raft::Rng rng(seed);
    const Drawing drawing = random_run(rng);
    ASSERT_NE(can_occur(drawing).can, false) << boot_lines(drawing);
    const Fates fates(drawing);
    for (const std::size_t winner : fates.contenders()) {
      Drawing state = drawing;
      const Reigns reigns = way_to_win(drawing, winner);
      for (const Reign& reign : reigns) {
        ASSERT_TRUE(ballot_of(state, reign.leader).wins);
        for (const Copy& copy : reign.copies)
          ASSERT_LT(common_length(state[copy.follower].log, state[reign.leader].log), copy.length);
        play(reign, state);
      }
      ASSERT_EQ(reigns.back().leader, winner);
      ASSERT_EQ(state[winner].log.size(), drawing[winner].log.size() + 1);
      late += reigns.size() > 1 ? 1U : 0U;
      if (reigns.size() > std::exchange(most, std::max(most, reigns.size()))) hardest = drawing;
    }
  }
  std::cout << late << " late winners, with up to " << most << " elections.\n";
  EXPECT_GT(late, 100U);
  check_futures(hardest);
}

TEST(Witnesses, PlayAtTheLimits) {
  std::string text = "boot n1 log=1";
  for (int i = 1; i < 100; ++i) text += i < 50 ? ",1" : ",1000";
  const Drawing drawing = drawn_as(text + "\nboot n2 log=1,1,500\nboot n3 log=");
  ASSERT_EQ(can_occur(drawing).can, true);
  check_past(drawing);
}

}  // namespace
}  // namespace drawn
