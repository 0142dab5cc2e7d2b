#include "app/support/os/posix/spawn.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>

extern char** environ;  // NOLINT(readability-redundant-declaration): POSIX leaves it to the program

namespace os {
namespace {

void connect_stream(posix_spawn_file_actions_t& files, int ours, int theirs) {
  if (ours >= 0) {
    ::posix_spawn_file_actions_adddup2(&files, ours, theirs);
  } else {
    ::posix_spawn_file_actions_addopen(&files, theirs, "/dev/null", O_RDWR, 0);
  }
}

}  // namespace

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
  for (const int number : {SIGPIPE, SIGINT, SIGTERM, SIGTTOU}) sigaddset(&signals, number);
  ::posix_spawnattr_setsigdefault(&how, &signals);
  ::posix_spawnattr_setpgroup(&how, 0);
  ::posix_spawnattr_setflags(
      &how, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);

  const std::vector<char*> arguments = argument_list(words);
  pid_t child = -1;
  const int failed = ::posix_spawnp(&child, arguments[0], &files, &how, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&files);
  ::posix_spawnattr_destroy(&how);
  if (failed == 0) return child;
  return Error{failed == ENOENT ? Code::kNotFound : Code::kIo, std::strerror(failed)};
}

Status spawn_and_leave(const std::vector<std::string>& words, const Streams& streams) {
  // Reap the earlier children, which have normally exited by now.
  static std::vector<pid_t> left;
  std::erase_if(left, [](pid_t child) { return ::waitpid(child, nullptr, WNOHANG) != 0; });
  RAFT_TRY_ASSIGN(const pid_t child, spawn(words, streams));
  left.push_back(child);
  return ok();
}

std::vector<char*> argument_list(const std::vector<std::string>& words) {
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (const std::string& word : words) arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  return arguments;
}

int wait_for(pid_t child) {
  int status = -1;
  while (::waitpid(child, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

}  // namespace os
