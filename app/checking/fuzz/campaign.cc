#include "app/checking/fuzz/campaign.h"

#include "app/checking/fuzz/healing.h"
#include "app/checking/fuzz/nemesis.h"
#include "app/checking/fuzz/swarm.h"
#include "app/simulation/checks/earlier_faults.h"
#include "app/simulation/cluster/dialect.h"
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

// Plays the run of a profile that has a plan, up to its healing or its first violation.
session::Session play_plan(const RunSpec& spec, sim::Watchers* watchers) {
  Plan plan = make_plan(spec);
  if (!spec.core.empty()) plan.config.program = *own::Program::of_command(spec.core);
  session::Session session = start_run(spec, plan.config, {}, watchers);
  const auto must = [&](const sim::Command& command) {
    const Status done = session.act(command);
    RAFT_ASSERT(done.has_value());
  };
  must(sim::SetNetwork{plan.network});
  if (spec.mistake) must(sim::SetMistake{*spec.mistake, true, {}});
  must(plan.workload);
  Nemesis(session, plan).run_until(sim::Instant{} + sim::ticks(spec.ticks));
  return session;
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
  if (spec.ticks != usual_ticks(spec)) out += " --ticks " + std::to_string(spec.ticks);
  if (spec.profile != Profile::kAll) out += " --profile " + std::string(profile_name(spec.profile));
  if (spec.rules != sim::kModelVersion) out += " --rules " + std::to_string(spec.rules);
  if (spec.dialect) out += " --dialect " + std::string(sim::dialect_name(*spec.dialect));
  if (spec.mistake) out += " --mistake " + std::string(raft::mistake_name(*spec.mistake));
  if (spec.core.empty()) return out;
  out += " --core '";
  for (const char c : spec.core) out += c == '\'' ? "'\\''" : std::string(1, c);
  return out + "'";
}

session::Session start_run(const RunSpec& spec, const sim::ClusterConfig& config,
                           session::DiskImages images, sim::Watchers* watchers) {
  auto booted = session::Session::start(config, std::move(images));
  RAFT_ASSERT(booted.has_value());
  session::Session session = *std::move(booted);
  session.set_checkpoint_budget(0);  // a fuzzing run never seeks back
  session.keep_no_facts();
  session.set_about(spec.core.empty() ? command_of(spec) : "Seed " + std::to_string(spec.seed), "");
  if (watchers != nullptr) session.watch(*watchers);
  return session;
}

Played play(const RunSpec& spec, sim::Watchers* watchers) {
  session::Session session =
      spec.profile == Profile::kSwarm ? play_swarm(spec, watchers) : play_plan(spec, watchers);
  const std::optional<std::string> missing = heal_and_demand(session);
  Outcome outcome = outcome_of(session);
  if (missing && outcome.exit == session::Exit::kOk) {
    outcome = {session::Exit::kNoProgress, check::Property::kLiveness, session.position().events,
               session.position().at, *missing};
    session.note(*missing);
  }
  return {std::move(outcome), std::move(session)};
}

}  // namespace fuzz
