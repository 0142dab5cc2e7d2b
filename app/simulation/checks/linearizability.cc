#include "app/simulation/checks/linearizability.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "app/simulation/checks/key_searches.h"
#include "app/simulation/checks/linearizability_check.h"
#include "app/simulation/checks/operations.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace check {

using words::phrase;
using words::Phrase;

namespace {

// The minimum budget of steps per operation, so that a history is never undecided just because it
// is long.
constexpr std::uint64_t kStepsAnOperation = 16;
// This many steps of AnswersInTurn count as one step of an OrderFinder.
constexpr std::uint64_t kShorter = 16;

std::uint64_t steps_of(std::uint64_t steps, std::size_t operations) {
  return std::max(steps, kStepsAnOperation * operations);
}

std::string shown(const std::string& text) {
  const std::string_view begin = characters::beginning(text, 40);
  std::string out = "\"";
  for (std::size_t at = 0; at < begin.size();) {
    const char32_t code = characters::character_at(begin, at).code;
    const std::string_view bytes = characters::bytes_at(begin, at);
    out += characters::shows_no_difference(code) ? characters::unicode_escape(code)
                                                 : std::string(bytes);
    at += bytes.size();
  }
  return out + (begin.size() < text.size() ? "…\"" : "\"");
}

using Keys = std::map<std::string, std::vector<std::uint64_t>>;

// Decides whether the operations on one key are linearizable. The result is Fit::kUndecided if the
// searches run out of steps.
class KeyDecision {
 public:
  // All steps are added to `steps`.
  KeyDecision(const History& history, KeyHistory key, std::uint64_t limit, std::uint64_t max_steps,
              std::uint64_t& steps)
      : history_(history),
        key_(std::move(key)),
        limit_(limit),
        max_steps_(max_steps),
        steps_(steps) {}

  const KeyHistory& key() const { return key_; }
  // Does a little work. Returns nullopt if more is needed.
  std::optional<Judgement> go_on() { return (this->*stage_)(); }

 private:
  std::optional<Judgement> try_register() {
    const std::optional<Judgement> judged = judge_register(key_);
    if (judged) steps_ += key_.moments.size();
    last_step_ = steps_ + limit_;
    stage_ = &KeyDecision::seek_order;
    return judged;
  }

  // If an order exists, this search usually finds it soon. The next stage is faster at showing that
  // none exists.
  std::optional<Judgement> seek_order() {
    if (!search(key_.moments.size())) return std::nullopt;
    if (found_ == true) return Judgement{};
    stage_ = &KeyDecision::judge_answers;
    return std::nullopt;
  }

  std::optional<Judgement> judge_answers() {
    const std::optional<Judgement> judged = answers_.next(history_, key_, kShorter * limit_);
    if (!judged) return std::nullopt;
    steps_ += answers_.steps() / kShorter;
    if (judged->fit != Fit::kUndecided || !found_) return judged;
    for (std::size_t i = judged->moment; i < key_.moments.size(); ++i) {
      if (key_.moments[i].is_return) returns_.push_back(i);
    }
    high_ = returns_.size() - 1;
    last_step_ = steps_ + max_steps_;
    answers_ = {};
    stage_ = &KeyDecision::find_first_unexplained;
    return std::nullopt;
  }

  // A binary search finds the first answer that no order explains, because a prefix that is not
  // linearizable stays so when it grows.
  std::optional<Judgement> find_first_unexplained() {
    if (low_ == high_) return Judgement{Fit::kUnexplained, returns_[high_]};
    const std::size_t middle = (low_ + high_) / 2;
    if (!search(returns_[middle] + 1)) return std::nullopt;
    if (!found_) {
      low_ = high_;  // out of steps: take the best bound so far
    } else if (*found_) {
      low_ = middle + 1;
    } else {
      high_ = middle;
    }
    return std::nullopt;
  }

  // Goes on searching for an order of so many moments. Returns true once `found_` has the result.
  bool search(std::size_t moments) {
    constexpr std::uint64_t kStepsAtOnce = 4096;
    if (!finder_) finder_ = order_finder(key_, moments);
    found_ = finder_(steps_, std::min(last_step_, steps_ + kStepsAtOnce));
    if (!found_ && steps_ < last_step_) return false;
    if (!found_) ++steps_;  // the step beyond the limit counts, too
    finder_ = nullptr;
    return true;
  }

