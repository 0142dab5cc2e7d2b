// Starts a program with descriptors of the caller's choice. It inherits no others from this folder.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "raft/result.h"

namespace os {

// Opens an empty, unnamed file that disappears when it is closed. Returns -1 on failure.
int scratch_file();

// The descriptors that a program gets. -1: /dev/null.
struct Streams {
  int in = -1, out = -1, errors = -1;
};
// Starts words[0], searching PATH, in a process group of its own. Errors: kNotFound or kIo, with
// the system's message.
Result<pid_t> spawn(const std::vector<std::string>& words, const Streams& streams);
// The same, for a program that may outlive ours.
Status spawn_and_leave(const std::vector<std::string>& words, const Streams& streams);

// Waits until the child has ended, and removes it from the process table. Returns the status
// of waitpid().
int wait_for(pid_t child);

// The list for exec(). It points into `words`.
std::vector<char*> argument_list(const std::vector<std::string>& words);

}  // namespace os
