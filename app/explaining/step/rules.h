// The rules that a node has checked in one event, in words and with their values.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/explaining/step/source.h"
#include "app/support/words/phrase.h"
#include "kv/watcher.h"

namespace step {

using AnyRule = std::variant<raft::Rule, kv::Rule>;

// What an answer means for the input.
enum class Outcome : std::uint8_t { kGoesOn, kWaits, kIgnores, kRefuses, kAccepts, kActs, kHalts };
std::string_view outcome_name(Outcome outcome);

struct Effect {
  Outcome outcome = Outcome::kGoesOn;
  int rank = 0;  // of the rules in one event, the last with the highest rank decides
};

// How a rule is listed.
enum class RuleListing : std::uint8_t {
  kAlways,
  kIfYes,  // most inputs pass it, so it is left out unless it applies or a mistake changes it
  kDeed,   // it is no question, and its answer is always yes
  kIfMistaken,
};

// All that is the same for each check of a rule.
struct RuleInfo {
  AnyRule rule;
  std::string_view name;  // as in the code
  RuleListing listing;
  const char* text;  // in English
  Effect yes, no = {};
  std::string_view cite = {};     // "figure 2", "§7" or "thesis 6.4"; empty: the rule is our own
  std::string_view number = {};   // its number in figure 2
  const char* differs = nullptr;  // how it differs from the paper, in English
};
std::span<const RuleInfo> rule_table();
const RuleInfo& info_of(AnyRule rule);
// Returns the rule that the mistake breaks, or nullopt for a mistake without a name.
std::optional<AnyRule> rule_broken_by(raft::Mistake mistake);

struct Values {
  words::Phrase sentence;         // may be empty
  words::Phrase comparison = {};  // for JSON, such as "term 3 > own term 1"; may be empty
  words::Phrase brief = {};       // the same for people: "n1 was in term 1"
};
Values values_of(const raft::RuleCheck& check);
Values values_of(const kv::RuleCheck& check);

struct CheckedRule {
  const RuleInfo* info = nullptr;
  std::optional<bool> answer;  // empty: an earlier rule has ended the handling
  Values values = {};
  bool decides = false;
  std::vector<raft::Mistake> mistakes = {};  // those that are switched on, and break this rule
  raft::MistakeSet all_mistakes = {};        // all that the node has, with the bugs of an old model

  words::Phrase text() const { return words::Phrase::of_key(info->text); }
  // Returns a text such as "no: both have term 3" or "not reached". It is empty for a deed, and
  // the deciding rule leaves its values to the sentence.
  words::Phrase answer_words() const;
  words::Phrase differs() const;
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
  CheckedRule* listed(AnyRule rule, bool answer, const raft::MistakeSet& mistakes);

  std::vector<CheckedRule> rules_;
};

words::Phrase mistake_words(raft::Mistake mistake);

// Returns null if there are no rules.
const CheckedRule* deciding(const std::vector<CheckedRule>& rules);

}  // namespace step
