#include <gmock/gmock.h>

#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

using testing::HasSubstr;

TEST(DrawnLogs, AllCasesAgree) {
  for (const Case& one : all_cases()) {
    SCOPED_TRACE(one.name);
    const Occurrence found = can_occur(one.drawing);
    if (one.name.starts_with("needs-a-vanished-entry")) {
      EXPECT_EQ(found.can, std::nullopt);
    } else {
      EXPECT_EQ(found.can, one.answers["can_occur"].get<bool>());
    }
    if (found.can == false) {
      EXPECT_FALSE(found.rule.empty());
      EXPECT_GE(found.cells.size(), 2U);
      continue;
    }
    std::vector<std::uint64_t> winners;
    for (const std::size_t place : electable(one.drawing)) winners.push_back(id_of(place).value);
    EXPECT_EQ(nlohmann::json(winners), one.answers["can_be_elected"]);
    auto entries = nlohmann::json::object();
    for (const Entry entry : entries_of(one.drawing))
      entries[print(entry)] = std::string(fate_name(Fates(one.drawing).of(entry)));
    EXPECT_EQ(entries, one.answers["entries"]);
  }
}

TEST(DrawnLogs, ANoNamesItsCells) {
  const auto entry = [](std::size_t place, std::size_t index) {
    return Cell{place, Cell::Kind::kEntry, index};
  };
  const Occurrence down = can_occur(drawn_as("1\n1 3 2\n-"));
  EXPECT_EQ(down.reason.english(), "n2 has term 3 at index 2, and then term 2.");
  EXPECT_EQ(down.cells, (std::vector{entry(1, 2), entry(1, 3)}));
  const Occurrence matching = can_occur(drawn_as("1 3\n2 3\n-"));
  EXPECT_EQ(matching.reason.english(), "n1 and n2 both hold entry 2:3, but differ at index 1.");
  const Occurrence two_starts = can_occur(drawn_as("1 2\n2\n-"));
  EXPECT_EQ(two_starts.cells, (std::vector{entry(0, 2), entry(1, 1)}));
  const Occurrence votes = can_occur(drawn_as("1\n2\n3"));
  EXPECT_THAT(votes.reason.english(), HasSubstr("term 3 cannot have had 2 votes. n1 and n2"));
  EXPECT_EQ(votes.cells, (std::vector{entry(2, 1), entry(0, 1), entry(1, 1)}));
}

TEST(DrawnLogs, ANoSaysIfHigherTermsWouldDo) {
  EXPECT_THAT(can_occur(drawn_as("term 2\n1\n1\n2")).reason.english(), HasSubstr("are in term 3."));
  EXPECT_THAT(can_occur(drawn_as("1\n2\n3")).reason.english(), testing::Not(HasSubstr("The same")));
}

TEST(DrawnLogs, TermsVotesAndCommitIndexesCanRuleADrawingOut) {
  for (const auto& [lines, reason] : std::vector<std::pair<std::string, std::string>>{
           {"boot n1 log=2 term=1", "n1 is in term 1, but holds entry 1:2"},
           {"boot n1 log=1\nboot n2 log= term=0\nboot n3 log= term=0", "never reached that term"},
           {"boot n1 log= vote=n2", "voted in term 0"},
           {"boot n1 log= term=2 vote=n2", "but n2 is only in term 0"},
           {"boot n1 log=1 vote=n2\nboot n2 log= vote=n3", "but n2 has not voted for itself"},
           {"boot n1 log=1 vote=n1\nboot n2 log= vote=none\nboot n3 log= vote=none",
            "nobody can have"},
           {"boot n1 log=1 vote=n1\nboot n2 log= vote=n2\nboot n3 log= vote=n3", "nobody can have"},
           {"boot n1 log=1 commit=1", "n1 has committed entry 1:1, but n3 can still win"}}) {
    const Occurrence found = can_occur(drawn_as("nodes 3\n" + lines));
    EXPECT_EQ(found.can, false) << lines;
    EXPECT_THAT(found.reason.english(), HasSubstr(reason));
  }
}

TEST(DrawnLogs, AYesSaysWhatItCovers) {
  const Occurrence voted = can_occur(
      drawn_as("boot n1 log=1 vote=n2\nboot n2 log=1 vote=n2 commit=1\nboot n3 log= term=0"));
  EXPECT_EQ(voted.can, true);
  EXPECT_TRUE(voted.covers_votes);
  EXPECT_FALSE(voted.covers_commits);
  EXPECT_THAT(voted.reason.english(), HasSubstr("It does not prove the commit indexes."));
  const Occurrence lost =
      can_occur(drawn_as("nodes 3\nboot n1 log= term=1 vote=n2\nboot n2 log= term=1"));
  EXPECT_EQ(lost.can, true);
  EXPECT_FALSE(lost.covers_votes);
  EXPECT_TRUE(lost.covers_commits);
}

TEST(DrawnLogs, UnequalTermsNeedAnAssumptionUnlessTheNewestTermHasSpread) {
  const Drawing late = drawn_as("boot n1 log= term=2\nboot n2 log=1 term=3\nboot n3 log=1 term=3");
  EXPECT_THAT(Fates(late).assumption().english(), HasSubstr("below 3"));
  const Drawing spread = drawn_as("boot n1 log=1 term=1\nboot n2 log=3\nboot n3 log=3");
  EXPECT_TRUE(Fates(spread).assumption().empty());
  const Drawing equal = drawn_as("-\n1\n1");
  EXPECT_TRUE(Fates(equal).assumption().empty());
}

}  // namespace
}  // namespace drawn
