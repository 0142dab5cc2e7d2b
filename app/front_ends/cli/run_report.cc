#include "app/front_ends/cli/run_report.h"

#include <iostream>
#include <iterator>

#include "app/checking/readers/history_write.h"
#include "app/checking/readers/trace_write.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/checks/history.h"
#include "app/simulation/checks/trace.h"
#include "app/simulation/session/disk_images.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/system.h"

namespace cli {
namespace {

// If stdout is not a terminal, the narration is buffered. These two constants limit the delay and
// the size of the buffer.
constexpr std::chrono::milliseconds kTellEvery{50};
constexpr std::size_t kMostHeldBytes = 1 << 14;
constexpr std::uint64_t kEventsPerLook = 8;

void print_summary(session::Session& session) {
  const sim::ClusterView& view = session.view();
  std::string text = "the end at tick " + sim::short_text({view.position.at.millis}) + ", event " +
                     std::to_string(view.position.events) + ": ";
  text +=
      view.leader == raft::kNoNode ? "no leader" : "leader n" + std::to_string(view.leader.value);
  text += ", term " + std::to_string(view.led_term().value) + ", commit " +
          std::to_string(analysis::committed_index(view).value);
  print_line("");
  print_line(text);
}

}  // namespace

RunReport::RunReport(const Arguments& arguments) : arguments_(&arguments) {
  const bool silent =
      arguments.has("--state") || arguments.has("--json") || arguments.has("--lines");
  // With --disk the databases survive a kill of the process, so each line is flushed at once.
  if (!silent) narrator_.emplace(arguments.has("--disk") ? print_line_now : print_line);
}

Status RunReport::begin() {
  RAFT_TRY(arguments_->number("--log-tail"));
  const auto path = arguments_->value("--record");
  if (!path) return ok();
  RAFT_TRY_ASSIGN(recording_, or_file_error(session::GrowingRecording::begin(
                                  *path, {[this] { return is_time_to_tell(); },
                                          [this](const std::string& problem) { tell(problem); }})));
  if (narrator_) narrator_.emplace([this](std::string_view line) { (held_ += line) += '\n'; });
  return ok();
}

Status RunReport::follow(session::Session& session) {
  return recording_ ? recording_->follow(session) : ok();
}

bool RunReport::is_time_to_tell() {
  static const bool kTerminal = os::is_terminal(os::Stream::kOutput);
  if (held_.size() > kMostHeldBytes || (kTerminal && !held_.empty())) return true;
  // Reading the clock after every event would slow the run.
  if (++asked_ % kEventsPerLook != 0) return false;
  return std::chrono::steady_clock::now() - told_at_ > kTellEvery;
}

void RunReport::tell(const std::string& problem) {
  std::cout << held_ << std::flush;
  held_.clear();
  told_at_ = std::chrono::steady_clock::now();
  if (problem.empty() || problem_told_) return;
  problem_told_ = true;
  message(problem + "; the run goes on");
}

void RunReport::tell_rest(session::Session& session) {
  if (narrator_) narrator_->flush();
  if (!recording_) return;
  session.pulse();
  recording_->tell();
}

void RunReport::on_fact(const sim::Fact& fact) {
  if (arguments_->has("--trace")) trace_ += check::write_trace(fact) + "\n";
  // Event 0 is the boot. Leave out its facts, unless a node has halted.
  if (narrator_) narrator_->on_fact(fact);
}

void RunReport::on_decisions(const decisions::Segment& of_event) {
  if (narrator_) narrator_->on_decisions(of_event);
}

void RunReport::on_request(const sim::Fact& fact, const sim::RequestView& request) {
  if (arguments_->has("--trace")) trace_ += check::write_trace(fact) + "\n";
  if (narrator_) narrator_->on_request(fact, request);
}

void RunReport::on_begin(const scenario::Statement& statement, const sim::Position& at) {
  lines_[at.events] = statement.place.line;
  if (narrator_) narrator_->on_begin(statement, at);
}

void RunReport::on_done(const scenario::Statement& statement, const sim::Position& at, bool done) {
  if (narrator_) narrator_->on_done(statement, at, done);
}

void RunReport::on_violation(const check::Violation& violation) {
  if (narrator_) narrator_->on_violation(violation);
}

Status RunReport::write_outputs(session::Session& session) {
  if (recording_) RAFT_TRY(recording_->finish(session));
  if (const auto path = arguments_->value("--history")) {
    RAFT_TRY(files::write_file(*path, check::write_history(session::history_of(session))));
  }
  if (const auto path = arguments_->value("--trace")) RAFT_TRY(files::write_file(*path, trace_));
  return ok();
}

std::uint64_t RunReport::line_of_event(std::uint64_t event) const {
  const auto later = lines_.lower_bound(event);
  return later == lines_.begin() ? 0 : std::prev(later)->second;
}

Exit RunReport::finish(session::Session& session, Exit exit, const std::string& text,
                       const std::function<void(json::Object&)>& add_fields) {
  const Status written = write_outputs(session);
  if (!written) return fail(Exit::kFile, written.error());
  if (add_fields && arguments_->has("--json") && !arguments_->has("--state")) {
    json::Object outcome = outcome_json(session, exit, text);
    add_fields(outcome);
    print_line(outcome.text());
    return exit;
  }
  if (!print_as_json(*arguments_, session, exit, text)) print_summary(session);
  return exit;
}

}  // namespace cli
