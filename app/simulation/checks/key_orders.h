// Tracks the orders of one key's operations that explain all answers so far (Lowe 2017,
// just-in-time linearization). HistoryWatch keeps one KeyOrders per key. A KeyOrders can be copied.
//
// An order is stored as its result, called a configuration: the key's value, and which open writes
// have taken effect. A write is placed in the order only when an answer needs it. The cost of an
// answer therefore depends on the number of open operations, and not on the length of the history.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/checks/history.h"

namespace check {

enum class Fit : std::uint8_t {
  kExplained,
  kUnexplained,
  // The stored orders do not explain the answer, but some orders were dropped at kMost or
  // kMostSteps.
  kUndecided,
};

class KeyOrders {
 public:
  // The most configurations that are kept. A key needs a few dozen when many clients write at once.
  static constexpr std::size_t kMost = 256;
  // The most search steps that checking one answer may take, so that the window does not stall.
  static constexpr std::uint64_t kMostSteps = 60000;

  // REQUIRES: the following functions are called in the order of events. Within an event, calls
  // come before answers.

  // A client has asked for a write, which may take effect from now on. Returns the write's number.
  std::uint32_t called(const Operation& write);
  // The write was answered. If the answer is unexplained, the write's outcome counts as unknown.
  Fit returned(std::uint32_t write, const Operation& answer);
  // A read was answered. If the answer is unexplained, the read is forgotten.
  Fit read(const Operation& answer);
  // The write was refused and never takes effect. Returns kUnexplained if an earlier answer depends
  // on it.
  Fit refused(std::uint32_t write);
  // The outcome of the write will never be known.
  void lost(std::uint32_t write);

  std::uint64_t steps() const { return steps_; }

 private:
  using Value = std::shared_ptr<const std::string>;  // null: absent

  struct Op {
    HistoryOp op = HistoryOp::kGet;
    Value value, expect, output;
    bool has_output = false;
    bool truth = false;
    bool answered = false;
    bool lost = false;
    bool refused = false;
  };
  // A call or an answer.
  struct Moment {
    std::uint64_t time = 0;
    std::uint32_t op = 0;
    bool is_return = false;
  };
  struct Configuration {
    Value state;
    std::string marks;  // one mark (kWaits, kPlaced or kEither) per open operation
  };
  // The state of the search after some call or answer.
  struct Front {
    std::vector<std::uint32_t> open;  // positions in ops_ of the open operations
    std::vector<Configuration> configurations{{}};
    bool cut = false;  // some configurations were dropped at kMost or kMostSteps
  };
  // The search state as it was before moments_[at]. explain() starts again from such a copy.
  struct Base {
    std::size_t at = 0;
    Front front;
  };

  static bool same(const Value& a, const Value& b) { return a == b || (a && b && *a == *b); }
  static bool is_blind(const Op& op);
  static bool is_read(const Op& op);
  static bool is_required(const Op& op);
  std::optional<Value> effect(const Op& op, const Value& state);

  std::size_t place_of(std::uint64_t call) const;
  void append(Moment moment);
  void take(const Moment& moment);
  void settle(std::size_t slot);
  Configuration after(const Configuration& before, std::size_t slot, Value state);
  bool is_wanted(const Configuration& now, std::size_t not_by, const Value& state);
  void find_best_marks();
  bool covers(const Configuration& a, const Configuration& b);
  void add(std::vector<Configuration>& list, Configuration&& one, bool prune);
  Fit explain(std::size_t from);

  std::vector<Op> ops_;
  std::vector<Moment> moments_;  // sorted by time; at equal times, calls come first
  std::vector<Base> bases_;
  Front now_;
  std::string best_marks_;  // see find_best_marks()
  std::uint64_t steps_ = 0;
};

}  // namespace check
