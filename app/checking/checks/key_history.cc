#include "app/checking/checks/key_history.h"

#include <algorithm>
#include <optional>
#include <string>
#include <tuple>

#include "app/checking/checks/operations.h"

namespace check {
namespace {

class Reader {
 public:
  explicit Reader(const History& history) : history_(history) {}

  KeyOperation operator()(std::uint64_t place) const {
    const Operation& op = history_.operations[place];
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
    out.told = state(op.op == HistoryOp::kCas ? op.expect : op.output);
    return out;
  }

 private:
  // Returns the empty Fingerprint for null and for the history's `absent` text.
  Fingerprint state(const std::optional<std::string>& text) const {
    return !text || text == history_.absent ? Fingerprint{} : fingerprint_of(*text);
  }

  const History& history_;
};

}  // namespace

KeyHistory::KeyHistory(const History& history, const std::vector<std::uint64_t>& places) {
  if (history.absent) nothing_ = fingerprint_of(*history.absent);
  const Reader read(history);
  operations_.reserve(places.size());
  for (const std::uint64_t place : places) {
    KeyOperation one = read(place);
    if (one.done || one.op != HistoryOp::kGet) operations_.push_back(one);
  }
  leave_out_unread();
  struct Timed {
    std::uint64_t time;
    KeyMoment moment;
    bool operator<(const Timed& other) const {
      return std::tie(time, moment.is_return, moment.subject) <
             std::tie(other.time, other.moment.is_return, other.moment.subject);
    }
  };
  std::vector<Timed> timed;
  timed.reserve(2 * operations_.size());
  for (std::uint32_t i = 0; i < operations_.size(); ++i) {
    const Operation& op = history.operations[operations_[i].place];
    timed.push_back({op.call, {i, false}});
    if (operations_[i].done) timed.push_back({op.returned, {i, true}});
  }
  std::sort(timed.begin(), timed.end());
  moments_.reserve(timed.size());
  for (const Timed& one : timed) moments_.push_back(one.moment);
}

// If a key has only puts and gets, an unanswered put that nobody read cannot change the verdict. A
// broken cluster leaves many such puts, and each would stay open until the end of the search.
void KeyHistory::leave_out_unread() {
  std::vector<Fingerprint> read;
  bool open = false;
  for (const KeyOperation& one : operations_) {
    if (one.op != HistoryOp::kGet && one.op != HistoryOp::kPut) return;
    if (one.op == HistoryOp::kGet) read.push_back(one.told);
    open = open || !one.done;
  }
  if (!open) return;
  std::sort(read.begin(), read.end());
  std::erase_if(operations_, [&](const KeyOperation& one) {
    return !one.done && !std::binary_search(read.begin(), read.end(), one.value);
  });
}

}  // namespace check
