#include "app/simulation/session/child.h"

#include <fcntl.h>

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <utility>

#include "app/support/files/descriptor.h"
#include "os/process.h"

namespace session {
namespace {

volatile std::sig_atomic_t asked_to_end = 0;

void work_as_child(const std::function<void(const Child::Parent&)>& work, int to) {
  struct sigaction end {};
  end.sa_handler = [](int) { asked_to_end = 1; };
  ::sigaction(SIGTERM, &end, nullptr);
  ::signal(SIGPIPE, SIG_IGN);
  // A write fails only if the parent has closed the pipe and wants no more lines.
  const auto tell = [to](const std::string& line) { (void)files::write_all(to, line + "\n"); };
  work({tell, [] { return asked_to_end == 0; }});
}

}  // namespace

Child::Child(Child&& other) noexcept
    : process_(std::exchange(other.process_, -1)),
      pipe_(std::move(other.pipe_)),
      received_(std::move(other.received_)) {}

Child& Child::operator=(Child&& other) noexcept {
  std::swap(process_, other.process_);
  std::swap(pipe_, other.pipe_);
  std::swap(received_, other.received_);
  return *this;
}

Child::~Child() {
  if (process_ <= 0) return;
  ::kill(process_, SIGTERM);
  os::wait_for(process_);
}

Result<Child> Child::start(const std::function<void(const Parent&)>& work) {
  const auto in_child = [&work](int to) { work_as_child(work, to); };
  RAFT_TRY_ASSIGN(const os::Forked forked, os::fork_with_pipe(in_child));
  Child child;
  child.process_ = forked.child;
  child.pipe_ = files::Descriptor(forked.read);
  ::fcntl(forked.read, F_SETFL, O_NONBLOCK);
  return child;
}

std::vector<std::string> Child::poll(bool& runs) {
  // The pipe does not block: EAGAIN means that the child still has it open.
  runs = pipe_ && files::read_all(pipe_.get(), received_, UINT64_MAX) == EAGAIN;
  if (!runs && pipe_) {
    os::wait_for(std::exchange(process_, -1));
    pipe_ = {};
  }
  std::vector<std::string> lines;
  os::take_lines(received_, lines);
  return lines;
}

}  // namespace session
