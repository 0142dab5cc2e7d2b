#include "app/front_ends/cli/system.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>

namespace cli {

Interrupt::Interrupt(bool hang_up) {
  sigemptyset(&signals_);
  sigaddset(&signals_, SIGINT);
  sigaddset(&signals_, SIGTERM);
  if (hang_up) sigaddset(&signals_, SIGHUP);
  sigprocmask(SIG_BLOCK, &signals_, &before_);
}

Interrupt::~Interrupt() { sigprocmask(SIG_SETMASK, &before_, nullptr); }

bool Interrupt::came() const {
  sigset_t pending;
  sigpending(&pending);
  constexpr std::array kKnown = {SIGINT, SIGTERM, SIGHUP};
  return std::any_of(kKnown.begin(), kKnown.end(), [&](int signal) {
    return sigismember(&signals_, signal) == 1 && sigismember(&pending, signal) == 1;
  });
}

void Interrupt::forget() {
  while (came()) {
    int which = 0;
    sigwait(&signals_, &which);
  }
}

std::uint64_t core_count() {
  return static_cast<std::uint64_t>(std::max(::sysconf(_SC_NPROCESSORS_ONLN), 1L));
}

std::uint64_t most_threads() { return UINT64_MAX; }

std::string own_command() { return "raftarium"; }

Error become(const std::vector<std::string>& words, const std::string& name,
             const std::string& value) {
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (const std::string& word : words) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  ::setenv(name.c_str(), value.c_str(), 1);
  ::execvp(arguments[0], arguments.data());
  return {errno == ENOENT ? Code::kNotFound : Code::kIo, std::strerror(errno)};
}

}  // namespace cli
