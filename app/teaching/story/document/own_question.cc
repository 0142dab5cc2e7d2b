#include "app/teaching/story/document/own_question.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <variant>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/predicate.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/outline/decision.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/document/step_form.h"

namespace story {
namespace {

using words::tr;

// Returns the predicate that holds if that of no other option does.
std::string none_but(const std::vector<Option>& options, std::size_t option) {
  std::string others;
  for (std::size_t i = 0; i < options.size(); ++i) {
    if (i != option) others += (others.empty() ? "" : " or ") + options[i].holds;
  }
  const Result<scenario::Predicate> none = scenario::parse_predicate("not (" + others + ")");
  return none ? scenario::print(*none) : "";
}

std::vector<std::string> holds_of(const Proposal& question) {
  std::vector<std::string> all;
  all.reserve(question.options.size());
  for (const Option& option : question.options) all.push_back(option.holds);
  return all;
}

Proposal as_edited(const Document& document, std::size_t step, std::size_t number) {
  Proposal question = document.question(step, number);
  for (std::size_t i = 0; i < question.options.size(); ++i) {
    std::string& holds = question.options[i].holds;
    if (holds.empty() || holds != none_but(question.options, i)) continue;
    holds = kNoneOfTheOthers;
    break;
  }
  return question;
}

std::vector<const lesson::Predict*> questions_in(const Document& document, std::size_t step) {
  return lesson::parts_of<lesson::Predict>(document.played()->lesson.steps[step]);
}

}  // namespace

OwnQuestion::OwnQuestion(const Document& document, std::size_t step, std::size_t question)
    : step_(step) {
  if (question < questions_in(document, step).size()) old_ = as_edited(document, step, question);
  words = old_.value_or(Proposal{.options = std::vector<Option>(kLeastOptions)});
  by_run = !old_ || std::any_of(words.options.begin(), words.options.end(),
                                [](const Option& one) { return !one.holds.empty(); });
}

std::optional<std::size_t> OwnQuestion::number_in(const Document& document) const {
  for (std::size_t i = 0; old_ && i < questions_in(document, step_).size(); ++i) {
    const Proposal one = as_edited(document, step_, i);
    if (one.question == old_->question && holds_of(one) == holds_of(*old_)) return i;
  }
  return std::nullopt;
}

Status OwnQuestion::follow(Document& document) {
  conditions_.clear();
  true_.clear();
  Played* played = document.played();
  if (played == nullptr || step_ >= document.steps())
    return Error{Code::kNotFound, tr("The step has no such question.")};
  const std::optional<std::size_t> number = number_in(document);
  if (!number) old_.reset();
  const std::vector<lesson::Part>& parts = played->lesson.steps[step_].parts;
  const auto asked = std::find_if(parts.begin(), parts.end(), [&](const lesson::Part& part) {
    return number && std::get_if<lesson::Predict>(&part) == questions_in(document, step_)[*number];
  });
  const Decision decision =
      decision_of(*played, step_, static_cast<std::size_t>(asked - parts.begin()));
  decided_at_ = decision.span.to.at;
  deciding_step_ = decision.step;
  RAFT_TRY_ASSIGN(conditions_, conditions_of(played->session, decision.span));
  for (const Condition& condition : conditions_) {
    if (condition.is_true) true_.insert(condition.holds);
  }
  for (const Option& option : words.options) {
    const Result<scenario::Predicate> holds = scenario::parse_predicate(option.holds);
    if (holds && played->session.holds(*holds)) true_.insert(option.holds);
  }
  return ok();
}

std::string OwnQuestion::moment_words() const {
  const std::string tick = sim::screen_text(decided_at_);
  return deciding_step_ ? tr("The run decides at tick {1}, in step {2}.", tick, *deciding_step_ + 1)
                        : tr("Nothing happens after the question, so tick {1} decides.", tick);
}

void OwnQuestion::choose(std::size_t option, std::string_view holds) {
  Option& chosen = words.options[option];
  const bool worded =
      !lesson::trimmed(chosen.text).empty() && chosen.text != condition_words(option);
  chosen.holds = holds;
  if (!worded) chosen.text = condition_words(option);
}

std::string OwnQuestion::condition_words(std::size_t option) const {
  const std::string& holds = words.options[option].holds;
  if (holds == kNoneOfTheOthers) return tr("None of the others");
  const auto listed = [this](const std::string& predicate) {
    const auto found = std::find_if(conditions_.begin(), conditions_.end(),
                                    [&](const Condition& one) { return one.holds == predicate; });
    return found == conditions_.end() ? std::string() : found->text.text();
  };
  if (std::string sentence = listed(holds); !sentence.empty()) return sentence;
  const Result<scenario::Predicate> predicate = scenario::parse_predicate(holds);
  const auto* all = predicate ? std::get_if<scenario::And>(&predicate->what) : nullptr;
  if (all == nullptr) return holds;
  std::string sentences;
  for (const scenario::PredicatePtr& operand : all->operands) {
    const std::string sentence = listed(scenario::print(*operand));
    if (sentence.empty()) return holds;
    sentences = sentences.empty() ? sentence : tr("{1}. {2}", sentences, sentence);
  }
  return sentences;
}

bool OwnQuestion::has_old_conditions() const {
  const std::vector<std::string> holds = holds_of(words);
  const auto has_one = [](const std::string& one) { return !one.empty(); };
  return old_ && holds == holds_of(*old_) && std::any_of(holds.begin(), holds.end(), has_one);
}

bool OwnQuestion::is_right(std::size_t option) const {
  const Option& one = words.options[option];
  if (!by_run) return one.right;
  // The author's mark counts for an option without a condition.
  if (one.holds.empty()) return one.right && has_old_conditions();
  if (one.holds != kNoneOfTheOthers) return true_.contains(one.holds);
  return std::none_of(words.options.begin(), words.options.end(), [&](const Option& other) {
    return other.holds.empty() || true_.contains(other.holds);
  });
}

std::string OwnQuestion::lack() const {
  const std::vector<Option>& options = words.options;
  const bool as_before = has_old_conditions() || !by_run;
  if (!as_before && (options.size() < kLeastOptions || options.size() > kMostOptions))
    return tr("A question has two to four options.");
  std::vector<std::size_t> right;
  const std::vector<std::string> holds = holds_of(words);
  for (std::size_t i = 0; i < options.size(); ++i) {
    if (is_right(i)) right.push_back(i + 1);
    if (as_before) continue;
    if (holds[i].empty()) return tr("Choose a condition for option {1}.", i + 1);
    if (std::count(holds.begin(), holds.end(), holds[i]) > 1)
      return tr("Two options have the same condition. Change one.");
  }
  if (right.empty())
    return by_run ? tr("The run makes no option right. Change a condition.")
                  : tr("Mark the right option.");
  if (right.size() > 1 && !as_before)
    return tr("The run makes options {1} and {2} right. Change a condition.", right[0], right[1]);
  const auto blank = [](const Option& one) { return lesson::trimmed(one.text).empty(); };
  if (lesson::trimmed(words.question).empty() || std::any_of(options.begin(), options.end(), blank))
    return tr("The question and each of its options need a text.");
  return "";
}

Status OwnQuestion::write(Document& document) const {
  OwnQuestion now = *this;
  RAFT_TRY(now.follow(document));
  if (std::string why = now.lack(); !why.empty())
    return Error{Code::kInvalidArgument, std::move(why)};
  Proposal question = words;
  for (std::size_t i = 0; i < question.options.size(); ++i) {
    Option& option = question.options[i];
    option.right = now.is_right(i);
    if (!by_run) option.holds.clear();
    if (option.holds == kNoneOfTheOthers) option.holds = none_but(words.options, i);
  }
  const bool needs_block = by_run && !now.deciding_step_ && !now.has_old_conditions();
  question.decided_by = needs_block ? kDecidedHere : "";
  const std::optional<std::size_t> number = now.number_in(document);
  return number ? document.reword(step_, *number, question) : document.ask(step_, question);
}

std::string with_question_in_notes(std::string text, std::size_t step, const Proposal& question) {
  std::string typed = tr("Unfinished question: {1}", question.question);
  for (const Option& option : question.options) {
    for (const std::string& words : {option.text, option.comment}) {
      if (!lesson::trimmed(words).empty()) typed += "\n" + words;
    }
  }
  Source source(std::move(text));
  const std::size_t last = std::max<std::size_t>(source.steps().size(), 1) - 1;
  StepForm form(std::move(source), std::min(step, last));
  for (TextField& field : form.fields) {
    if (field.kind != FieldKind::kNotes) continue;
    TextEditor& notes = field.editor;
    notes.move_to(notes.end());
    notes.type(notes.end() == TextPlace{} ? typed : "\n" + typed);
  }
  return form.text();
}

}  // namespace story
