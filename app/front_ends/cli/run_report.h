// What the commands that make a run tell of it and keep of it: --state, --json, --record,
// --history,
// --trace, or else the narration.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "app/front_ends/cli/arguments.h"
#include "app/simulation/session/growing_recording.h"
#include "app/simulation/session/narration.h"
#include "app/simulation/session/run_scenario.h"

namespace cli {

// Whether both name one file that is there, or have the same name.
bool same_file(const std::string& a, const std::string& b);

class RunReport : private session::Listener {
 public:
  // Errors: kInvalidArgument, for an option's value.
  static Result<RunReport> make(const Arguments& arguments);
  // Options that name a file that would take the place of `source`, or of one another. Errors:
  // kInvalidArgument.
  Status check_outputs(const std::string& source) const;

  // Whether what the options name can be written, before there is a run. This report stays where it
  // is from then on. Errors: kIo, kNotFound.
  Status begin();

  // For the run; lives in this report.
  session::Listener& listener() { return *this; }
  // The run begins: from now on it is recorded, if the options say so. Errors: as begin().
  Status follow(session::Session& session);
  // The last event is over: what was told of the run leaves the program.
  void tell_rest(session::Session& session);
  // Writes what the options ask for and prints how the run ended. `exit`: its outcome; Exit::kFile
  // if something could not be written.
  Exit finish(session::Session& session, Exit exit, const std::string& text);

 private:
  explicit RunReport(const Arguments& arguments);

  void on_fact(const sim::Fact& fact) override;
  void on_begin(const scenario::Statement& statement, const sim::Position& at) override;
  void on_done(const scenario::Statement& statement, const sim::Position& at, bool done) override;
  void on_violation(const check::Violation& violation) override;
  Status write_outputs(session::Session& session);
  bool is_time_to_tell();
  void tell(const std::string& problem);

  const Arguments* arguments_;
  std::unique_ptr<session::GrowingRecording> recording_;  // none: nobody asked for one
  std::string held_;  // lines that the recording must have first
  std::chrono::steady_clock::time_point told_at_;
  std::uint64_t asked_ = 0;  // whether it is time
  bool problem_told_ = false;
  std::optional<session::Narrator> narrator_;  // none: silent
  std::uint64_t log_tail_ = 1000;
  std::string trace_;
};

}  // namespace cli
