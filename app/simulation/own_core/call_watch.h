// Shows which calls the nodes make to the user's program, also those that a recording answers.
#pragma once

#include <utility>
#include <vector>

namespace own {

struct Step;

// While it exists, it collects the calls that this thread makes through any Program.
class CallWatch {
 public:
  CallWatch() : outer_(std::exchange(innermost(), this)) {}
  ~CallWatch() { innermost() = outer_; }
  CallWatch(const CallWatch&) = delete;
  CallWatch& operator=(const CallWatch&) = delete;

  // Returns the calls since the last take(), oldest first.
  std::vector<const Step*> take() { return std::exchange(calls_, {}); }

  // Program calls this. It returns its argument.
  static const Step* note(const Step* step) {
    if (CallWatch* const watch = innermost()) watch->calls_.push_back(step);
    return step;
  }

 private:
  static CallWatch*& innermost() {
    thread_local CallWatch* watch = nullptr;
    return watch;
  }

  CallWatch* outer_;
  std::vector<const Step*> calls_;
};

}  // namespace own
