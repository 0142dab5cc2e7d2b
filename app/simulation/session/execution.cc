#include "app/simulation/session/execution.h"

#include <algorithm>
#include <string>
#include <utility>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/session_state.h"
#include "app/support/words/error.h"
#include "raft/node_name.h"

namespace session {

using words::phrase;
using words::Phrase;

namespace {

std::string tick_text(const Session& session) {
  return sim::short_text({session.position().at.millis});
}

}  // namespace

// Runs one statement. The caller adds the statement's file and line to any error message. To pause,
// it sets `paused` and returns an error. The next visit goes on from there.
struct Execution::Executor {
  Execution& execution;
  Session& session;
  sim::Instant begin;  // when the statement began
  const More& more;
  bool& paused;

  Status operator()(const sim::Command& command) const { return session.act(command); }

  Status operator()(const scenario::Tick& tick) const { return run_to(begin + tick.by); }

  Status operator()(const scenario::Step& step) const {
    while (execution.steps_ < step.items) {
      if (!session.next_instant()) return failure(phrase("nothing more will happen: no node runs"));
      RAFT_TRY(check_traps(*session.next_instant()));
      session.step_event();
      ++execution.steps_;
      if (must_pause(more)) return pause();
    }
    return ok();
  }

  Status operator()(const scenario::Never& never) const {
    const sim::Instant end = begin + never.lasting;
    RAFT_TRY_ASSIGN(const bool held, runs_into(never.predicate, end));
    if (!held) return ok();
    execution.condition_failed_ = true;
    return failed_now("never", phrase("{1}; {2}", scenario::print(never.predicate),
                                      scenario::explain(never.predicate, session.view())));
  }

  Status operator()(const scenario::Until& until) const {
    const sim::Instant end = begin + until.within;
    RAFT_TRY_ASSIGN(const bool held, runs_into(until.predicate, end));
    if (held) return ok();
    execution.condition_failed_ = true;
    return failure(phrase("until failed: {1} ticks passed, up to tick {2}, without {3}; {4}",
                          sim::short_text(until.within), tick_text(session),
                          scenario::print(until.predicate),
                          scenario::explain(until.predicate, session.view())));
  }

  Status operator()(const scenario::Expect& expect) const {
    if (session.holds(expect.predicate)) return ok();
    execution.condition_failed_ = true;
    return failed_now("expect", phrase("{1}; but {2}", scenario::print(expect.predicate),
                                       scenario::explain(expect.predicate, session.view())));
  }

  Status operator()(const scenario::ExpectNoViolations&) const {
    RAFT_TRY(check_answers());
    if (session.violations().empty()) return ok();
    return failed_now("expect no violations", violation_words(session.violations().front()));
  }

  Status operator()(const scenario::ExpectLinearizable&) const {
    RAFT_TRY_ASSIGN(const check::LinearizabilityReport report, check_answers());
    if (report.verdict != check::Verdict::kNotLinearizable) return ok();
    return failed_now("expect linearizable", report.text);
  }

  Status operator()(const scenario::ExpectViolation& expect) const {
    RAFT_TRY(check_answers());
    const std::vector<check::Violation>& found = session.violations();
    // Skip violations that a command caused on purpose (`ordered`), unless the expectation names
    // their property.
    const auto first = std::find_if(found.begin(), found.end(), [&](const check::Violation& v) {
      return v.property == expect.property || (expect.first && !v.ordered);
    });
    const bool holds = first != found.end() && first->property == expect.property;
    if (!holds) {
      return failed_now(scenario::print({expect, {}}),
                        found.empty()
                            ? phrase("nothing was violated")
                            : phrase("the first was {1}", violation_words(found.front())));
    }
    session.expect_violation(expect);
    return ok();
  }

  Status operator()(const scenario::Bookmark& bookmark) const {
    RAFT_TRY(check_text(bookmark.text));
    session.bookmark(bookmark.text);
    return ok();
  }

  // Record the text, because films and pages show it as a caption.
  Status operator()(const scenario::Say& say) const {
    RAFT_TRY(check_text(say.text));
    session.note(say.text);
    return ok();
  }

  Status operator()(const scenario::Seed&) const { return not_in_header("seed"); }
  Status operator()(const scenario::Nodes&) const { return not_in_header("nodes"); }
  Status operator()(const scenario::Dialect&) const { return not_in_header("dialect"); }
  Status operator()(const scenario::Rules&) const { return not_in_header("rules"); }
  Status operator()(const scenario::DiskImages&) const { return not_in_header("disk-images"); }
  Status operator()(const sim::Boot&) const { return not_in_header("boot"); }

 private:
  static Error failure(const Phrase& why) { return words::error_of(Code::kUnavailable, why); }

  Error failed_now(std::string_view check, const Phrase& why) const {
    return failure(phrase("{1} failed at tick {2}: {3}", check, tick_text(session), why));
  }

  static Error not_in_header(const std::string& word) {
    return failure(phrase("{1} is a header line: put it before the first command of a file", word));
  }

  static Status check_text(const std::string& text) {
    if (text.size() <= kMaxMarkBytes) return ok();
    return failure(phrase("a text of {1} bytes; a recording holds at most {2} of one", text.size(),
                          kMaxMarkBytes));
  }

