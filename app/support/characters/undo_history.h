// The earlier and the undone states of a text, for Ctrl+Z and Ctrl+Y.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

namespace characters {

// `State` is all that an undo restores, such as the text and the caret.
template <class State>
class UndoHistory {
 public:
  // Call it for each change. A change that `joins` is undone together with the one before it; the
  // text field says so for the letters of one word. `bytes` is about the size of the state.
  void add(State before, bool joins, std::size_t bytes) {
    undone_.clear();
    if (std::exchange(open_, true) && joins) return;
    done_.push_back({std::move(before), bytes});
    forget_oldest();
  }

  bool can_undo() const { return !done_.empty(); }
  bool can_redo() const { return !undone_.empty(); }
  // Both replace `now`. They return false, and leave it alone, if there is no such state.
  bool undo(State& now) { return restore(done_, undone_, now); }
  bool redo(State& now) { return restore(undone_, done_, now); }

 private:
  struct Kept {
    State state;
    std::size_t bytes = 0;
  };

  bool restore(std::vector<Kept>& from, std::vector<Kept>& to, State& now) {
    if (from.empty()) return false;
    to.push_back({std::exchange(now, std::move(from.back().state)), from.back().bytes});
    from.pop_back();
    open_ = false;
    return true;
  }

  void forget_oldest() {
    constexpr std::size_t kLeastSteps = 10, kMostSteps = 1000, kMostBytes = 64U << 20U;
    std::size_t bytes = 0;
    for (const Kept& kept : done_) bytes += kept.bytes;
    while (done_.size() > kMostSteps || (done_.size() > kLeastSteps && bytes > kMostBytes)) {
      bytes -= done_.front().bytes;
      done_.erase(done_.begin());
    }
  }

  std::vector<Kept> done_, undone_;
  bool open_ = false;  // the next change may join the last one
};

}  // namespace characters
