// Shows a trace file as a run.
#include <algorithm>

#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/run_words.h"
#include "app/explaining/explain/trace.h"
#include "app/front_ends/window/state/run.h"
#include "app/support/words/tr.h"

namespace ui {
namespace {

using words::tr;
using words::tr_later;

class TracedRun final : public Run {
 public:
  explicit TracedRun(std::unique_ptr<explain::Trace> trace) : trace_(std::move(trace)) {}

  explain::Trace* trace() override { return trace_.get(); }
  const explain::Trace* shown_trace() const override { return trace_.get(); }
  const sim::ClusterView& view() override { return trace_->view(); }
  const std::deque<sim::Fact>& facts() const override { return trace_->facts(); }
  const sim::Fact* fact(std::uint64_t id) const override { return trace_->fact(id); }
  std::optional<std::uint64_t> first_server() const override { return trace_->first_server(); }
  const std::vector<session::Milestone>& milestones() const override {
    return trace_->milestones();
  }
  words::Narration words(const sim::Fact& fact) const override { return trace_->words(fact); }
  std::string file() const override { return trace_->name(); }
  std::optional<Lines> lines() const override { return Lines{trace_->position(), trace_->lines()}; }
  Futures futures() override { return {trace_->view().position.at, std::nullopt, "", {}}; }

  void show_on(presenting::Stage& stage) override { stage.show(*trace_); }

  scene::Told told() const override {
    const sim::Position now = trace_->view().position;
    const scene::Told fact =
        explain::narration(facts(), [this](const sim::Fact& one) { return words(one); });
    if (const auto& passed = milestones(); !passed.empty()) {
      // A trace's bookmark is a sentence from its test, such as why the test failed.
      const session::Milestone& last = passed.back();
      const bool newest = last.at.events >= fact.event && last.at.events <= now.events;
      if (last.kind == session::MilestoneKind::kBookmark && newest)
        return {last.at.events, words::Phrase::as_is(last.text), {}};
    }
    return explain::network_told(milestones(), now, fact.event).value_or(fact);
  }

  const explain::Forecast& forecast(const sim::MessageView& message) const override {
    return trace_->forecast(message);
  }

  const explain::MessageKnowledge* knowledge(std::uint64_t message) const override {
    return trace_->knowledge(message);
  }

  explain::ChecksView checks(const std::optional<explain::HistoryCheck>&) const override {
    return explain::checks_of(trace_->report());
  }

  std::optional<std::uint64_t> line_of(const check::Violation& violation) const override {
    if (violation.later.id == 0) return std::nullopt;
    return violation.later.id;
  }

  RunWords speech() const override {
    return {tr_later("event {1}"), tr_later("{1} checks hold in the whole trace.")};
  }

  std::string why_not(Needs needs) const override {
    if (needs == Needs::kActing) return tr("A trace is read-only");
    return needs == Needs::kSaving ? tr("A trace is already a file") : "";
  }

  std::string why_untold(Part part) const override {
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

  Status act(const sim::Command&) override { return refusal(); }
  Status execute(const scenario::Statement&) override { return refusal(); }
  Status go_to(const session::Target& target) override { return trace_->go_to(target); }
  void tick() override { pass(sim::ticks(1).millis); }

  Status step() override {
    if (trace_->at_end()) return Error{Code::kUnavailable, tr("the trace ends here")};
    trace_->seek(trace_->position() + 1);
    return ok();
  }

  Passed pass(std::uint64_t millis) override {
    trace_->run_until({trace_->now().millis + millis});
    return {trace_->at_end(), false, ""};
  }

  // A trace knows only the milestones up to its current position, so this function first seeks to
  // the end. The returned target is just after the milestone.
  std::optional<session::Target> landmark(session::Landmark kind, bool ahead) override {
    if (kind != session::Landmark::kElection && kind != session::Landmark::kMoment)
      return std::nullopt;
    const std::size_t line = trace_->position();
    const sim::Instant here = trace_->now();
    trace_->seek(trace_->lines());
    std::optional<session::Target> found;
    for (const session::Milestone& milestone : trace_->milestones()) {
      if (milestone.kind != session::MilestoneKind::kElection) continue;
      const sim::Instant after = std::min(trace_->end(), {milestone.at.at.millis + 1});
      if (ahead ? after > here && !found : after < here) found = session::AtTick{after};
    }
    trace_->seek(line);
    trace_->run_until(here);  // the time may be between two lines
    return found;
  }

 private:
  Error refusal() const { return {Code::kInvalidArgument, why_not(Needs::kActing)}; }

  std::unique_ptr<explain::Trace> trace_;
};

}  // namespace

std::unique_ptr<Run> traced_run(std::unique_ptr<explain::Trace> trace) {
  return std::make_unique<TracedRun>(std::move(trace));
}

}  // namespace ui