  const History& history_;
  KeyHistory key_;
  std::uint64_t limit_, max_steps_;
  std::uint64_t& steps_;
  std::optional<Judgement> (KeyDecision::*stage_)() = &KeyDecision::try_register;
  OrderFinder finder_;
  std::uint64_t last_step_ = 0;
  std::optional<bool> found_;  // nullopt: the search ran out of steps
  AnswersInTurn answers_;
  std::vector<std::size_t> returns_;  // the answers that may be the first unexplained one
  std::size_t low_ = 0, high_ = 0;    // the part of `returns_` that is left
};

}  // namespace

Phrase unexplained_text(const Operation& op, bool of_process) {
  const Phrase who =
      of_process ? phrase("process {1}", op.client) : phrase("client {1}", op.client);
  const std::string what(history_op_name(op.op));
  if (!op.has_output) {
    return phrase(
        "{1} of {2} by {3} (called {4}, returned {5}); no order of the operations on this "
        "key up to then explains it",
        what, shown(op.key), who, op.call, op.returned);
  }
  const Phrase output = answers_with_bool(op.op) ? Phrase::as_is(op.truth ? "true" : "false")
                        : op.output              ? Phrase::as_is(shown(*op.output))
                                                 : phrase("nothing");
  return phrase(
      "{1} of {2} by {3} (called {4}, returned {5}) gave {6}; no order of the operations on "
      "this key up to then explains it",
      what, shown(op.key), who, op.call, op.returned, output);
}

// The first round gives each key only a few search steps, so that one hard key cannot use up the
// steps of the others.
struct LinearizabilityCheck::Rounds {
  const History& history;
  std::uint64_t max_steps = 0;
  LinearizabilityReport report{};
  Keys open{};
  Keys::iterator next{};
  std::uint64_t part = 100;  // in this round, each key gets max_steps / part
  std::uint64_t tried = 0;   // what each key got in the round before
  std::optional<KeyDecision> decision{};

  // Works on the next key. It stays in `open` if this round cannot decide it.
  void decide_key() {
    const auto& [name, places] = *next;
    if (!decision) {
      const std::uint64_t most = 10 * max_steps + 8 * kStepsAnOperation * history.operations.size();
      const std::uint64_t limit = steps_of(max_steps / part, places.size());
      if (report.steps >= most || (tried > 0 && limit == steps_of(tried, places.size()))) {
        ++next;
        return;
      }
      decision.emplace(history, key_history(history, places), limit, max_steps, report.steps);
    }
    const std::optional<Judgement> judged = decision->go_on();
    if (!judged) return;
    if (judged->fit == Fit::kUnexplained) {
      const KeyHistory& key = decision->key();
      note_unexplained(name, key.operations[key.moments[judged->moment].subject].place);
    }
    decision.reset();
    next = judged->fit == Fit::kUndecided ? std::next(next) : open.erase(next);
  }

  // If several keys fail, the report names the one that fails first.
  void note_unexplained(const std::string& key, std::uint64_t at) {
    if (report.verdict == Verdict::kNotLinearizable &&
        history.operations[at].returned >= history.operations[report.operation].returned)
      return;
    report.verdict = Verdict::kNotLinearizable;
    report.key = key;
    report.operation = at;
  }

  // Returns true if no further round is needed.
  bool end_round() {
    if (report.verdict == Verdict::kNotLinearizable) {
      report.text = unexplained_text(history.operations[report.operation]);
      return true;
    }
    if (open.empty()) return true;
    if (part > 1) {
      tried = max_steps / part;
      part /= 10;
      next = open.begin();
      return false;
    }
    report.steps = std::min(report.steps, max_steps);
    report.verdict = Verdict::kUnknown;
    report.key = open.begin()->first;
    report.text = phrase("undecided after {1} steps at the key {2}",
                         steps_of(max_steps, open.begin()->second.size()), shown(report.key));
    return true;
  }
};

LinearizabilityCheck::LinearizabilityCheck(const History& history, std::uint64_t max_steps)
    : rounds_(new Rounds{history, max_steps}) {
  for (std::uint64_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    if (op.effect == Effect::kNever) continue;
    if (op.effect == Effect::kUnknown && op.op == HistoryOp::kGet) continue;  // no answer to check
    rounds_->open[op.key].push_back(i);
  }
  rounds_->next = rounds_->open.begin();
}

LinearizabilityCheck::~LinearizabilityCheck() = default;

bool LinearizabilityCheck::go_on() {
  if (rounds_->next == rounds_->open.end()) return rounds_->end_round();
  rounds_->decide_key();
  return false;
}

const LinearizabilityReport& LinearizabilityCheck::report() const { return rounds_->report; }

LinearizabilityReport check_linearizability(const History& history, std::uint64_t max_steps) {
  LinearizabilityCheck check(history, max_steps);
  while (!check.go_on()) {
  }
  return check.report();
}

}  // namespace check
