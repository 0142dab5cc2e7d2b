// Runs a search in a child process, so that the window keeps drawing.
#pragma once

#include <string>

#include "app/checking/explore/search.h"
#include "app/simulation/session/child.h"

namespace explore {

class Job {
 public:
  // Starts the search. It does not change the run `question.from`. Errors: kIo if the process
  // cannot be started.
  static Result<Job> start(const Question& question, const Limits& limits);

  // Reads the child's reports. Returns true while the search runs.
  bool poll();
  const Survey& survey() const { return survey_; }
  // REQUIRES, for all functions below: poll() has returned false. result() says why the search
  // failed, if it did.
  const Status& result() const { return result_; }
  End end() const { return end_; }
  // The schedule that the search found, as a scenario. Empty if it found none.
  const std::string& scenario() const { return scenario_; }

 private:
  explicit Job(session::Child child) : child_(std::move(child)) {}

  session::Child child_;
  Survey survey_;
  End end_ = End::kStopped;
  std::string scenario_;
  Status result_ =
      Error{Code::kIo, "the search ended without a word; there may be too little memory"};
};

}  // namespace explore
