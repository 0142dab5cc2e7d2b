// A process of the user's program that gets many calls at once. That is several times as fast as
// waiting for each answer, and the program can work while we do something else.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "raft/result.h"

namespace own {

class Pipeline {
 public:
  // REQUIRES: words is not empty. Errors: those of Process::start().
  static Result<std::unique_ptr<Pipeline>> start(const std::vector<std::string>& words);
  Pipeline() = default;
  Pipeline(const Pipeline&) = delete;
  Pipeline& operator=(const Pipeline&) = delete;
  // Kills the process.
  virtual ~Pipeline() = default;

  virtual void add(const std::string& call) = 0;
  // Sends calls, and appends the answers that have arrived. It waits for at most `most`. Returns
  // false if the process has ended, or has been silent for ten seconds. Standard error is dropped.
  // REQUIRES: a call is unanswered.
  virtual bool exchange(std::vector<std::string>& answers, std::chrono::milliseconds most) = 0;
};

}  // namespace own
