#include <utility>
#include <vector>

#include "app/simulation/checks/key_searches.h"

namespace check {
namespace {

constexpr std::uint64_t mixed(std::uint64_t value) {  // SplitMix64
  value *= 0x9E3779B97F4A7C15u;
  value = (value ^ value >> 30) * 0xBF58476D1CE4E5B9u;
  value = (value ^ value >> 27) * 0x94D049BB133111EBu;
  return value ^ value >> 31;
}

constexpr Fingerprint kAbsent{};

// Returns true if the operation never changes the state. If its answer fits the current state, it
// is always safe to place it next in the order.
bool changes_nothing(const KeyOperation& answered) {
  const bool changes_if_true = answered.op == HistoryOp::kCas || answered.op == HistoryOp::kDelete;
  return answered.op == HistoryOp::kGet ||
         (changes_if_true && answered.has_output && !answered.truth);
}

// A 128-bit hash of the placed operations and the resulting state. Each operation and each state
// has pseudo-random bits, and these are combined with XOR. Collisions are very unlikely.
using OrderHash = Fingerprint;

// A hash set with open addressing. std::unordered_set would take most of the search's time and
// memory.
class TriedOrders {
 public:
  // Returns false if `one` was already there.
  bool add(const OrderHash& one) {
    if (3 * (size_ + 1) > 2 * places_.size()) {
      const std::vector<OrderHash> before =
          std::exchange(places_, std::vector<OrderHash>(places_.empty() ? 64 : 2 * places_.size()));
      for (const OrderHash& old : before) {
        if (old != OrderHash{}) places_[free_place(old)] = old;
      }
    }
    OrderHash& place = places_[free_place(one)];
    if (place == one) return false;
    place = one;
    ++size_;
    return true;
  }

 private:
  // Returns the slot that holds `one`, or the free slot for it.
  std::size_t free_place(const OrderHash& one) const {
    const std::size_t mask = places_.size() - 1;
    std::size_t at = static_cast<std::size_t>(one.first) & mask;
    while (places_[at] != OrderHash{} && places_[at] != one) at = (at + 1) & mask;
    return at;
  }

  std::vector<OrderHash> places_;  // an all-zero hash marks a free slot
  std::size_t size_ = 0;
};

class OrderSearch {
 public:
  OrderSearch(const KeyHistory& history, std::size_t moments) : history_(history) {
    list_.reserve(moments + 1);
    list_.emplace_back();
    std::vector<std::uint32_t> calls(history.operations.size());
    for (std::size_t i = 0; i < moments; ++i) {
      const KeyMoment& moment = history.moments[i];
      const auto at = static_cast<std::uint32_t>(list_.size());
      list_.back().next = at;
      list_.push_back({kEnd, at - 1, kEnd, moment.subject, moment.is_return});
      if (moment.is_return) {
        list_[calls[moment.subject]].partner = at;
        ++open_returns_;
      } else {
        calls[moment.subject] = at;
      }
    }
    // An open read has no answer to check.
    for (std::uint32_t at = 1; at < list_.size(); ++at) {
      const Item& item = list_[at];
      const bool open = !item.is_return && item.partner == kEnd;
      if (open && history.operations[item.subject].op == HistoryOp::kGet) unlink(at);
    }
  }

  std::optional<bool> operator()(std::uint64_t& steps, std::uint64_t max_steps) {
    bool dead = paused_ ? paused_->dead : !place_reads(steps);
    std::uint32_t at = paused_ ? paused_->at : list_[kHead].next;
    while (open_returns_ > 0) {
      if (steps >= max_steps) {
        paused_ = Pause{dead, at};
        return std::nullopt;
      }
      ++steps;
      // Backtrack: an operation has reached its return without being placed.
      if (dead || list_[at].is_return) {
        while (!stack_.empty() && stack_.back().only_way) take_back();
        if (stack_.empty()) return false;
        at = list_[take_back()].next;
        dead = false;
        continue;
      }
      const Item& item = list_[at];
      const auto next = step(history_.operations[item.subject], item.partner != kEnd, state_);
      if (next && place(at, *next, false)) {
        dead = !place_reads(steps);
        at = list_[kHead].next;
      } else {
        at = item.next;  // never kEnd, because the list still holds a return
      }
    }
    return true;
  }

 private:
  static constexpr std::uint32_t kHead = 0;
  static constexpr std::uint32_t kEnd = UINT32_MAX;

