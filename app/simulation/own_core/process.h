// A running process of the user's program. It reads one line per call and answers with one line.
// The add-on own_raft defines all this. The rest of this folder can replay a recording without it.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "raft/result.h"

namespace os {
class Process;
}

namespace own {

// Splits a command into words with a shell's rules for quotes and backslashes, but runs no shell.
// Errors: kInvalidArgument for an unclosed quote or an empty command.
Result<std::vector<std::string>> split_command(std::string_view command);

// False in a browser, unless the npm package serves the page.
bool starts_programs();
// False if the programs run on Windows, where a backslash separates folders.
bool backslash_escapes();

// ask() calls this regularly while it waits for an answer. If it returns false, ask() stops
// waiting.
using Patience = std::function<bool()>;

class Process {
 public:
  struct Reply {
    std::string line;
    std::vector<std::string> printed;  // lines of standard error since the last call
    std::string failure;               // why there is no answer; empty on success
  };

  // REQUIRES: words is not empty. Errors: kNotFound, kIo.
  static Result<Process> start(const std::vector<std::string>& words);
  Process(Process&& other) noexcept;
  // Kills the process and all processes that it started.
  ~Process();

  // Sends a line and waits for the answer, for at most ten seconds or until `patience` returns
  // false. After a failure the process is gone.
  Reply ask(const std::string& line, const Patience& patience);

 private:
  static constexpr std::chrono::seconds kAnswerWithin{10};
  static constexpr const char* kGivenUp = "nobody waited any longer for its answer";
  static std::string too_late_text() {
    return "it did not answer within " + std::to_string(kAnswerWithin.count()) + " seconds";
  }

  Process() = default;
  void read_printed(std::vector<std::string>& printed);
  void end();

  std::shared_ptr<os::Process> program_;  // shared_ptr, because process_js.cc has no such class
  [[maybe_unused]] int process_ = -1;     // its number there
  std::string printing_;  // the last line of standard error, until its newline arrives
  [[maybe_unused]] std::size_t printed_bytes_ = 0;  // bytes of standard error in the current ask()
};

}  // namespace own
