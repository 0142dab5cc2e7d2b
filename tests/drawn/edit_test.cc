// Edits, drawings to start from, and nodes that are down.
#include "app/checking/drawn/edit.h"

#include "app/checking/drawn/answers.h"
#include "app/checking/drawn/starts.h"
#include "app/checking/drawn/witness.h"
#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

Cell entry_of(std::size_t place, std::size_t index) { return {place, Cell::Kind::kEntry, index}; }

TEST(Edits, TermsFollowTheLogsUntilOneIsDrawn) {
  Drawing drawing = edited(drawn_as("n1: 1\nn2: 1\nn3: -"), {entry_of(0, 2), 4});
  EXPECT_EQ(drawing, drawn_as("n1: 1 4\nn2: 1\nn3: -"));
  EXPECT_EQ(edited(drawing, {entry_of(0, 2), 0}), drawn_as("n1: 1\nn2: 1\nn3: -"));
  drawing = edited(drawing, {{2, Cell::Kind::kTerm}, 1});
  drawing = edited(drawing, {{0, Cell::Kind::kVote}, 1});
  drawing = edited(drawing, {entry_of(0, 3), 5});
  EXPECT_EQ(boot_lines(drawing),
            "nodes 3\nboot n1 log=1,4,5 term=5\nboot n2 log=1 term=5\nboot n3 log= term=1\n");
}

TEST(Edits, KeepTheDrawingWithinItsLimits) {
  Drawing drawing =
      drawn_as("boot n1 log=1,1 commit=2 vote=n3\nboot n2 log=1\nboot n3 log= vote=n3");
  EXPECT_EQ(with_length(drawing, 0, 1)[0].commit.value, 1U);
  EXPECT_EQ(with_nodes(drawing, 2)[0].vote, std::nullopt);
  EXPECT_EQ(with_nodes(drawing, 10).size(), 9U);
  EXPECT_EQ(with_length(drawing, 0, 500)[0].log.size(), 100U);
  for (const Edit& beyond :
       {Edit{entry_of(0, 101), 1}, Edit{entry_of(0, 1), 1001}, Edit{{0, Cell::Kind::kTerm}, 1001},
        Edit{{0, Cell::Kind::kVote}, 4}, Edit{{1, Cell::Kind::kCommit}, 2}})
    EXPECT_EQ(edited(drawing, beyond), drawing);
  drawing = edited(drawing, {entry_of(0, 2), 1000});
  EXPECT_EQ(values_for(drawing, entry_of(0, 2)).back(), 1000U);
  EXPECT_EQ(values_for(drawing, entry_of(0, 1)).size(), 9U);
}

TEST(Edits, ALogGrowsAlongAnotherOne) {
  EXPECT_EQ(with_length(figure("8c"), 3, 4)[3].log, drawn_as("n1: 1 2 4 4")[0].log);
}

TEST(Edits, SayWhatTheyChange) {
  const auto effect = [](const Edit& edit) {
    return change_words(answers_for(figure("7")), answers_for(edited(figure("7"), edit))).english();
  };
  EXPECT_EQ(effect({entry_of(1, 10), 6}), "10:6 is then safe.");
  EXPECT_EQ(effect({entry_of(2, 4), 0}), "No answer changes.");
  EXPECT_EQ(effect({entry_of(1, 2), 0}),
            "6:4 to 7:4 may then commit or be lost. 6:5 to 9:6 may then commit or be lost. n6 can "
            "then win. "
            "n2 can no longer win.");
  EXPECT_TRUE(effect({entry_of(1, 10), 7}).starts_with("These logs cannot occur."));
}

TEST(Starts, TheFiguresAreThoseOfTheCases) {
  std::size_t found = 0;
  for (const Case& one : all_cases()) {
    for (const std::string_view name : figure_names()) {
      const std::string letter = name.size() > 1 ? "-" + std::string(name.substr(1)) : "";
      if (one.name != "figure-" + std::string(name.substr(0, 1)) + letter) continue;
      // Only (d) is in a term that its logs do not show.
      Drawing wanted = all_terms_open(one.drawing, name != "8d");
      for (std::size_t place = 0; name == "8d" && place < wanted.size(); ++place) {
        wanted[place].term = {5};
        if (place > 0) wanted[place].vote = id_of(4);
      }
      EXPECT_EQ(figure(name), wanted) << name;
      ++found;
    }
  }
  EXPECT_EQ(found, 6U);
  EXPECT_EQ(Fates(figure("6")).of({{7}, {3}}), Fate::kSafe);
  EXPECT_EQ(Fates(figure("6")).of({{8}, {3}}), Fate::kPossible);
}

TEST(Starts, RandomLogsCanOccur) {
  for (std::uint64_t seed = 0; seed < 10 * seeds_wanted(20); ++seed) {
    const Drawing drawing = random_drawing(seed, 1 + seed % 9);
    EXPECT_EQ(can_occur(drawing).can, true) << boot_lines(drawing);
  }
}

TEST(Down, ANodeMissesTheNextElectionButCountsForTheFates) {
  Drawing drawing = all_terms_given(figure("8c"));
  drawing[3].down = true;
  EXPECT_EQ(drawn_as(boot_lines(drawing)), drawing);
  EXPECT_EQ(drawn_as(boot_lines(drawing) + "tick 1\n"), all_up(drawing))
      << "that crash is part of a story";
  EXPECT_EQ(electable(drawing), (Places{0, 4}));
  EXPECT_EQ(ballot_words(drawing, 1).english(),
            "n2 can get only 2 of the 3 votes that it needs. Its log is behind that of n1 and n5. "
            "n4 is down.");
  drawing[4].down = true;
  EXPECT_EQ(Fates(drawing).of({{2}, {2}}), Fate::kPossible);
  for (const std::string& witness : {election_witness(drawing, 0), election_witness(drawing, 1),
                                     entry_witness(drawing, {{2}, {2}}, false).value_or("?")}) {
    const session::RunOutcome run = session::run_scenario_text(witness, "witness", {});
    EXPECT_EQ(run.exit, session::Exit::kOk) << run.message << "\n" << witness;
  }
}

}  // namespace
}  // namespace drawn
