#include <algorithm>

#include "app/front_ends/window/actions/actions.h"
#include "app/front_ends/window/state/run.h"
#include "app/pictures/explain/trace_run.h"
#include "app/support/words/tr.h"

namespace ui {

using words::tr;
using words::tr_later;

TracedRun::TracedRun(explain::TraceRun trace)
    : trace_(std::make_unique<explain::TraceRun>(std::move(trace))) {}
TracedRun::~TracedRun() = default;

const std::deque<sim::Fact>& TracedRun::facts() const { return trace_->facts(); }

const std::vector<session::Milestone>& TracedRun::milestones() const {
  return trace_->milestones();
}

words::Narration TracedRun::words(const sim::Fact& fact) const { return trace_->words(fact); }

const explain::Forecast& TracedRun::forecast(const sim::MessageView& message) const {
  return trace_->forecast(message);
}

const RunWords& TracedRun::speech() const {
  static constexpr RunWords kWords{tr_later("line {1}"),
                                   tr_later("{1} properties hold in the whole trace."),
                                   tr_later("{1} is broken")};
  return kWords;
}

std::string TracedRun::why_not(Needs needs) const {
  switch (needs) {
    case Needs::kActing:
      return tr("A trace is read-only");
    case Needs::kSaving:
      return tr("A trace is already a file");
    case Needs::kNothing:
      break;
  }
  return "";
}

std::string TracedRun::why_untold(Part part) const {
  switch (part) {
    case Part::kRequests:
      return tr("Requests of clients are not in a trace.");
    case Part::kDisks:
      return tr("The disks are not in a trace.");
    case Part::kStores:
      return tr("The state machines are not in a trace; what was applied is in the events.");
  }
  return "";
}

std::string TracedRun::file() const { return trace_->name(); }

std::optional<ShownRun::Lines> TracedRun::lines() const {
  return Lines{trace_->position(), trace_->lines()};
}

std::optional<std::uint64_t> TracedRun::line_of(const check::Violation& violation) const {
  if (violation.later.id == 0) return std::nullopt;
  return violation.later.id;
}

const sim::ClusterView& TracedRun::view() { return trace_->view(); }

explain::ChecksView TracedRun::checks(const std::optional<explain::HistoryCheck>&) const {
  return explain::checks_of(trace_->report());
}

Run::Futures TracedRun::futures() { return {trace_->view().position.at, std::nullopt, "", {}}; }

Status TracedRun::act(const sim::Command&) {
  return Error{Code::kInvalidArgument, why_not(Needs::kActing)};
}

Status TracedRun::execute(const scenario::Statement&) {
  return Error{Code::kInvalidArgument, why_not(Needs::kActing)};
}

Status TracedRun::step() {
  if (trace_->at_end()) return Error{Code::kUnavailable, tr("the trace ends here")};
  trace_->seek(trace_->position() + 1);
  return ok();
}

void TracedRun::tick() { trace_->run_until({trace_->now().millis + 1000}); }

Run::Passed TracedRun::pass(std::uint64_t millis) {
  trace_->run_until({trace_->now().millis + millis});
  return {trace_->at_end(), false, ""};
}

Status TracedRun::go_to(const session::Target& target) { return trace_->go_to(target); }

// A trace knows its milestones only up to its current position, so seek to the end to search them
// all. The target is just after the milestone.
std::optional<session::Target> TracedRun::landmark(session::Landmark kind, bool ahead) {
  if (kind != session::Landmark::kElection && kind != session::Landmark::kMoment)
    return std::nullopt;
  const std::size_t line = trace_->position();
  const sim::Instant here = trace_->now();
  trace_->seek(trace_->lines());
  std::optional<session::Target> found;
  for (const session::Milestone& milestone : trace_->milestones()) {
    if (milestone.kind != session::MilestoneKind::kElection) continue;
    const sim::Instant behind = std::min(trace_->end(), {milestone.at.at.millis + 1});
    if (ahead ? behind > here && !found : behind < here) found = session::AtTick{behind};
  }
  trace_->seek(line);
  trace_->run_until(here);  // the time may be between two lines
  return found;
}

}  // namespace ui
