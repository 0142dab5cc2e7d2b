// Starts child processes and makes pipes to them. A spawned program inherits a descriptor from here
// only if Streams names it.
#pragma once

#include <sys/types.h>

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"

namespace os {

struct Pipe {
  int read = -1;
  int write = -1;
};
// Errors: kIo.
Result<Pipe> make_pipe();
// A pipe for send_some(): writing raises no signal when its reader is gone. Errors: kIo.
Result<Pipe> make_quiet_pipe();
// Writes what fits without waiting. Returns as write() does.
ssize_t send_some(int quiet_pipe, std::string_view bytes);

// Opens an empty, unnamed file that disappears when it is closed. Returns -1 on failure.
int scratch_file();

// The descriptors that a program gets. -1: /dev/null.
struct Streams {
  int in = -1, out = -1, errors = -1;
};
// Starts words[0], searching PATH. It gets its own process group, so Ctrl+C in the terminal reaches
// only us. Errors: kNotFound or kIo, with the system's message.
Result<pid_t> spawn(const std::vector<std::string>& words, const Streams& streams);

struct Forked {
  pid_t child = -1;
  int read = -1;  // the caller reads the child's output here, and closes it
};
// Runs `work` in a copy of this process and passes it the write end of a pipe. When `work` returns,
// the copy exits without running destructors. Errors: kIo.
Result<Forked> fork_with_pipe(const std::function<void(int write)>& work);

// Waits until the child has ended, and removes it from the process table. Returns the status
// of waitpid().
int wait_for(pid_t child);

// Moves the complete lines of a child's output from `buffer` to `lines`, without their '\n'. It is
// inline because the browser build has no process.cc.
inline void take_lines(std::string& buffer, std::vector<std::string>& lines) {
  std::size_t begin = 0;
  for (std::size_t at = buffer.find('\n'); at != std::string::npos; at = buffer.find('\n', begin)) {
    lines.push_back(buffer.substr(begin, at - begin));
    begin = at + 1;
  }
  buffer.erase(0, begin);
}

// Whether PATH has a program of this name.
bool has_program(std::string_view name);

}  // namespace os
