#include <string>
#include <vector>

#include "app/simulation/checks/key_searches.h"

namespace check {
namespace {

// Some histories use a special text, given here as `nothing`, for an absent value. KeyOrders does
// not support that, so this rewrites `op` without the text. Returns false if that is impossible.
bool without_text_for_nothing(const std::string& nothing, Operation& op) {
  if (op.output == nothing) op.output.reset();
  if (op.expect == nothing) op.expect.reset();
  if (op.op == HistoryOp::kAppend) return false;
  if (op.value != nothing || op.op == HistoryOp::kGet) return true;
  if (op.op == HistoryOp::kPut) op.op = HistoryOp::kDelete;
  return op.op == HistoryOp::kDelete;
}

}  // namespace

Judgement judge_answers(const History& history, const KeyHistory& key, std::uint64_t& steps,
                        std::uint64_t max_steps) {
  KeyOrders orders;
  std::vector<std::uint32_t> numbers(key.operations.size());
  const std::uint64_t begun = steps;
  Operation changed;
  for (std::size_t i = 0; i < key.moments.size(); ++i) {
    const KeyMoment& moment = key.moments[i];
    const KeyOperation& small = key.operations[moment.subject];
    const bool is_read = small.op == HistoryOp::kGet;
    if (is_read && !moment.is_return) continue;
    const Operation* op = &history.operations[small.place];
    if (history.absent) {
      changed = *op;
      op = &changed;
      if (!without_text_for_nothing(*history.absent, changed)) return {Fit::kUndecided, i};
    }
    Fit fit = Fit::kExplained;
    std::uint32_t& number = numbers[moment.subject];
    if (is_read) {
      fit = orders.read(*op);
    } else if (moment.is_return) {
      fit = orders.returned(number, *op);
    } else {
      number = orders.called(*op);
      if (!small.done) orders.lost(number);
    }
    steps = begun + orders.steps() + i;
    if (fit != Fit::kExplained) return {fit, i};
    if (steps > max_steps) return {Fit::kUndecided, i};
  }
  return {};
}

}  // namespace check
