// The checker's own knowledge of a run, and its reading of sentences.
#include <gtest/gtest.h>

#include "tests/claims/book.h"
#include "tests/claims/runs.h"

namespace claims {
namespace {

TEST(ClaimsRecord, KeepsBothEntriesThatWereCommittedAtOneIndex) {
  const Record record(
      run_of_text("nodes 3\nset election-tick 100\nnetwork perfect\n"
                  "mistake vote-without-log-check on\ncampaign n1\nuntil leader n1 and converged\n"
                  "cut n1 n3\nput x 1\ntick 6\ncrash n1\ncampaign n3\nuntil leader n3\ntick 6\n")
          .recording);
  const Commit first = record.commits(2, record.end()).at(0);
  EXPECT_EQ(first.name, (EntryName{2, 1}));
  EXPECT_EQ(record.time_of(first.event), sim::Instant{4400});
  EXPECT_TRUE(record.commits(2, first.event - 1).empty());
  EXPECT_EQ(record.entries_of(record.requests().at(0)), std::vector{first.name});
  EXPECT_EQ(record.node({1}, record.end()).state, sim::NodeState::kDown);
  EXPECT_EQ(record.leader(first.event), NodeId{1});
}

TEST(ClaimsRuns, TheScenarioOfASeedPlaysTheSameRun) {
  for (const std::uint64_t seed : seeds_to_play(20)) {
    const claims::Run run = run_of_seed(seed);
    EXPECT_EQ(Record(run_of_text(run.scenario).recording).end(), Record(run.recording).end())
        << run.scenario;
  }
}

TEST(ClaimsBook, RefutesAFalseClauseAndOneWithoutAClaim) {
  Book<std::uint64_t> book;
  book.states_nothing({"{1}, and {2}"});
  book.claim("it is {1}", [](const Said& said, std::uint64_t& is) { return said.number(1) == is; });
  book.check(words::phrase("{1}, and {2}", words::phrase("it is {1}", 4), words::phrase("so on")),
             5);
  EXPECT_EQ(book.take_false_claims(),
            (std::vector<std::string>{"false: \"it is {1}\"\n  in: it is 4, and so on",
                                      "no claim: \"so on\"\n  in: it is 4, and so on"}));
  book.check(words::phrase("it is {1}", 5), 5);
  EXPECT_TRUE(book.take_false_claims().empty());
}

}  // namespace
}  // namespace claims
