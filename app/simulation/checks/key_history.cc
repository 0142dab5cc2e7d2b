#include "app/simulation/checks/key_history.h"

#include <algorithm>
#include <optional>
#include <string>
#include <tuple>

#include "app/simulation/checks/operations.h"

namespace check {
namespace {

KeyOperation key_operation(const History& history, std::uint64_t place) {
  // Returns the empty Fingerprint for null and for the history's `absent` text.
  const auto state = [&](const std::optional<std::string>& text) {
    return !text || text == history.absent ? Fingerprint{} : fingerprint_of(*text);
  };
  const Operation& op = history.operations[place];
  KeyOperation out;
  out.place = place;
  out.op = op.op;
  out.done = op.effect == Effect::kDone;
  out.has_output = op.has_output;
  out.truth = op.truth;
  if (has_value(op.op)) {
    out.value_bytes = static_cast<std::uint32_t>(op.value.size());
    out.value = op.op == HistoryOp::kAppend ? fingerprint_of(op.value) : state(op.value);
  }
  out.seen = state(op.op == HistoryOp::kCas ? op.expect : op.output);
  return out;
}

// If a key has only puts and gets, an unanswered put that nobody read cannot change the verdict. A
// broken cluster leaves many such puts, and each would stay open until the end of the search.
void leave_out_unread(std::vector<KeyOperation>& operations) {
  std::vector<Fingerprint> read;
  bool open = false;
  for (const KeyOperation& one : operations) {
    if (one.op != HistoryOp::kGet && one.op != HistoryOp::kPut) return;
    if (one.op == HistoryOp::kGet) read.push_back(one.seen);
    open = open || !one.done;
  }
  if (!open) return;
  std::sort(read.begin(), read.end());
  std::erase_if(operations, [&](const KeyOperation& one) {
    return !one.done && !std::binary_search(read.begin(), read.end(), one.value);
  });
}

}  // namespace

KeyHistory key_history(const History& history, const std::vector<std::uint64_t>& places) {
  KeyHistory key;
  if (history.absent) key.nothing = fingerprint_of(*history.absent);
  key.operations.reserve(places.size());
  for (const std::uint64_t place : places) {
    const KeyOperation one = key_operation(history, place);
    if (one.done || one.op != HistoryOp::kGet) key.operations.push_back(one);
  }
  leave_out_unread(key.operations);
  std::vector<std::tuple<std::uint64_t, bool, std::uint32_t>> timed;  // time, is_return, subject
  timed.reserve(2 * key.operations.size());
  for (std::uint32_t i = 0; i < key.operations.size(); ++i) {
    const Operation& op = history.operations[key.operations[i].place];
    timed.emplace_back(op.call, false, i);
    if (key.operations[i].done) timed.emplace_back(op.returned, true, i);
  }
  std::sort(timed.begin(), timed.end());
  key.moments.reserve(timed.size());
  for (const auto& [time, is_return, subject] : timed) key.moments.push_back({subject, is_return});
  return key;
}

}  // namespace check
