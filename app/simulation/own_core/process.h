// A program of the user's that reads a line and answers it with a line, as long as it runs.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "raft/result.h"

namespace own {

// The words of a command as a shell would split them; quotes and backslashes join. No shell ever
// sees it. Errors: kInvalidArgument for an open quote, and where there is no word.
Result<std::vector<std::string>> split_command(std::string_view command);

// Asked again and again while an answer is waited for; false gives up.
using Patience = std::function<bool()>;

class Process {
 public:
  struct Reply {
    std::string line;
    std::vector<std::string> printed;  // on standard error, since the last call
    std::string failure;               // why there is no line; empty: there is
  };

  // REQUIRES: words is not empty. Errors: kNotFound, kIo.
  static Result<Process> start(const std::vector<std::string>& words);
  Process(Process&& other) noexcept;
  Process& operator=(Process&& other) noexcept;
  // Ends it with all that it has started.
  ~Process();

  // Hands it a line, and waits for its own: ten seconds at most, or as long as `patience` has it.
  // Behind a failure it does not run any more.
  Reply ask(const std::string& line, const Patience& patience);

 private:
  Process() = default;
  void read_printed(std::vector<std::string>& printed);
  std::string end();

  // Not where no process can be started (process_none.cc).
  [[maybe_unused]] int process_ = -1;
  [[maybe_unused]] int in_ = -1;
  [[maybe_unused]] int out_ = -1;
  [[maybe_unused]] int errors_ = -1;
  std::string heard_;              // behind the last line of its answers
  std::string printing_;           // likewise, of what it prints
  std::size_t printed_bytes_ = 0;  // in this call
};

}  // namespace own
