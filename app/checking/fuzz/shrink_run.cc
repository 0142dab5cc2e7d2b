#include "app/checking/fuzz/shrink_run.h"

#include <algorithm>

#include "app/checking/fuzz/healing.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/line.h"

namespace fuzz {
namespace {

// Returns the violation that the goal asks for, or null.
const check::Violation* found(const session::Session& session, const Goal& goal) {
  const auto& all = session.violations();
  const auto it = std::find_if(all.begin(), all.end(), [&](const check::Violation& violation) {
    return violation.property == goal.property;
  });
  if (it == all.end() || (goal.first && it != all.begin())) return nullptr;
  return &*it;
}

// Returns true if the violations so far already show whether the run fails as `goal` asks.
bool decided(const session::Session& session, const Goal& goal) {
  return !session.violations().empty() && (goal.first || found(session, goal) != nullptr);
}

// Runs every event before `at`, and then up to `events` events at `at`. Returns false if it stops
// early, because a violation has decided the result.
bool go_to(session::Session& session, const Goal& goal, sim::Instant at, std::uint64_t events) {
  const auto step = [&] { return session.step_event() && !decided(session, goal); };
  while (const auto next = session.next_instant()) {
    if (*next >= at) break;
    if (!step()) return false;
  }
  session.run_until(at);
  for (; events > 0 && session.next_instant() == session.position().at; --events) {
    if (!step()) return false;
  }
  return true;
}

// Plays the commands and runs to the candidate's end. Returns false if a violation decided the
// result earlier.
bool carry_out(session::Session& session, const Goal& goal, const Candidate& candidate,
               std::vector<Step>& kept) {
  for (const Step& step : candidate.steps) {
    if (step.at >= candidate.end) break;
    if (!go_to(session, goal, step.at, step.events)) return false;
    if (!session.act(step.command)) continue;
    kept.push_back(step);
    if (decided(session, goal)) return false;
  }
  return go_to(session, goal, candidate.end, 0);
}

}  // namespace

std::optional<Failure> play(const Candidate& candidate, const Goal& goal) {
  auto booted = session::Session::start(candidate.config, candidate.disk_images);
  if (!booted) return std::nullopt;
  Failure failure{*std::move(booted), {}, candidate.end};
  session::Session& played = failure.session;
  played.set_checkpoint_budget(0);
  const bool undecided = carry_out(played, goal, candidate, failure.steps);
  if (goal.healing) {
    // A violation before the healing phase is a different failure.
    if (!undecided) return std::nullopt;
    const auto missing = heal_and_demand(played);
    if (missing && goal.property == check::Property::kLiveness && played.violations().empty()) {
      played.note(*missing);
      return failure;
    }
  }
  if (goal.property == check::Property::kLinearizability) played.check_linearizability();
  const check::Violation* violation = found(played, goal);
  if (violation == nullptr) return std::nullopt;
  if (!goal.healing) failure.end = {violation->at.millis + 1};
  return failure;
}

Result<Candidate> candidate_of(const session::Recording& recording) {
  Candidate out{recording.config, recording.disk_images, {}, {}};
  RAFT_TRY_ASSIGN(session::Session session,
                  session::Session::start(recording.config, recording.disk_images));
  session.set_checkpoint_budget(0);
  const session::Line line(recording, recording.active);
  for (std::size_t i = 0; i < line.commands(); ++i) {
    const session::RecordedCommand& recorded = line.command(i);
    session.run_until(recorded.at.at);
    Step step{recorded.at.at, 0, {}};
    for (; session.position().events < recorded.at.events; ++step.events) {
      if (!session.step_event()) break;
    }
    RAFT_TRY_ASSIGN(step.command, scenario::parse_command(recorded.line));
    if (const Status done = session.act(step.command); !done) {
      return Error{Code::kCorruption,
                   "the command '" + recorded.line + "' cannot be done: " + done.error().message};
    }
    out.steps.push_back(std::move(step));
  }
  out.end = {line.end().at.millis + 1};
  return out;
}

}  // namespace fuzz
