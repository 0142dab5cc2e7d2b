#include "os/process.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>

extern char** environ;  // NOLINT(readability-redundant-declaration): POSIX leaves it to the program

namespace os {
namespace {

// Only the main thread starts programs, so none can start between the two calls.
Pipe kept_from_children(int read, int write) {
  ::fcntl(read, F_SETFD, FD_CLOEXEC);
  ::fcntl(write, F_SETFD, FD_CLOEXEC);
  return {read, write};
}

void connect_stream(posix_spawn_file_actions_t& files, int ours, int theirs) {
  if (ours >= 0) {
    ::posix_spawn_file_actions_adddup2(&files, ours, theirs);
  } else {
    ::posix_spawn_file_actions_addopen(&files, theirs, "/dev/null", O_RDWR, 0);
  }
}

}  // namespace

Result<Pipe> make_pipe() {
  int ends[2] = {-1, -1};
  if (::pipe(ends) != 0)
    return Error{Code::kIo, std::string("a pipe cannot be created: ") + std::strerror(errno)};
  return kept_from_children(ends[0], ends[1]);
}

Result<Pipe> make_quiet_pipe() {
  int ends[2] = {-1, -1};
  if (::socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0)
    return Error{Code::kIo, std::string("a socket cannot be created: ") + std::strerror(errno)};
#ifdef SO_NOSIGPIPE
  const int on = 1;
  ::setsockopt(ends[1], SOL_SOCKET, SO_NOSIGPIPE, &on, sizeof on);
#endif
  ::fcntl(ends[1], F_SETFL, O_NONBLOCK);
  return kept_from_children(ends[0], ends[1]);
}

ssize_t send_some(int quiet_pipe, std::string_view bytes) {
#ifdef SO_NOSIGPIPE
  return ::send(quiet_pipe, bytes.data(), bytes.size(), 0);
#else
  return ::send(quiet_pipe, bytes.data(), bytes.size(), MSG_NOSIGNAL);
#endif
}

int scratch_file() {
  std::FILE* const stream = std::tmpfile();
  if (stream == nullptr) return -1;
  const int file = ::fcntl(::fileno(stream), F_DUPFD_CLOEXEC, 0);
  std::fclose(stream);
  return file;
}

Result<pid_t> spawn(const std::vector<std::string>& words, const Streams& streams) {
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  connect_stream(files, streams.in, STDIN_FILENO);
  connect_stream(files, streams.out, STDOUT_FILENO);
  connect_stream(files, streams.errors, STDERR_FILENO);

  // Whatever we block or ignore, the program starts as it would from a shell.
  posix_spawnattr_t how;
  ::posix_spawnattr_init(&how);
  sigset_t signals;
  sigemptyset(&signals);
  ::posix_spawnattr_setsigmask(&how, &signals);
  for (const int number : {SIGPIPE, SIGINT, SIGTERM}) sigaddset(&signals, number);
  ::posix_spawnattr_setsigdefault(&how, &signals);
  ::posix_spawnattr_setpgroup(&how, 0);
  ::posix_spawnattr_setflags(
      &how, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);

  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (const std::string& word : words) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  pid_t child = -1;
  const int failed = ::posix_spawnp(&child, arguments[0], &files, &how, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&files);
  ::posix_spawnattr_destroy(&how);
  if (failed == 0) return child;
  return Error{failed == ENOENT ? Code::kNotFound : Code::kIo, std::strerror(failed)};
}

Result<Forked> fork_with_pipe(const std::function<void(int write)>& work) {
  RAFT_TRY_ASSIGN(const Pipe ends, make_pipe());
  const pid_t child = ::fork();
  if (child == 0) {
    ::close(ends.read);
    work(ends.write);
    ::_exit(0);
  }
  const int failed = errno;
  ::close(ends.write);
  if (child > 0) return Forked{child, ends.read};
  ::close(ends.read);
  return Error{Code::kIo, std::string("a process cannot be started: ") + std::strerror(failed)};
}

int wait_for(pid_t child) {
  int status = -1;
  while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

bool has_program(std::string_view name) {
  const char* const path = std::getenv("PATH");
  for (std::string_view rest = path == nullptr ? "" : path; !rest.empty();) {
    const std::size_t end = std::min(rest.find(':'), rest.size());
    const std::string file = std::string(rest.substr(0, end)) + "/" + std::string(name);
    if (::access(file.c_str(), X_OK) == 0) return true;
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return false;
}

}  // namespace os
