// Starts other programs, and talks to them through pipes.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/os/system.h"
#include "raft/result.h"

namespace os {

struct Ending {
  int status = 0;
  int signal = 0;  // not 0: it crashed or was killed. Windows's exceptions get a signal's number
  std::string text{};  // such as "it ended with exit status 1"
};

// Ctrl+C in the terminal reaches only us, and not the program. Only the main thread may start one.
class Process {
 public:
  // Starts words[0], searching PATH. Errors: kNotFound or kIo, with the system's message.
  static Result<Process> start(const std::vector<std::string>& words);
  // Starts this program again. What it writes to standard error goes to ours. Errors: kIo.
  static Result<Process> start_again(const std::vector<std::string>& arguments);
  Process(Process&& other) noexcept;
  Process& operator=(Process&& other) noexcept;
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;
  // Kills the program, and all that it has started.
  ~Process();

  // Does not wait. Returns how many bytes its input has taken, or nullopt if it is closed.
  std::optional<std::size_t> send_some(std::string_view bytes);
  void close_input();
  // Does not wait. Appends at most 64 KiB that have arrived. Returns false at the stream's end.
  bool receive(Stream stream, std::string& to);
  // Returns when receive() has news for one of them, or when the time is over. With `sends`, it
  // also returns when an input has room.
  static void wait(std::span<Process* const> all, std::chrono::milliseconds most, bool sends);
  void wait(std::chrono::milliseconds most, bool sends) {
    Process* const self = this;
    wait({&self, 1}, most, sends);
  }

  // Returns nullopt while it runs.
  std::optional<Ending> ending();
  Ending wait_for_end();

 private:
  struct State;
  explicit Process(std::unique_ptr<State> state);

  std::unique_ptr<State> state_;
};

// For a program that start_again() has started. Returns the descriptor that leads to its parent.
// Whatever else it prints goes to standard error from now on.
int begin_as_child();
// True once the parent has closed our input. REQUIRES: all that it has sent has been read.
bool input_has_ended();

// Whether PATH has a program of this name.
bool has_program(std::string_view name);

// Hands the terminal to another program, whose exit code becomes ours. `name` and `value` are added
// to its environment. It returns only if the program cannot be started: kNotFound, kIo.
Error become(const std::vector<std::string>& words, const std::string& name,
             const std::string& value);

// Moves the complete lines of a program's output from `buffer` to `lines`, without their ends. It
// is inline because the browser build has no process.cc.
inline void take_lines(std::string& buffer, std::vector<std::string>& lines) {
  std::size_t begin = 0;
  for (std::size_t at = buffer.find('\n'); at != std::string::npos; at = buffer.find('\n', begin)) {
    const bool after_return = kWindows && at > begin && buffer[at - 1] == '\r';
    lines.push_back(buffer.substr(begin, at - begin - (after_return ? 1 : 0)));
    begin = at + 1;
  }
  buffer.erase(0, begin);
}

}  // namespace os
