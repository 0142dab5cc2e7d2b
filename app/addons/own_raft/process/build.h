// Runs the command that builds the user's program, without waiting for it.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/result.h"

namespace own {

class Build {
 public:
  struct Outcome {
    std::string failure{};               // such as "it ended with exit status 2"; empty on success
    std::vector<std::string> printed{};  // the start of both output streams
  };

  // Errors: those of split_command() and Process::start(); kUnavailable in a browser.
  static Result<std::unique_ptr<Build>> start(const std::string& command);
  Build() = default;
  Build(const Build&) = delete;
  Build& operator=(const Build&) = delete;
  // Kills the command, and all that it has started.
  virtual ~Build() = default;

  // Returns nullopt while the command runs. Call it often, because a full pipe stops the command.
  virtual std::optional<Outcome> poll() = 0;
};

}  // namespace own