  // Calls and returns form a linked list, sorted by time. An operation leaves the list when it is
  // placed in the order. It must be placed before any operation that is called after its return.
  struct Item {
    std::uint32_t next = kEnd;
    std::uint32_t previous = kEnd;
    std::uint32_t partner = kEnd;  // the return of this call; kEnd: the operation has no answer
    std::uint32_t subject = 0;     // position in KeyHistory::operations
    bool is_return = false;
  };
  struct Pause {
    bool dead = false;
    std::uint32_t at = 0;
  };
  struct Placed {
    std::uint32_t call = 0;
    bool only_way = false;  // this placement is always safe, so no alternative is tried
    Fingerprint state_before;
  };

  // Places every read-only operation whose answer fits the state. Returns false if the search has
  // already tried the result.
  bool place_reads(std::uint64_t& steps) {
    std::uint32_t before = kHead;
    while (list_[before].next != kEnd && !list_[list_[before].next].is_return) {
      ++steps;
      const std::uint32_t at = list_[before].next;
      const KeyOperation& op = history_.operations[list_[at].subject];
      const bool fits = list_[at].partner != kEnd && changes_nothing(op) && step(op, true, state_);
      if (!fits) {
        before = at;
      } else if (!place(at, state_, true)) {
        return false;
      }
    }
    return true;
  }

  // Returns the state after the operation, or nullopt if its answer contradicts `state`.
  std::optional<Fingerprint> step(const KeyOperation& op, bool answered,
                                  const Fingerprint& state) const {
    const bool absent = state == kAbsent;
    const bool has_output = answered && op.has_output;
    switch (op.op) {
      case HistoryOp::kGet:
        return state == op.seen ? std::optional(state) : std::nullopt;
      case HistoryOp::kPut:
        return op.value;
      case HistoryOp::kDelete:
        if (has_output && op.truth == absent) return std::nullopt;
        return kAbsent;
      case HistoryOp::kCas: {
        const bool matches = state == op.seen;
        if (has_output && op.truth != matches) return std::nullopt;
        return matches ? op.value : state;
      }
      case HistoryOp::kAppend: {
        Fingerprint value = absent ? op.value : joined(state, op.value, op.value_bytes);
        if (value == history_.nothing) value = kAbsent;
        if (has_output && op.seen != value) return std::nullopt;
        return value;
      }
    }
    return std::nullopt;
  }

  void toggle(std::uint32_t subject) {
    placed_.first ^= mixed(2 * std::uint64_t{subject} + 1);
    placed_.second ^= mixed(2 * std::uint64_t{subject} + 2);
  }

  // Appends the operation whose call is list_[at] to the order. Returns false if the search has
  // already tried the result.
  bool place(std::uint32_t at, const Fingerprint& state, bool only_way) {
    const std::uint32_t subject = list_[at].subject;
    toggle(subject);
    if (!tried_.add({placed_.first ^ mixed(state.first), placed_.second ^ mixed(state.second)})) {
      toggle(subject);
      return false;
    }
    stack_.push_back({at, only_way, std::exchange(state_, state)});
    unlink(at);
    if (list_[at].partner != kEnd) {
      unlink(list_[at].partner);
      --open_returns_;
    }
    return true;
  }

  // Undoes the last place() and returns the position of its call.
  std::uint32_t take_back() {
    const Placed last = stack_.back();
    stack_.pop_back();
    toggle(list_[last.call].subject);
    state_ = last.state_before;
    if (list_[last.call].partner != kEnd) {
      relink(list_[last.call].partner);
      ++open_returns_;
    }
    relink(last.call);
    return last.call;
  }

  void unlink(std::uint32_t at) {
    const Item& item = list_[at];
    list_[item.previous].next = item.next;
    if (item.next != kEnd) list_[item.next].previous = item.previous;
  }

  void relink(std::uint32_t at) {
    const Item& item = list_[at];
    list_[item.previous].next = at;
    if (item.next != kEnd) list_[item.next].previous = at;
  }

  const KeyHistory& history_;
  std::vector<Item> list_;  // [kHead] is a dummy before the first item
  std::uint64_t open_returns_ = 0;
  OrderHash placed_;
  Fingerprint state_;
  std::vector<Placed> stack_;
  TriedOrders tried_;
  std::optional<Pause> paused_;
};

}  // namespace

OrderFinder order_finder(const KeyHistory& key, std::size_t moments) {
  return OrderSearch(key, moments);
}

}  // namespace check
