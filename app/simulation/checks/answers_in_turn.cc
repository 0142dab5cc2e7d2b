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

std::optional<Judgement> AnswersInTurn::next(const History& history, const KeyHistory& key,
                                             std::uint64_t max_steps) {
  if (moment_ == key.moments.size()) return Judgement{};
  numbers_.resize(key.operations.size());
  const std::size_t i = moment_++;
  const KeyMoment& moment = key.moments[i];
  const KeyOperation& small = key.operations[moment.subject];
  const bool is_read = small.op == HistoryOp::kGet;
  if (is_read && !moment.is_return) return std::nullopt;
  const Operation* op = &history.operations[small.place];
  std::optional<Operation> changed;
  if (history.absent) {
    op = &changed.emplace(*op);
    if (!without_text_for_nothing(*history.absent, *changed)) return Judgement{Fit::kUndecided, i};
  }
  Fit fit = Fit::kExplained;
  std::uint32_t& number = numbers_[moment.subject];
  if (is_read) {
    fit = orders_.read(*op);
  } else if (moment.is_return) {
    fit = orders_.returned(number, *op);
  } else {
    number = orders_.called(*op);
    if (!small.done) orders_.lost(number);
  }
  steps_ = orders_.steps() + i;
  if (fit != Fit::kExplained) return Judgement{fit, i};
  if (steps_ > max_steps) return Judgement{Fit::kUndecided, i};
  return std::nullopt;
}

}  // namespace check
