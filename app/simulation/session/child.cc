#include "app/simulation/session/child.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <utility>

#include "os/process.h"

namespace session {
namespace {

volatile std::sig_atomic_t asked_to_end = 0;

void say(int to, const std::string& line) {
  const std::string whole = line + "\n";
  std::string_view rest = whole;
  while (!rest.empty()) {
    const ssize_t count = ::write(to, rest.data(), rest.size());
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return;  // the parent has closed the pipe
    rest.remove_prefix(static_cast<std::size_t>(count));
  }
}

void work_as_child(const std::function<void(const Child::Parent&)>& work, int to) {
  struct sigaction end {};
  end.sa_handler = [](int) { asked_to_end = 1; };
  ::sigaction(SIGTERM, &end, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  work({[to](const std::string& line) { say(to, line); }, [] { return asked_to_end == 0; }});
}

}  // namespace

Child::Child(Child&& other) noexcept
    : process_(std::exchange(other.process_, -1)),
      told_(std::exchange(other.told_, -1)),
      heard_(std::move(other.heard_)) {}

Child& Child::operator=(Child&& other) noexcept {
  std::swap(process_, other.process_);
  std::swap(told_, other.told_);
  std::swap(heard_, other.heard_);
  return *this;
}

Child::~Child() {
  if (process_ > 0) ::kill(process_, SIGTERM);
  end();
}

void Child::end() {
  if (process_ > 0) os::wait_for(process_);
  process_ = -1;
  if (told_ >= 0) ::close(told_);
  told_ = -1;
}

Result<Child> Child::start(const std::function<void(const Parent&)>& work) {
  const auto in_child = [&work](int to) { work_as_child(work, to); };
  RAFT_TRY_ASSIGN(const os::Forked forked, os::fork_with_pipe(in_child));
  Child child;
  child.process_ = forked.child;
  child.told_ = forked.read;
  ::fcntl(child.told_, F_SETFL, O_NONBLOCK);
  return child;
}

std::vector<std::string> Child::poll(bool& runs) {
  runs = told_ >= 0;
  char buffer[4096];
  while (runs) {
    const ssize_t count = ::read(told_, buffer, sizeof buffer);
    if (count > 0) {
      heard_.append(buffer, static_cast<std::size_t>(count));
      continue;
    }
    if (count < 0 && errno == EINTR) continue;
    runs = count < 0 && errno == EAGAIN;
    break;
  }
  std::vector<std::string> lines;
  os::take_lines(heard_, lines);
  if (!runs) end();
  return lines;
}

}  // namespace session
