// What must hold for each row of the table of rules.
#include <set>

#include "app/simulation/decisions/words.h"
#include "tests/decisions/runs.h"

namespace decisions {
namespace {

std::vector<RuleInfo> all_rows() {
  std::vector<RuleInfo> rows(rule_table().begin(), rule_table().end());
  rows.insert(rows.end(), world_rules().begin(), world_rules().end());
  return rows;
}

TEST(DecisionRules, HaveUniqueNames) {
  std::set<std::string> names;
  for (const RuleInfo& row : all_rows()) {
    if (!is_reported(row.rule)) continue;
    EXPECT_TRUE(names.insert(rule_name(row.rule)).second) << row.name;
  }
}

TEST(DecisionRules, AnAnswerWithARankHasADeed) {
  for (const RuleInfo& row : all_rows()) {
    for (const Effect& effect : {row.yes, row.no})
      EXPECT_EQ(effect.rank != Rank::kNone, effect.deed != nullptr) << row.name;
  }
}

TEST(DecisionRules, ARefusalHasAtLeastItsRank) {
  for (const RuleInfo& row : all_rows()) {
    for (const Effect& effect : {row.yes, row.no})
      EXPECT_TRUE(effect.outcome != Outcome::kRefuses || effect.rank >= Rank::kRefusal) << row.name;
  }
}

TEST(DecisionRules, EachDeedGivesWordsAndNamesNobodyWhoIsMissing) {
  for_each_seed(6, [](std::uint64_t seed) {
    std::set<std::string_view> reported;
    swarm_of(seed).session.decisions().each(kWholeRun, {}, [&](const Decision& one) {
      const std::string text = clause_of(one).english() + ". " + values_of(one).english();
      const auto has = [&](const char* part) { return text.find(part) != std::string::npos; };
      const bool is_bad =
          deed_of(one).empty() || (!one.command && (has(" n0") || has(" r0") || has("entry 0 (")));
      if (is_bad && reported.insert(one.info().name).second)
        ADD_FAILURE() << one.info().name << " in event " << one.id.event << ": " << text;
    });
  });
}

}  // namespace
}  // namespace decisions
