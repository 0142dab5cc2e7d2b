// The orders that explain what clients heard of one key so far: what the history's running check
// keeps of it (Lowe 2017, just-in-time linearization). A plain value.
//
// An order is remembered by what it leads to: the key's value, and which open writes have taken
// effect on the way. A write gets its place only when an answer needs it. So a new answer costs
// what is open beside it, and not the length of the history.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/checking/checks/history.h"

namespace check {

enum class Fit : std::uint8_t {
  kExplained,
  kUnexplained,
  kUndecided,  // more orders were possible than are kept, and those that are kept do not explain it
};

class KeyOrders {
 public:
  // More configurations than that are not kept. A key needs some tens where many clients write at
  // once.
  static constexpr std::size_t kMost = 256;
  // Nor is there more work than that in what an answer leads to: it must not hold up a frame.
  static constexpr std::uint64_t kMostSteps = 60000;

  // REQUIRES of all: they come in the order of events, and the calls of an event before its
  // answers.

  // Somebody asked for a write: it may take effect from now on. Returns its number.
  std::uint32_t called(const Operation& write);
  // The write is answered. kUnexplained: then it goes on as one whose outcome nobody knows.
  Fit returned(std::uint32_t write, const Operation& answer);
  // A read is answered. kUnexplained: it is forgotten.
  Fit read(const Operation& answer);
  // The write was refused for good. kUnexplained: an answer from before rests on it.
  Fit refused(std::uint32_t write);
  // Nobody will ever know what became of the write.
  void lost(std::uint32_t write);

  // Work done so far.
  std::uint64_t steps() const { return steps_; }

 private:
  using Value = std::shared_ptr<const std::string>;  // null: absent

  struct Op {
    HistoryOp op = HistoryOp::kGet;
    Value value, expect, output;
    bool has_output = false;
    bool truth = false;
    bool known = false;  // its answer has come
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
    std::string marks;  // of each open operation
  };
  struct Front {
    std::vector<std::uint32_t> open;
    std::vector<Configuration> configurations{{}};
    bool cut = false;  // there were more
  };
  // The front before moments_[at], kept now and then: to begin again from there.
  struct Base {
    std::size_t at = 0;
    Front front;
  };

  static bool same(const Value& a, const Value& b) { return a == b || (a && b && *a == *b); }
  static bool is_blind(const Op& op);
  static bool is_read(const Op& op);
  static bool is_owed(const Op& op);
  std::optional<Value> effect(const Op& op, const Value& state);

  std::size_t place_of(std::uint64_t call) const;
  void append(Moment moment);
  void take(const Moment& moment);
  void settle(std::size_t slot);
  Configuration after(const Configuration& before, std::size_t slot, Value state);
  bool is_wanted(const Configuration& now, std::size_t not_by, const Value& state);
  void note_better();
  bool covers(const Configuration& a, const Configuration& b);
  void add(std::vector<Configuration>& list, Configuration&& one, bool tidy);
  Fit explain(std::size_t from);

  std::vector<Op> ops_;
  std::vector<Moment> moments_;  // by time; calls first
  std::vector<Base> bases_;
  Front now_;
  std::string
      better_;  // while an answer settles: of each open operation the mark that covers others
  std::uint64_t steps_ = 0;
};

}  // namespace check
