#include "app/simulation/checks/history_watch.h"

#include <algorithm>
#include <string_view>

#include "app/simulation/checks/newer.h"
#include "app/simulation/checks/operations.h"

namespace check {

namespace {

constexpr std::uint64_t kStepsToLookBack = 2000;

}  // namespace

HistoryWatch::HistoryWatch(std::vector<Operation> held) : held_(std::move(held)) { begin(); }

void HistoryWatch::begin() {
  keys_.clear();
  next_ = 0;
  open_.clear();
  writes_.clear();
  ends_ = {};
  scanned_ = false;
  upto_ = 0;
  for (const Operation& write : held_) {
    Key& at = keys_[write.key];
    at.known = held_and_known_.count(write.key) > 0;
    const std::uint32_t number = at.orders.called(write);
    if (write.effect == Effect::kDone) {
      at.orders.returned(number, write);
    } else {
      at.orders.lost(number);
    }
  }
}

// Checks the history again from its start, because `event` changes the verdicts on earlier answers.
void HistoryWatch::begin_again(std::uint64_t event) {
  again_at_ = std::max(again_at_, event);
  before_.insert(before_.end(), unexplained_.begin(), unexplained_.end());
  unexplained_.clear();
  undecided_.clear();
  begin();
}

// After begin_again(), some answers that were unexplained may have an explanation. This keeps them
// in unexplained_, but only for the events before that call.
void HistoryWatch::keep_withdrawn() {
  for (Unexplained& one : before_) {
    one.until = std::min(one.until, again_at_);
    if (one.since < one.until) unexplained_.push_back(std::move(one));
  }
  before_.clear();
}

HistoryWatch::Key& HistoryWatch::key(const std::string& name) {
  Key& at = keys_[name];
  at.known = true;
  return at;
}

template <class Step>
Fit HistoryWatch::judge(Key& at, const Step& step) {
  if (!at.decided) return Fit::kExplained;
  const std::uint64_t before = at.orders.steps();
  const Fit fit = step(at.orders);
  steps_ += at.orders.steps() - before + 1;
  return fit;
}

void HistoryWatch::note(Fit fit, const sim::Requests& requests, const sim::RequestView& request,
                        const std::string& name, Key& at) {
  if (fit == Fit::kExplained) return;
  if (fit == Fit::kUndecided) {
    at.decided = false;
    undecided_.push_back({name, request.return_event});
    return;
  }
  const auto same = [&](const Unexplained& one) {
    return one.request == request.id && one.key == name;
  };
  const auto earlier = std::find_if(before_.begin(), before_.end(), same);
  if (earlier != before_.end()) {
    unexplained_.push_back(std::move(*earlier));
    before_.erase(earlier);
    return;
  }
  Unexplained& one = unexplained_.emplace_back();
  one.request = request.id;
  one.key = name;
  one.returned = request.return_event;
  one.since = std::max(request.return_event, again_at_);
  one.newer = newer_than(requests, request, name);
  steps_ += kStepsToLookBack;
}

void HistoryWatch::call(const sim::RequestView& request) {
  const sim::Operation operation = request.request.operation;
  const Effect effect = effect_of(request);
  if (operation == sim::Operation::kReadIndex) return;
  if (operation != sim::Operation::kScan) {
    // An earlier scan skipped this key because no request had named it, but the key had a value
    // from the start. Start over, so that the scan is checked against it.
    const auto held = keys_.find(request.request.key);
    if (held != keys_.end() && !held->second.known && scanned_) {
      held_and_known_.insert(request.request.key);
      return begin_again(request.call_event);
    }
    key(request.request.key);
  }
  // When the history is checked again, skip the writes that are already known to be refused.
  if (effect == Effect::kNever && request.return_event <= again_at_) return;
  const bool open = request.outcome == sim::Outcome::kPending;
  if (open) open_.push_back(request.id);
  if (effect != Effect::kUnknown) ends_.emplace(request.return_event, request.id);
  if (sim::is_read(operation)) return;
  const Operation write = operation_of(request);
  judge(key(write.key), [&](KeyOrders& orders) {
    const std::uint32_t number = orders.called(write);
    if (effect != Effect::kUnknown || open) {
      writes_[request.id] = number;
    } else {
      orders.lost(number);
    }
    return Fit::kExplained;
  });
}

// Finds the requests that have ended since the last call of follow().
void HistoryWatch::notice_ends(const sim::Requests& requests) {
  std::erase_if(open_, [&](std::uint64_t id) {
    const sim::RequestView& request = requests[id - 1];
    if (request.outcome == sim::Outcome::kPending) return false;
    if (effect_of(request) != Effect::kUnknown) {
      ends_.emplace(request.return_event, id);
    } else if (const auto write = writes_.find(id); write != writes_.end()) {
      keys_[request.request.key].orders.lost(write->second);
      writes_.erase(write);
    }
    return true;
  });
}

void HistoryWatch::read(const sim::Requests& requests, const sim::RequestView& request) {
  Operation operation = operation_of(request);
  if (request.request.operation == sim::Operation::kGet) {
    Key& at = key(operation.key);
    const Fit fit = judge(at, [&](KeyOrders& orders) { return orders.read(operation); });
    return note(fit, requests, request, operation.key, at);
  }
  // A scan reads every key in its range.
  scanned_ = true;
  std::map<std::string_view, std::string_view> rows;
  for (const auto& [found, value] : request.rows) {
    key(found);
    rows.emplace(found, value);
  }
  for (auto at = keys_.lower_bound(request.request.key);
       at != keys_.end() && at->first <= request.request.value; ++at) {
    if (!at->second.known) continue;
    const auto row = rows.find(at->first);
    operation.output.reset();
    if (row != rows.end()) operation.output = row->second;
    const Fit fit = judge(at->second, [&](KeyOrders& orders) { return orders.read(operation); });
    note(fit, requests, request, at->first, at->second);
  }
}

void HistoryWatch::end(const sim::Requests& requests, const sim::RequestView& request) {
  if (sim::is_read(request.request.operation)) {
    if (request.outcome == sim::Outcome::kOk) read(requests, request);
    return;
  }
  const auto write = writes_.find(request.id);
  if (write == writes_.end()) return;  // writes to an undecided key are not tracked
  const std::uint32_t number = write->second;
  writes_.erase(write);
  const Operation operation = operation_of(request);
  Key& at = keys_[operation.key];
  if (operation.effect == Effect::kNever) {
    const Fit fit = judge(at, [&](KeyOrders& orders) { return orders.refused(number); });
    if (fit == Fit::kUnexplained) return begin_again(request.return_event);
    return note(fit, requests, request, operation.key, at);
  }
  const Fit fit = judge(at, [&](KeyOrders& orders) { return orders.returned(number, operation); });
  note(fit, requests, request, operation.key, at);
}

bool HistoryWatch::follow(const sim::Requests& requests, std::uint64_t event, std::uint64_t steps) {
  constexpr std::uint64_t kNever = std::numeric_limits<std::uint64_t>::max();
  const std::uint64_t begun = steps_;
  notice_ends(requests);
  while (true) {
    const std::uint64_t call_at = next_ < requests.size() ? requests[next_].call_event : kNever;
    const std::uint64_t end_at = ends_.empty() ? kNever : ends_.top().first;
    const std::uint64_t at = std::min(call_at, end_at);
    if (at == kNever || at > event) break;
    if (at > 0) upto_ = std::max(upto_, at - 1);
    if (steps_ - begun >= steps) return false;
    ++steps_;
    if (call_at <= end_at) {
      const sim::RequestView& request = requests[next_++];
      call(request);
    } else {
      const std::uint64_t id = ends_.top().second;
      ends_.pop();
      end(requests, requests[id - 1]);
    }
  }
  upto_ = event;
  if (!before_.empty()) keep_withdrawn();
  return true;
}

}  // namespace check
