#include "app/support/os/process.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "app/support/os/files.h"
#include "app/support/os/posix/differences.h"
#include "app/support/os/posix/spawn.h"
#include "app/support/os/posix/variables.h"

namespace os {
namespace {

// One end of a pipe. It closes itself.
class End {
 public:
  End() = default;
  End(const End&) = delete;
  End& operator=(const End&) = delete;
  End(End&&) = delete;
  End& operator=(End&&) = delete;
  ~End() { reset(); }

  int get() const { return file_; }
  void reset(int file = -1) {
    if (file_ >= 0) ::close(file_);
    file_ = file;
  }

 private:
  int file_ = -1;
};

// Our end does not wait. The input is a socket, because only there a write can do without SIGPIPE.
Status make_pipe(End& ours, End& theirs, bool input) {
  std::array<int, 2> ends{};
  if ((input ? ::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) : ::pipe(ends.data())) != 0)
    return Error{Code::kIo, "a pipe cannot be created: " + error_text(errno)};
  for (const int end : ends) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  ::fcntl(ends[0], F_SETFL, O_NONBLOCK);
  if (input) keep_quiet(ends[0]);
  ours.reset(ends[0]);
  theirs.reset(ends[1]);
  return ok();
}

Ending ending_in(int status) {
  if (!WIFSIGNALED(status))
    return {WEXITSTATUS(status), 0,
            "it ended with exit status " + std::to_string(WEXITSTATUS(status))};
  // NOLINTNEXTLINE(concurrency-mt-unsafe): only the main thread has programs
  const std::string name = ::strsignal(WTERMSIG(status));
  return {0, WTERMSIG(status), "it was ended by a signal (" + name + ")"};
}

}  // namespace

struct Process::State {
  pid_t number = -1;
  End input{}, output{}, errors{};
  std::optional<Ending> ending{};

  static Result<Process> start(const std::vector<std::string>& words, bool own_errors) {
    auto state = std::make_unique<State>();
    End input, output, errors;
    RAFT_TRY(make_pipe(state->input, input, true));
    RAFT_TRY(make_pipe(state->output, output, false));
    if (own_errors) RAFT_TRY(make_pipe(state->errors, errors, false));
    if (!own_errors) errors.reset(::fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0));
    RAFT_TRY_ASSIGN(state->number, spawn(words, {input.get(), output.get(), errors.get()}));
    return Process(std::move(state));
  }
};

Process::Process(std::unique_ptr<State> state) : state_(std::move(state)) {}
Process::Process(Process&& other) noexcept = default;

Process& Process::operator=(Process&& other) noexcept {
  std::swap(state_, other.state_);
  return *this;
}

Process::~Process() {
  if (state_ == nullptr || state_->ending) return;
  ::kill(-state_->number, SIGKILL);
  wait_for(state_->number);
}

Result<Process> Process::start(const std::vector<std::string>& words) {
  return State::start(words, true);
}

Result<Process> Process::start_again(const std::vector<std::string>& arguments) {
  std::vector<std::string> words = {path_to_start_again()};
  words.insert(words.end(), arguments.begin(), arguments.end());
  Result<Process> started = State::start(words, false);
  if (started) return started;
  return Error{Code::kIo, "a process cannot be started: " + started.error().message};
}

std::optional<std::size_t> Process::send_some(std::string_view bytes) {
  const ssize_t count = send_quietly(state_->input.get(), bytes);
  if (count >= 0) return static_cast<std::size_t>(count);
  return errno == EAGAIN || errno == EINTR ? std::optional<std::size_t>(0) : std::nullopt;
}

void Process::close_input() { state_->input.reset(); }

bool Process::receive(Stream stream, std::string& to) {
  End& end = stream == Stream::kOutput ? state_->output : state_->errors;
  if (end.get() < 0) return false;
  static std::array<char, 65536> buffer;
  const ssize_t count = ::read(end.get(), buffer.data(), buffer.size());
  if (count > 0) to.append(buffer.data(), static_cast<std::size_t>(count));
  if (count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR)) end.reset();
  return end.get() >= 0;
}

void Process::wait(std::span<Process* const> all, std::chrono::milliseconds most, bool sends) {
  std::vector<pollfd> ends;
  for (const Process* process : all) {
    const State& state = *process->state_;
    ends.insert(ends.end(), {{state.output.get(), POLLIN, 0},
                             {state.errors.get(), POLLIN, 0},
                             {sends ? state.input.get() : -1, POLLOUT, 0}});
  }
  // poll() refuses a list that is longer than the limit of open files.
  std::erase_if(ends, [](const pollfd& end) { return end.fd < 0; });
  ::poll(ends.data(), static_cast<nfds_t>(ends.size()), static_cast<int>(most.count()));
}

std::optional<Ending> Process::ending() {
  int status = 0;
  if (!state_->ending && ::waitpid(state_->number, &status, WNOHANG) == state_->number) {
    state_->ending = ending_in(status);
    ::kill(-state_->number, SIGKILL);
  }
  return state_->ending;
}

Ending Process::wait_for_end() {
  if (!state_->ending) {
    state_->ending = ending_in(wait_for(state_->number));
    ::kill(-state_->number, SIGKILL);
  }
  return state_->ending.value_or(Ending{});
}

int begin_as_child() {
  (void)std::signal(SIGPIPE, SIG_IGN);
  // Some terminals stop a process of another group when it prints.
  (void)std::signal(SIGTTOU, SIG_IGN);
  const int parent = ::fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 0);
  ::dup2(STDERR_FILENO, STDOUT_FILENO);
  return parent;
}

bool input_has_ended() {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  return ::poll(&input, 1, 0) > 0;
}

bool has_program(std::string_view name) {
  const std::vector<std::string> folders = parts_of_list(variable("PATH"));
  return std::any_of(folders.begin(), folders.end(), [name](const std::string& folder) {
    return ::access((folder + "/" + std::string(name)).c_str(), X_OK) == 0;
  });
}

Error become(const std::vector<std::string>& words, const std::string& name,
             const std::string& value) {
  const std::vector<char*> arguments = argument_list(words);
  ::setenv(name.c_str(), value.c_str(), 1);  // NOLINT(concurrency-mt-unsafe): no thread runs
  ::execvp(arguments[0], arguments.data());
  return {errno == ENOENT ? Code::kNotFound : Code::kIo, error_text(errno)};
}

}  // namespace os
