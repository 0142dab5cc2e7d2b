// Runs statements on a session: commands, time control and expectations.
#include <algorithm>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/session_state.h"
#include "raft/node_name.h"

namespace session {

namespace {

std::string tick_text(const Session& session) {
  return sim::short_text({session.position().at.millis});
}

// Runs one statement. The caller adds the statement's file and line to any error message.
struct Executor {
  Session& session;
  sim::Instant begin;  // when the statement began

  Status operator()(const sim::Command& command) const { return session.act(command); }

  Status operator()(const scenario::Tick& tick) const {
    return run_to(session.position().at + tick.by);
  }

  Status operator()(const scenario::Step& step) const {
    for (std::uint64_t i = 0; i < step.items; ++i) {
      if (!session.next_instant()) return failure("nothing more will happen: no node runs");
      RAFT_TRY(check_traps(*session.next_instant()));
      session.step_event();
    }
    return ok();
  }

  Status operator()(const scenario::Never& never) const {
    const sim::Instant end = session.position().at + never.lasting;
    RAFT_TRY_ASSIGN(const bool held, runs_into(never.predicate, end));
    if (!held) return ok();
    return failure("never failed at tick " + tick_text(session) + ": " +
                   scenario::print(never.predicate));
  }

  Status operator()(const scenario::Until& until) const {
    const sim::Instant end = session.position().at + until.within;
    RAFT_TRY_ASSIGN(const bool held, runs_into(until.predicate, end));
    if (held) return ok();
    return failure("until failed: " + sim::short_text(until.within) + " ticks passed, up to tick " +
                   tick_text(session) + ", without " + scenario::print(until.predicate) + "; " +
                   scenario::explain(until.predicate, session.view()));
  }

  Status operator()(const scenario::Expect& expect) const {
    if (session.holds(expect.predicate)) return ok();
    return failure("expect failed at tick " + tick_text(session) + ": " +
                   scenario::print(expect.predicate) + "; but " +
                   scenario::explain(expect.predicate, session.view()));
  }

  Status operator()(const scenario::ExpectNoViolations&) const {
    session.check_linearizability();
    if (session.violations().empty()) return ok();
    return failure("expect no violations failed at tick " + tick_text(session) + ": " +
                   violation_text(session.violations().front()));
  }

  Status operator()(const scenario::ExpectLinearizable&) const {
    const check::LinearizabilityReport report = session.check_linearizability();
    if (report.verdict != check::Verdict::kNotLinearizable) return ok();
    return failure("expect linearizable failed at tick " + tick_text(session) + ": " +
                   report.text.english());
  }

  Status operator()(const scenario::ExpectViolation& expect) const {
    session.check_linearizability();
    const std::vector<check::Violation>& found = session.violations();
    // Skip violations that a command caused on purpose (`ordered`), unless the expectation names
    // their property.
    const auto first = std::find_if(found.begin(), found.end(), [&](const check::Violation& v) {
      return v.property == expect.property || (expect.first && !v.ordered);
    });
    const bool holds = first != found.end() && first->property == expect.property;
    if (!holds) {
      return failure(scenario::print({expect, {}}) + " failed at tick " + tick_text(session) +
                     ": " +
                     (found.empty() ? "nothing was violated"
                                    : "the first was " + violation_text(found.front())));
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
  Status operator()(const scenario::Rules&) const { return not_in_header("rules"); }
  Status operator()(const scenario::DiskImages&) const { return not_in_header("disk-images"); }
  Status operator()(const sim::Boot&) const { return not_in_header("boot"); }

 private:
  static Error failure(std::string message) { return {Code::kUnavailable, std::move(message)}; }

  static Error not_in_header(const std::string& word) {
    return failure(word + " is a header line: put it before the first command of a file");
  }

  static Status check_text(const std::string& text) {
    if (text.size() <= kMaxMarkBytes) return ok();
    return failure("a text of " + std::to_string(text.size()) +
                   " bytes; a recording holds at most " + std::to_string(kMaxMarkBytes) +
                   " of one");
  }

  // Runs until the predicate holds, at most until `end`. Tests it at once and after each event.
  Result<bool> runs_into(const scenario::Predicate& predicate, sim::Instant end) const {
    if (session.holds(predicate)) return true;
    while (const auto next = session.next_instant()) {
      if (*next >= end) break;
      RAFT_TRY(check_traps(*next));
      if (!session.step_event()) break;
      if (session.holds(predicate)) return true;
    }
    RAFT_TRY(run_to(end));
    return false;
  }

  // Like Session::run_until(), but fails as soon as a trap reaches its deadline without firing. A
  // trap is a crash command that waits for a certain event on its node.
  Status run_to(sim::Instant end) const {
    if (end.millis > kMaxInstantMillis) {
      return failure("a run has at most " + std::to_string(kMaxInstantMillis / 1000) +
                     " ticks, and this would go beyond them");
    }
    while (const auto trap = next_deadline(end)) {
      // A trap can still fire exactly at its deadline, so run just past it.
      session.run_until({trap->deadline.millis + 1});
      RAFT_TRY(check_traps(session.position().at));
    }
    session.run_until(end);
    return ok();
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
    return failure("the trap of " + node + " (" + crash + ") was not sprung within " +
                   sim::short_text(sim::kTrapPatience) + " ticks");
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

}  // namespace

Status Session::execute(const scenario::Statement& statement) {
  if (!statement.unresolved.empty()) {
    const auto resolved = scenario::resolve(statement, view());
    if (!resolved && state_->listener) {
      // The listener must not take the stand-in node in `what` for the one that was meant.
      const scenario::Statement failed{scenario::Tick{{0}}, statement.place, statement.unresolved};
      state_->listener->on_begin(failed, position());
      state_->listener->on_done(failed, position(), false);
    }
    if (!resolved) return resolved.error();
    for (const scenario::Statement& one : *resolved) RAFT_TRY(execute(one));
    return ok();
  }
  if (state_->listener) state_->listener->on_begin(statement, position());
  const Status status = std::visit(Executor{*this, position().at}, statement.what);
  if (state_->listener) state_->listener->on_done(statement, position(), status.has_value());
  if (status) return ok();
  return Error{Code::kUnavailable, statement.place.text() + ": " + status.error().message};
}

}  // namespace session
