#include "app/simulation/checks/linearizability.h"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "app/simulation/checks/key_searches.h"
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
// This many steps of judge_answers() count as one step of has_order().
constexpr std::uint64_t kShorter = 16;

std::uint64_t steps_of(std::uint64_t steps, std::size_t operations) {
  return std::max(steps, kStepsAnOperation * operations);
}

// Returns the position in key.moments of the first answer that no order explains. A binary search
// finds it, because a prefix that is not linearizable stays so when it grows. REQUIRES: the whole
// history is not linearizable, but the prefix up to the position `explained` is.
std::size_t first_unexplained(const KeyHistory& key, std::size_t explained, std::uint64_t& steps,
                              std::uint64_t max_steps) {
  std::vector<std::size_t> returns;
  for (std::size_t i = explained; i < key.moments.size(); ++i) {
    if (key.moments[i].is_return) returns.push_back(i);
  }
  std::size_t low = 0;
  std::size_t high = returns.size() - 1;
  while (low < high) {
    const std::size_t middle = (low + high) / 2;
    const std::optional<bool> found = has_order(key, returns[middle] + 1, steps, max_steps);
    if (!found) break;  // out of steps: return the best bound so far
    if (*found) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return returns[high];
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
Judgement decide(const History& history, const KeyHistory& key, std::uint64_t limit,
                 std::uint64_t max_steps, std::uint64_t& steps) {
  if (const auto judged = judge_register(key)) {
    steps += key.moments.size();
    return *judged;
  }
  // If an order exists, has_order() usually finds it soon. judge_answers() is faster at showing
  // that none exists.
  const std::optional<bool> found = has_order(key, key.moments.size(), steps, steps + limit);
  if (found == true) return {};
  std::uint64_t short_steps = 0;
  const Judgement judged = judge_answers(history, key, short_steps, kShorter * limit);
  steps += short_steps / kShorter;
  if (judged.fit != Fit::kUndecided || !found) return judged;
  return {Fit::kUnexplained, first_unexplained(key, judged.moment, steps, steps + max_steps)};
}

// Decides the keys that need at most `share` steps each, and leaves the others in `open`. `tried`
// is the value of `share` in the previous call.
void decide_keys(const History& history, std::uint64_t tried, std::uint64_t share,
                 std::uint64_t max_steps, Keys& open, LinearizabilityReport& report) {
  const std::uint64_t most = 10 * max_steps + 8 * kStepsAnOperation * history.operations.size();
  std::erase_if(open, [&](const auto& named) {
    const auto& [name, places] = named;
    const std::uint64_t limit = steps_of(share, places.size());
    if (report.steps >= most || (tried > 0 && limit == steps_of(tried, places.size())))
      return false;
    const KeyHistory key = key_history(history, places);
    const Judgement judged = decide(history, key, limit, max_steps, report.steps);
    if (judged.fit != Fit::kUnexplained) return judged.fit == Fit::kExplained;
    // If several keys fail, report the one that fails first.
    const std::uint64_t at = key.operations[key.moments[judged.moment].subject].place;
    if (report.verdict != Verdict::kNotLinearizable ||
        history.operations[at].returned < history.operations[report.operation].returned) {
      report.verdict = Verdict::kNotLinearizable;
      report.key = name;
      report.operation = at;
    }
    return true;
  });
}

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
LinearizabilityReport check_linearizability(const History& history, std::uint64_t max_steps) {
  LinearizabilityReport report;
  Keys open;
  for (std::uint64_t i = 0; i < history.operations.size(); ++i) {
    const Operation& op = history.operations[i];
    if (op.effect == Effect::kNever) continue;
    if (op.effect == Effect::kUnknown && op.op == HistoryOp::kGet) continue;  // no answer to check
    open[op.key].push_back(i);
  }
  std::uint64_t tried = 0;
  for (const std::uint64_t part : {100u, 10u, 1u}) {
    decide_keys(history, tried, max_steps / part, max_steps, open, report);
    if (open.empty() || report.verdict == Verdict::kNotLinearizable) break;
    tried = max_steps / part;
  }
  if (report.verdict == Verdict::kNotLinearizable) {
    report.text = unexplained_text(history.operations[report.operation]);
  } else if (!open.empty()) {
    report.steps = std::min(report.steps, max_steps);
    report.verdict = Verdict::kUnknown;
    report.key = open.begin()->first;
    report.text = phrase("undecided after {1} steps at the key {2}",
                         steps_of(max_steps, open.begin()->second.size()), shown(report.key));
  }
  return report;
}

}  // namespace check
