// raftarium run: plays a scenario, and prints a narration or JSON.
#include "app/checking/experiment/known_faults.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/failed_run.h"
#include "app/front_ends/cli/line_results.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/run_report.h"
#include "app/simulation/session/folder_repair.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/savepoint.h"
#include "storage/plain_database.h"

namespace cli {
namespace {

// The narration cannot show a difference at its event if only later events prove it.
void print_late_difference(const session::Session& session) {
  for (const check::Difference& found : session::differences_of(session)) {
    if (found.suspicion) continue;
    if (found.evidence != found.at) {
      message("the first difference is at event " + std::to_string(found.at.events) + ": " +
              found.text.english() + " (" + std::string(found.cite) + ")");
    }
    return;
  }
}

}  // namespace

Result<Exit> run_command(const Arguments& arguments) {
  for (const std::string other : {"--json", "--state", "--onto"}) {
    if (arguments.has("--lines") && arguments.has(other))
      return fail(Exit::kUsage, "--lines does not go with " + other);
  }
  if (arguments.has("--seeds")) return run_seeds(arguments);
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto seed, arguments.number("--seed"));
  RunReport report(arguments);

  if (arguments.has("--disk") && arguments.has("--record")) {
    return fail(Exit::kUsage,
                "a run on plain files cannot be recorded: the recording would lack their contents");
  }

  session::RunOptions options{
      seed, &report, {}, arguments.value("--core").value_or(""), [&](session::Session& session) {
        tell_start(session, file);
        return report.follow(session);
      }};
  if (const auto folder = arguments.value("--disk")) session::use_plain_files(options, *folder);
  const auto onto = arguments.value("--onto");
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  if (onto && (arguments.has("--seed") || arguments.has("--disk"))) {
    return fail(Exit::kUsage, "--onto goes on with the recording's seed and disks");
  }
  if (!onto && arguments.has("--at")) return fail(Exit::kUsage, "--at goes with --onto");
  storage::tell_waiting([](const std::string& database) {
    message(database + ": another program has locked it; the run goes on once it lets go");
  });
  RAFT_TRY(report.begin());
  // A pipe can be read only once, and the trials need the text again.
  RAFT_TRY_ASSIGN(const std::string text,
                  onto ? Result<std::string>(std::string()) : scenario_in(file));
  const auto run_text = arguments.has("--lines") ? run_and_print_lines : session::run_scenario_text;
  auto outcome = onto ? session::run_scenario_onto(file, *onto, target, options)
                      : run_text(text, file, options);
  if (outcome.session) report.tell_rest(*outcome.session);
  const bool has_images = outcome.session && !records_of(*outcome.session).disk_images.empty();
  if (has_images && outcome.exit == Exit::kViolated) {
    if (const auto mixed = session::find_mixed_databases(*outcome.session))
      outcome.message += ". " + mixed->what.english();
  }
  if (!outcome.message.empty())
    message(outcome.message + (outcome.session ? hint_to_ask(arguments, seed) : ""));
  if (!outcome.note.empty()) message(outcome.note);
  if (!outcome.session) return outcome.exit;
  tell_rules(*outcome.session, onto.value_or(file));
  const bool has_failed = outcome.exit != Exit::kOk;
  using enum experiment::RulesFrom;
  remark(experiment::known_faults_remark(*outcome.session, onto ? kRecording : kScenario));
  if (!arguments.has("--json") && !arguments.has("--state") && !arguments.has("--lines")) {
    print_late_difference(*outcome.session);
    tell_cause(outcome);
  }
  return report.finish(*outcome.session, outcome.exit, outcome.message, [&](json::Object& object) {
    if (!has_failed) return;
    std::uint64_t line = outcome.failed ? outcome.failed->place.line : 0;
    if (const auto* violation = session::first_unexpected(outcome.session->violations()))
      line = report.line_of_event(violation->event);
    object.add("line", line_json(line));
    object.add("passes_without", quick_passes_without(arguments, text, *outcome.session));
  });
}

}  // namespace cli
