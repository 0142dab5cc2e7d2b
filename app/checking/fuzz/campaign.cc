#include "app/checking/fuzz/campaign.h"

#include "app/checking/fuzz/healing.h"
#include "app/checking/fuzz/nemesis.h"
#include "app/simulation/checks/earlier_faults.h"
#include "app/simulation/own_core/program.h"
#include "raft/assert.h"

namespace fuzz {

namespace {

// A long campaign accepts a few misses of liveness, so such a miss must not hide anything worse.
std::string also_violated(const session::Session& session, const check::Violation& first) {
  if (first.property != check::Property::kLiveness) return "";
  for (const check::Violation& other : session.violations()) {
    if (!other.expected && other.property != first.property)
      return "; it also violates " + std::string(check::property_name(other.property));
  }
  return "";
}

}  // namespace

Outcome outcome_of(session::Session& session) {
  const session::Verdict verdict = session::conclude(session, "");
  Outcome outcome{verdict.exit, {}, 0, {}, {}};
  if (const check::Violation* violation = first_violation(session)) {
    outcome.property = violation->property;
    outcome.event = violation->event;
    outcome.at = violation->at;
    outcome.text =
        check::text_with_earlier_faults(*violation).english() + also_violated(session, *violation);
  } else if (!verdict.text.empty()) {
    outcome.text = verdict.text.substr(verdict.text.find_first_not_of(": "));
  }
  return outcome;
}

std::string command_of(const RunSpec& spec) {
  const std::string seed = std::to_string(spec.seed);
  std::string out = "raftarium fuzz --seeds " + seed + ".." + seed;
  const std::uint64_t usual = spec.core.empty() ? kDefaultTicks : kDefaultTicksOfProgram;
  if (spec.ticks != usual) out += " --ticks " + std::to_string(spec.ticks);
  if (spec.profile != Profile::kAll) out += " --profile " + std::string(profile_name(spec.profile));
  if (spec.mistake) out += " --mistake " + std::string(raft::mistake_name(*spec.mistake));
  if (spec.core.empty()) return out;
  out += " --core '";
  for (const char c : spec.core) out += c == '\'' ? "'\\''" : std::string(1, c);
  return out + "'";
}

Played play(const RunSpec& spec) {
  Plan plan = make_plan(spec);
  if (!spec.core.empty()) plan.config.program = *own::Program::of_command(spec.core);
  auto booted = session::Session::start(plan.config);
  RAFT_ASSERT(booted.has_value());
  session::Session session = *std::move(booted);
  session.set_checkpoint_budget(0);  // a fuzzing run never seeks back
  session.keep_no_facts();
  session.set_about(spec.core.empty() ? command_of(spec) : "Seed " + std::to_string(spec.seed), "");
  const auto must = [&](const sim::Command& command) {
    const Status done = session.act(command);
    RAFT_ASSERT(done.has_value());
  };
  must(sim::SetNetwork{plan.network});
  if (spec.mistake) must(sim::SetMistake{*spec.mistake, true, {}});
  must(plan.workload);

  const bool safe = Nemesis(session, plan).run_until(sim::Instant{} + sim::ticks(spec.ticks));
  std::optional<std::string> missing;
  if (safe) missing = heal_and_demand(session);
  Outcome outcome = outcome_of(session);
  if (missing && outcome.exit == session::Exit::kOk) {
    outcome = {session::Exit::kNoProgress, check::Property::kLiveness, session.position().events,
               session.position().at, *missing};
    session.note(*missing);
  }
  return {std::move(outcome), std::move(session)};
}

}  // namespace fuzz
