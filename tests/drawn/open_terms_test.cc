// What a drawing leaves open: the current terms, and further nodes.
#include "app/checking/drawn/open_terms.h"

#include <gmock/gmock.h>

#include <algorithm>

#include "app/checking/drawn/answers.h"
#include "app/checking/drawn/edit.h"
#include "app/checking/drawn/larger_cluster.h"
#include "app/checking/drawn/starts.h"
#include "app/checking/drawn/witness.h"
#include "app/teaching/exercises/makers.h"
#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

using testing::HasSubstr;

constexpr const char* kNeedsTerm4 = "S1: 1 2\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3\n";

std::string why(const std::string& text) {
  return answers_for(drawn_as(text)).occurrence.reason.english();
}

Drawing all_in_term(Drawing drawing, std::uint64_t term) {
  for (Node& node : drawing) node.term = {term};
  return drawing;
}

bool run_ends_in(const Drawing& drawing) {
  const Occurrence found = can_occur(drawing);
  return found.can == true &&
         session::run_scenario_text(past_witness(drawing, found.reigns), "w", {}).exit ==
             session::Exit::kOk;
}

TEST(OpenTerms, GivenTermsStay) {
  EXPECT_EQ(highest_term(drawn_as(kNeedsTerm4)).value, 4U);
  for (const std::string& text :
       {std::string("term 3\n") + kNeedsTerm4, log_lines(all_in_term(drawn_as(kNeedsTerm4), 3)),
        std::string("boot n1 log=1\nboot n2 log=1\nboot n3 log=2")}) {
    EXPECT_EQ(can_occur(drawn_as(text)).can, false) << text;
    EXPECT_THAT(why(text), HasSubstr("The same logs can occur if all nodes are in term"));
  }
  EXPECT_EQ(log_lines(drawn_as("n1: 1\nn2: 1\nn3 in term 2: 2")),
            "n1 in term 3: 1\nn2 in term 3: 1\nn3 in term 2: 2\n");
  EXPECT_THAT(why("n1: 1\nn2: 1\nn3 in term 2: 2"),
              HasSubstr("given for n1 and n2, so the answers take term 3."));
}

TEST(OpenTerms, AreNeverWhatANoBlames) {
  EXPECT_EQ(can_occur(drawn_as("n1 (term 70, vote n2): 1\nn2: 1\nn3: 1")).can, true);
  EXPECT_THAT(why("n1: 1\nn2: 1\nn3 (commit 1): 2\n"),
              HasSubstr("n3 has committed entry 1:2, but"));
}

TEST(OpenTerms, TheEditorKeepsThemLowestUntilOneIsSet) {
  const Cell last{0, Cell::Kind::kEntry, 3};
  Drawing drawing = edited(figure("8c"), {last, 0});
  EXPECT_EQ(drawing, drawn_as(kNeedsTerm4));
  EXPECT_THAT(change_words(answers_for(figure("8c")), answers_for(drawing)).english(),
              HasSubstr("The open terms become 4."));
  EXPECT_EQ(with_length(drawing, 2, 1), figure("8b"));
  for (std::size_t place = 0; place < drawing.size(); ++place)
    drawing = edited(drawing, {{place, Cell::Kind::kTerm}, 3});
  drawing = with_length(with_length(drawing, 2, 1), 2, 2);
  EXPECT_EQ(drawing, all_terms_given(all_in_term(drawn_as(kNeedsTerm4), 3)));
  for (std::size_t place = 0; place < drawing.size(); ++place)
    drawing = edited(drawing, {{place, Cell::Kind::kTerm}, Edit::kTermOpen});
  EXPECT_EQ(drawing, drawn_as(kNeedsTerm4));
}

TEST(OpenTerms, AYesHasARunAndANoHoldsInLaterTerms) {
  std::size_t raised = 0, larger = 0;
  // With fewer drawings, too few of them would need a higher term or further nodes.
  const std::uint64_t drawings = 30 * std::max<std::uint64_t>(20, seeds_wanted(20));
  for (std::uint64_t seed = 1; seed <= drawings; ++seed) {
    raft::Rng rng(seed);
    const Drawing drawing =
        with_lowest_terms(all_terms_open(exercises::forked_logs(rng, 1 + seed % 3)));
    SCOPED_TRACE(log_lines(drawing));
    const Answers answers = answers_for(drawing);
    const std::uint64_t term = highest_term(drawing).value;
    if (answers.occurrence.can == false) {
      ASSERT_FALSE(surely_occurs(all_in_term(drawing, term + 3 * drawing.size())));
      if (answers.larger_cluster && ++larger <= 10) {
        ASSERT_TRUE(run_ends_in(larger_cluster(drawing).value()));
      }
    } else if (answers.raised_term && answers.occurrence.can == true) {
      ASSERT_NE(can_occur(all_in_term(drawing, term - 1)).can, true);
      if (++raised <= 10) {
        ASSERT_TRUE(run_ends_in(drawing));
      }
    }
  }
  EXPECT_GE(raised, 10U);
  EXPECT_GE(larger, 10U);
}

TEST(LargerCluster, IsNamedOnlyIfItHelps) {
  EXPECT_EQ(answers_for(drawn_as("1\n2\n3")).larger_cluster, 5U);
  EXPECT_THAT(why("1\n2\n3"), HasSubstr("add n4 and n5 with an empty log."));
  EXPECT_THAT(why("n1 (commit 2): 1 1\nn2: 1\nn3: 1"), HasSubstr("with the log of n1."));
  for (const char* text : {"1 3\n2 3", "2 1\n1", "1 2\n1", "n1 (term 1): 2\nn2: 2",
                           "n1 (commit 1): 1\nn2 (commit 1): 2"})
    EXPECT_EQ(answers_for(drawn_as(text)).larger_cluster, std::nullopt) << text;
}

TEST(Figure8, EachPartPlaysThePapersStory) {
  for (const auto& [name, leaders] :
       std::vector<std::pair<std::string, Places>>{{"8a", {0, 0}},
                                                   {"8b", {0, 0, 4}},
                                                   {"8c", {0, 0, 4, 0}},
                                                   {"8d", {0, 0, 4, 0, 4}},
                                                   {"8e", {0, 0, 4, 0}}}) {
    const Drawing drawing = figure(name);
    EXPECT_EQ(drawing, with_lowest_terms(drawing)) << name;
    for (const Node& node : drawing) EXPECT_EQ(node.term.value, leaders.size()) << name;
    Places found;
    for (const Reign& reign : can_occur(drawing).reigns) found.push_back(reign.leader);
    EXPECT_EQ(found, leaders) << name;
    EXPECT_TRUE(run_ends_in(drawing)) << name;
  }
}

}  // namespace
}  // namespace drawn
