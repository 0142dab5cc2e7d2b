// Holds back Ctrl+C and SIGTERM, so that long work can stop by itself and report its result so far.
#pragma once

#include <csignal>

namespace cli {

class Interrupt {
 public:
  Interrupt() {
    sigemptyset(&signals_);
    sigaddset(&signals_, SIGINT);
    sigaddset(&signals_, SIGTERM);
    sigprocmask(SIG_BLOCK, &signals_, &before_);
  }
  // A signal that was held back is delivered here, unless forget() has discarded it.
  ~Interrupt() { sigprocmask(SIG_SETMASK, &before_, nullptr); }
  Interrupt(const Interrupt&) = delete;
  Interrupt& operator=(const Interrupt&) = delete;

  bool came() const {
    sigset_t pending;
    sigpending(&pending);
    return sigismember(&pending, SIGINT) == 1 || sigismember(&pending, SIGTERM) == 1;
  }
  // Discards the pending signals, so that the program ends with its own exit code.
  void forget() {
    while (came()) {
      int which = 0;
      sigwait(&signals_, &which);
    }
  }

 private:
  sigset_t signals_;
  sigset_t before_;
};

}  // namespace cli
