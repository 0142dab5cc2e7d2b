// A search beside a window that goes on drawing.
#pragma once

#include <string>

#include "app/checking/explore/search.h"
#include "app/simulation/session/child.h"

namespace explore {

class Job {
 public:
  // `from`: the run at whose present moment it begins; null: new nodes. It stays as it is. Errors:
  // kIo if no process can be made.
  static Result<Job> start(const Question& question, const Limits& limits);

  // Takes over what it has told. True while it runs.
  bool poll();
  const Survey& survey() const { return survey_; }
  // REQUIRES of all that follow: !poll(). Errors: why it could not search.
  const Status& result() const { return result_; }
  End end() const { return end_; }
  // What was found, as a scenario; empty: nothing.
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
