// Lists what the receiver of a message checks. All words come from the rows of those rules.
#include <algorithm>
#include <optional>
#include <utility>

#include "app/explaining/step/delivery.h"
#include "app/presenting/for_class/close_up_parts.h"
#include "app/presenting/for_class/reason_content.h"
#include "app/simulation/decisions/words.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/node_names.h"

namespace presenting {
namespace {

using decisions::AnyRule;
using decisions::Outcome;
using picture::MessageCheck;
using step::SeenRule;
using words::tr;

bool ends_handling(const SeenRule& rule) {
  const Outcome outcome = rule.effect().outcome;
  return outcome == Outcome::kRefuses || outcome == Outcome::kIgnores || outcome == Outcome::kHalts;
}

// Returns nullopt for a rule that only lets the message pass, unless figure 2 numbers it.
std::optional<MessageCheck> check_of(const SeenRule& rule) {
  constexpr int kLeastResult = 3;
  const decisions::Effect& effect = rule.effect();
  const bool passes = effect.outcome == Outcome::kGoesOn;
  const bool is_deed = rule.info->listing == step::RuleListing::kDeed;
  std::string text = values_of(rule.info->rule, rule.seen).sentence.text();
  if (passes && (rule.info->number.empty() || text.empty())) return std::nullopt;
  if (text.empty()) text = tr(rule.info->text);
  if (text == tr(rule.info->text) && !is_deed)
    text = tr("{1} ({2})", text, rule.answer ? tr("yes") : tr("no"));
  const bool passes_log_check = passes && rule.info->yes.reason != nullptr;
  MessageCheck check{std::move(text), MessageCheck::Sign::kPassed,
                     effect.precedence < kLeastResult && !passes_log_check};
  if (ends_handling(rule)) check.sign = MessageCheck::Sign::kFailed;
  // Under a mistake, the answer does not follow from the values.
  if (rule.mistake || effect.outcome == Outcome::kWaits) check.sign = MessageCheck::Sign::kRemark;
  return check;
}

// A check that says what an earlier one has said takes its place.
void add_check(MessageCheck check, picture::MessageCloseUp& out) {
  std::erase_if(out.checks, [&check](const MessageCheck& one) { return one.text == check.text; });
  out.checks.push_back(std::move(check));
}

// Returns the last reason that has made a difference, or else the last one.
std::optional<decisions::Reason> deciding_reason(const std::vector<SeenRule>& rules) {
  std::optional<decisions::Reason> found;
  bool has_decided = false;
  for (const SeenRule& rule : rules) {
    if (rule.effect().reason == nullptr) continue;
    decisions::Reason reason = rule.effect().reason(rule.seen, false);
    const auto& both = reason.comparison;
    const bool decides = ends_handling(rule) || (both && both->own.number != both->other.number);
    if ((!both && !decides) || (has_decided && !decides)) continue;
    found = std::move(reason);
    has_decided = decides;
  }
  return found;
}

void mark_what_decides(const decisions::Reason& reason, const VerdictSetting& setting, bool fails,
                       picture::MessageCloseUp& out) {
  const bool of_entries = reason.own_entry.index.value != 0;
  // A close-up that has been opened afterwards no longer shows a replaced entry.
  if (of_entries && !shows_entry(out.receiver.node, reason.own_entry)) return;
  const picture::Reason shown = shown_reason(reason, setting.names);
  out.comparison = shown.words;
  out.comparison_fails = fails;
  if (const auto& both = reason.comparison) {
    const char* pattern =
        both->of_terms ? words::tr_later("term {1}") : words::tr_later("entry {1}");
    out.comparison = tr(pattern, both->other.number) + " " +
                     sign_between(both->other.number, both->own.number, both->is_ordered) + " " +
                     tr(pattern, both->own.number);
    out.comparison_fails = fails || shown.sign == "≠";
  }
  if (reason.field.empty()) return;
  for (picture::MessageField& field : out.fields) field.decides = field.name == reason.field;
  out.receiver.pointed = reason.own_entry.index.value;
  out.sender.pointed =
      shows_entry(out.sender.node, reason.other_entry) ? reason.other_entry.index.value : 0;
  if (of_entries) out.sender.caption = out.receiver.caption = "";
}

// The last of the decisions with the highest precedence says what the receiver does.
std::string outcome_of(step::Delivery& delivery, raft::NodeId receiver, bool is_ignored) {
  const std::vector<decisions::Decision> all = delivery.take_decisions();
  const auto weight = [](const decisions::Decision& one) {
    return std::pair(one.rank() == decisions::Rank::kFault, one.effect().precedence);
  };
  const auto best = std::max_element(all.rbegin(), all.rend(), [&](const auto& a, const auto& b) {
    return weight(a) < weight(b);
  });
  if (best != all.rend()) return clause_of(*best).text();
  // An answer that changes no value is no decision.
  for (auto rule = delivery.rules().rbegin(); rule != delivery.rules().rend() && !is_ignored;
       ++rule) {
    if (rule->effect().reason == nullptr) continue;
    const words::Deed deed = rule->effect().reason(rule->seen, false).deed;
    if (!deed.one.empty()) return words::done_by(receiver, deed).text();
  }
  const std::string name = words::names({receiver});
  return is_ignored ? tr("{1} ignores it", name) : tr("{1} receives the message", name);
}

}  // namespace

std::string add_verdict(step::Delivery& delivery, const VerdictSetting& setting,
                        picture::MessageCloseUp& out) {
  const auto named = [&setting](const std::string& text) {
    return lesson::with_names(text, setting.names);
  };
  bool fails = false, has_taken_term = false;
  for (const SeenRule& rule : delivery.rules()) {
    // The receiver has the message's term by then, so this check would name a second term for it.
    if (rule.info->rule == AnyRule(raft::Rule::kOlderTerm) && has_taken_term) continue;
    if (rule.info->rule == AnyRule(raft::Rule::kHigherTerm)) has_taken_term = rule.answer;
    if (rule.mistake && setting.names_mistakes)
      add_check({step::mistake_words(*rule.mistake).text(), MessageCheck::Sign::kMistake}, out);
    if (rule.info->listing >= step::RuleListing::kIfYes && !rule.answer) continue;
    if (rule.answer && rule.info->differs != nullptr && !ends_handling(rule))
      add_check({tr(rule.info->differs), MessageCheck::Sign::kRemark, true}, out);
    if (std::optional<MessageCheck> check = check_of(rule)) {
      check->text = named(check->text);
      add_check(*std::move(check), out);
    }
    fails = ends_handling(rule);
    if (fails) break;
  }
  // A reason would say which rule a hidden mistake breaks.
  const bool is_secret = !setting.names_mistakes &&
                         std::any_of(delivery.rules().begin(), delivery.rules().end(),
                                     [](const SeenRule& rule) { return rule.mistake.has_value(); });
  if (const auto reason = deciding_reason(delivery.rules()); reason && !is_secret)
    mark_what_decides(*reason, setting, fails, out);
  const std::string outcome = named(outcome_of(delivery, out.receiver.node.id, fails));
  return setting.done ? outcome : tr("On arrival, {1}", outcome);
}

}  // namespace presenting
