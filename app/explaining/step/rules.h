// The rules that a node has checked in one event, in words and with their values.
#pragma once

#include <optional>
#include <vector>

#include "app/explaining/step/source.h"
#include "app/simulation/decisions/rules.h"

namespace step {

using decisions::AnyRule;
using decisions::info_of;
using decisions::Outcome;
using decisions::rule_broken_by;
using decisions::RuleInfo;
using decisions::RuleListing;
using decisions::Values;

struct CheckedRule {
  const RuleInfo* info = nullptr;
  std::optional<bool> answer;  // empty: an earlier rule has ended the handling
  Values values = {};
  bool decides = false;
  std::vector<raft::Mistake> mistakes = {};  // those that are switched on, and break this rule
  raft::MistakeSet all_mistakes = {};        // all that the node has, with the bugs of an old model
  raft::Dialect dialect = raft::Dialect::kEtcd;

  words::Phrase text() const { return words::Phrase::of_key(info->text); }
  // Returns a text such as "no: both have term 3" or "not reached". It is empty for a deed, and
  // the deciding rule leaves its values to the sentence.
  words::Phrase answer_words() const;
  // How the rule differs from the paper, and from TinyKV. Each may be empty.
  words::Phrase differs() const;
  words::Phrase tinykv() const;
  // False for a deed, whose answer is always yes.
  bool is_question() const;
  // True if the answer changes a value or refuses something (app/simulation/decisions).
  bool is_decision() const;
  std::string_view folder() const;  // "raft" or "kv"
  Outcome outcome() const;
  Source source() const;
};

// Collects the checks of one node.
class RuleList {
 public:
  void add(const raft::RuleCheck& check);
  void add(const kv::RuleCheck& check);
  // Marks the deciding rule. If the input is a message, adds the rules that it has not reached.
  std::vector<CheckedRule> finished(const raft::Message* input) const;

 private:
  // Returns null if the check is not listed.
  CheckedRule* listed(AnyRule rule, bool answer, const raft::MistakeSet& mistakes,
                      raft::Dialect dialect);

  std::vector<CheckedRule> rules_;
};

words::Phrase mistake_words(raft::Mistake mistake);

// Returns null if there are no rules.
const CheckedRule* deciding(const std::vector<CheckedRule>& rules);

}  // namespace step