  // Runs until the predicate holds, at most until `end`. Tests it at once and after each event.
  Result<bool> runs_into(const scenario::Predicate& predicate, sim::Instant end) const {
    if (session.holds(predicate)) return true;
    while (const auto next = session.next_instant()) {
      if (*next >= end) break;
      RAFT_TRY(check_traps(*next));
      if (!session.step_event()) break;
      if (session.holds(predicate)) return true;
      if (must_pause(more)) return pause();
    }
    RAFT_TRY(run_to(end));
    return false;
  }

  // Like Session::run_until(), but fails as soon as a trap reaches its deadline without firing. A
  // trap is a crash command that waits for a certain event on its node.
  Status run_to(sim::Instant end) const {
    if (end.millis > kMaxInstantMillis) {
      return failure(phrase("a run has at most {1} ticks, and this would go beyond them",
                            kMaxInstantMillis / 1000));
    }
    while (const auto trap = next_deadline(end)) {
      // A trap can still fire exactly at its deadline, so run just past it.
      RAFT_TRY(advance({trap->deadline.millis + 1}));
      RAFT_TRY(check_traps(session.position().at));
    }
    return advance(end);
  }

  // Like Session::run_until(), but it may pause. Time without events is work too, for its digests.
  Status advance(sim::Instant end) const {
    for (;;) {
      const sim::Instant stop =
          std::min(end, session.position().at + sim::ticks(kDigestIntervalTicks));
      if (session.next_instant().value_or(stop) >= stop || !session.step_event()) {
        session.run_until(stop);
        if (stop == end || session.position().at < stop) return ok();
      }
      if (must_pause(more)) return pause();
    }
  }

  Result<check::LinearizabilityReport> check_answers() const {
    const check::LinearizabilityReport* report = execution.answers_.go_on(session, more);
    if (report == nullptr) return pause();
    execution.undecided_ = report->verdict == check::Verdict::kUnknown;
    return *report;
  }

  Error pause() const {
    paused = true;
    return {};
  }

  // Fails if a trap expires before `instant`. In that case it moves time to just after the
  // deadline.
  Status check_traps(sim::Instant instant) const {
    const auto trap = next_deadline(instant);
    if (!trap) return ok();
    session.run_until({trap->deadline.millis + 1});
    std::string crash = scenario::print(sim::Command(trap->crash));
    const std::string node = raft::node_name(trap->crash.node);
    crash.erase(crash.find(' '), node.size() + 1);
    return failure(phrase("the trap of {1} ({2}) was not sprung within {3} ticks", node, crash,
                          sim::short_text(sim::kTrapPatience)));
  }

  // Returns the trap with the earliest deadline in [begin, instant). Traps with a deadline before
  // `begin` were reported by an earlier statement.
  std::optional<sim::ArmedTrap> next_deadline(sim::Instant instant) const {
    std::optional<sim::ArmedTrap> first;
    for (const sim::ArmedTrap& trap : session.cluster().traps()) {
      if (trap.deadline < begin || trap.deadline >= instant) continue;
      if (!first || trap.deadline < first->deadline) first = trap;
    }
    return first;
  }
};

const check::LinearizabilityReport* AnswersCheck::go_on(Session& session, const More& more) {
  if (!check_) {
    history_ = history_of(session);
    check_.emplace(history_);
  }
  while (!check_->go_on()) {
    if (must_pause(more)) return nullptr;
  }
  const check::LinearizabilityReport& report = check_->report();
  if (report.verdict == check::Verdict::kNotLinearizable)
    state_of(session).report_unexplained(history_.operations[report.operation]);
  return &report;
}

Status Execution::resolve(Session& session) {
  if (statement_.unresolved.empty() || resolved_) return ok();
  auto resolved = scenario::resolve(statement_, session.view());
  if (Listener* const listener = state_of(session).listener; !resolved && listener) {
    // The listener must not take the stand-in node in `what` for the one that was meant.
    const scenario::Statement failed{scenario::Tick{{0}}, statement_.place, statement_.unresolved};
    listener->on_begin(failed, session.position());
    listener->on_done(failed, session.position(), false);
  }
  RAFT_TRY_ASSIGN(resolved_, std::move(resolved));
  return ok();
}

std::optional<Status> Execution::go_on(Session& session, const More& more) {
  if (Status resolved = resolve(session); !resolved) return resolved;
  Listener* const listener = state_of(session).listener;
  for (; done_ < (resolved_ ? resolved_->size() : 1); ++done_) {
    const scenario::Statement& statement = resolved_ ? (*resolved_)[done_] : statement_;
    if (!begin_) {
      begin_ = session.position().at;
      if (listener) listener->on_begin(statement, session.position());
    }
    bool paused = false;
    const Status status =
        std::visit(Executor{*this, session, *begin_, more, paused}, statement.what);
    if (paused) return std::nullopt;
    begin_.reset();
    if (listener) listener->on_done(statement, session.position(), status.has_value());
    if (status) continue;
    Error error = words::at_place(statement.place.text(), status.error());
    error.code = Code::kUnavailable;
    return Status(std::move(error));
  }
  return ok();
}

Status Session::execute(const scenario::Statement& statement) {
  return *Execution(statement).go_on(*this, {});
}

}  // namespace session
