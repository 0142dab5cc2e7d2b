#include "app/explaining/step/rules.h"

#include <algorithm>

#include "app/simulation/cluster/dialect.h"
#include "kv/server.h"
#include "raft/raft.h"

namespace step {
namespace {

// Returns the rules that the paper has for the receiver of this message, in their order.
std::vector<raft::Rule> receiver_rules(const raft::Message& message, raft::Dialect dialect) {
  using enum raft::Rule;
  using raft::MessageType;
  const MessageType type = sim::handled_as(message.type, dialect);
  if (type == MessageType::kAppend)
    return {kPreviousDiffers, kConflict, kNewEntries, kLeaderCommit};
  if (type == MessageType::kHeartbeat) return {kLeaderCommit};
  if (type == MessageType::kVote || type == MessageType::kPreVote) return {kVoteTaken, kLogOlder};
  if (type == MessageType::kVoteReply || type == MessageType::kPreVoteReply)
    return {kMajorityGranted};
  if (type == MessageType::kAppendReply && !message.reject)
    return {kMatchRises, kOnMajority, kOwnTerm};
  return {};
}

decisions::Effect effect_of(const CheckedRule& rule) {
  if (!rule.answer) return {};
  return *rule.answer ? rule.info->yes : rule.info->no;
}

}  // namespace

words::Phrase CheckedRule::answer_words() const {
  if (!answer) return words::phrase("not reached");
  if (!is_question()) return {};
  const words::Phrase word = *answer ? words::phrase("yes") : words::phrase("no");
  return values.brief.empty() || decides ? word : words::phrase("{1}: {2}", word, values.brief);
}

words::Phrase mistake_words(raft::Mistake mistake) {
  return words::phrase("The mistake {1} is on: {2}.", raft::mistake_name(mistake),
                       words::Phrase::of_key(std::string(raft::mistake_rule(mistake))));
}

words::Phrase CheckedRule::differs() const {
  if (info->differs == nullptr || answer != true) return {};
  return words::Phrase::of_key(info->differs);
}

words::Phrase CheckedRule::tinykv() const {
  if (info->tinykv == nullptr || answer != true) return {};
  return words::Phrase::of_key(info->tinykv);
}

bool CheckedRule::is_question() const {
  return info->listing != RuleListing::kDeed && info->listing != RuleListing::kIfMistaken;
}

bool CheckedRule::is_decision() const { return effect_of(*this).rank != decisions::Rank::kNone; }

Outcome CheckedRule::outcome() const { return effect_of(*this).outcome; }

std::string_view CheckedRule::folder() const {
  return std::holds_alternative<raft::Rule>(info->rule) ? "raft" : "kv";
}

Source CheckedRule::source() const {
  Source source = source_of(folder(), info->name);
  source.mistakes = all_mistakes;
  source.dialect = dialect;
  return source;
}

CheckedRule* RuleList::listed(AnyRule rule, bool answer, const raft::MistakeSet& mistakes,
                              raft::Dialect dialect) {
  CheckedRule checked{.info = &info_of(rule, dialect),
                      .answer = answer,
                      .all_mistakes = mistakes,
                      .dialect = dialect};
  for (const raft::Mistake mistake : mistakes.list()) {
    if (rule_broken_by(mistake) == rule) checked.mistakes.push_back(mistake);
  }
  const RuleListing listing = checked.info->listing;
  const bool hidden =
      listing == RuleListing::kIfMistaken || (listing == RuleListing::kIfYes && !answer);
  if (hidden && checked.mistakes.empty()) return nullptr;
  return &rules_.emplace_back(std::move(checked));
}

void RuleList::add(const raft::RuleCheck& check) {
  if (CheckedRule* rule = listed(check.rule, check.answer, check.core.config().mistakes,
                                 check.core.config().dialect))
    rule->values = decisions::values_of(check.rule, decisions::seen_by(check));
}

void RuleList::add(const kv::RuleCheck& check) {
  if (CheckedRule* rule =
          listed(check.rule, check.answer, check.server.raft().mistakes(), check.server.dialect()))
    rule->values = decisions::values_of(check.rule, decisions::seen_by(check));
}

std::vector<CheckedRule> RuleList::finished(const raft::Message* input) const {
  std::vector<CheckedRule> rules = rules_;
  if (rules.empty()) return rules;
  // max_element finds the first of equals, so search from the end.
  std::max_element(rules.rbegin(), rules.rend(), [](const CheckedRule& a, const CheckedRule& b) {
    return effect_of(a).precedence < effect_of(b).precedence;
  })->decides = true;
  if (input == nullptr) return rules;
  const raft::Dialect dialect = rules_.front().dialect;
  for (const raft::Rule rule : receiver_rules(*input, dialect)) {
    const RuleInfo* const info = &info_of(rule, dialect);
    const auto is_it = [info](const CheckedRule& one) { return one.info == info; };
    if (std::none_of(rules_.begin(), rules_.end(), is_it))
      rules.push_back({.info = info,
                       .answer = std::nullopt,
                       .all_mistakes = rules_.front().all_mistakes,
                       .dialect = dialect});
  }
  return rules;
}

const CheckedRule* deciding(const std::vector<CheckedRule>& rules) {
  const auto found =
      std::find_if(rules.begin(), rules.end(), [](const CheckedRule& one) { return one.decides; });
  return found == rules.end() ? nullptr : &*found;
}

}  // namespace step
