// Prints and saves a run as the options ask: --state, --json, --record, --history and --trace.
// Without --state, --json and --lines, it prints the narration.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "app/front_ends/cli/arguments.h"
#include "app/simulation/session/growing_recording.h"
#include "app/simulation/session/narration.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/characters/json_writer.h"

namespace cli {

// The session keeps a pointer to the report, so the report must not be moved after begin().
class RunReport : public session::Listener {
 public:
  explicit RunReport(const Arguments& arguments);
  // Call it before the run. Errors: kInvalidArgument for a wrong value, kIo.
  Status begin();
  // Starts to record the session, if the options ask for it.
  Status follow(session::Session& session);
  // Prints the lines that are still held back. Call it after the last event.
  void tell_rest(session::Session& session);
  // Writes the outputs and prints how the run ended. Returns `exit`, or Exit::kFile if an output
  // could not be written.
  // `add_fields` extends the object of --json.
  Exit finish(session::Session& session, Exit exit, const std::string& text,
              const std::function<void(json::Object&)>& add_fields = {});
  // Returns the line of the scenario that ran this event, or 0.
  std::uint64_t line_of_event(std::uint64_t event) const;

 private:
  void on_fact(const sim::Fact& fact) override;
  void on_decisions(const decisions::Segment& of_event) override;
  void on_request(const sim::Fact& fact, const sim::RequestView& request) override;
  void on_begin(const scenario::Statement& statement, const sim::Position& at) override;
  void on_done(const scenario::Statement& statement, const sim::Position& at, bool done) override;
  void on_violation(const check::Violation& violation) override;
  Status write_outputs(session::Session& session);
  bool is_time_to_tell();
  void tell(const std::string& problem);

  const Arguments* arguments_;
  std::unique_ptr<session::GrowingRecording> recording_;  // null without --record
  std::string held_;  // narration of events that are not in the recording's file yet
  std::chrono::steady_clock::time_point told_at_;
  std::uint64_t asked_ = 0;  // counts calls of is_time_to_tell()
  bool problem_told_ = false;
  std::optional<session::Narrator> narrator_;  // not set with --state, --json or --lines
  std::string trace_;
  std::map<std::uint64_t, std::uint64_t> lines_;  // by the number of events before the line
};

}  // namespace cli
