// raftarium run FILE --seeds A..B: prints a verdict for each seed.
#include "app/checking/experiment/known_faults.h"
#include "app/explaining/script/runner.h"
#include "app/front_ends/cli/failed_run.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/support/characters/json_writer.h"

namespace cli {
namespace {

std::string seed_verdict_text(const script::Verdict& verdict) {
  if (verdict.exit == Exit::kOk)
    return "passes" + (verdict.note.empty() ? "" : "; " + verdict.note);
  const std::string where =
      verdict.line == 0 ? "fails: " : "fails at line " + std::to_string(verdict.line) + ": ";
  if (verdict.violation) return where + "violated: " + session::violation_text(*verdict.violation);
  return where + (verdict.failed ? explain::error_without_place(*verdict.failed, verdict.message)
                                 : verdict.message);
}

}  // namespace

Result<Exit> run_seeds(const Arguments& arguments) {
  for (const std::string option : {"--seed", "--record", "--state", "--log-tail", "--history",
                                   "--trace", "--disk", "--onto", "--at", "--lines"}) {
    if (arguments.has(option))
      return usage_error(option + " is for one run, and does not go with --seeds");
  }
  RAFT_TRY_ASSIGN(const auto seeds, arguments.seeds());
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const std::string text, scenario_in(file));
  script::Options options{.file = file, .verdict_only = true};
  options.run.core = arguments.value("--core").value_or("");
  Exit first_exit = Exit::kOk;
  std::uint64_t failing = 0, first_failing = 0;
  words::Phrase faults;
  for (std::uint64_t seed = seeds.first; seed <= seeds.second; ++seed) {
    options.run.seed = seed;
    script::Runner runner(text, options);
    runner.work();
    const script::Verdict& verdict = *runner.run().verdict;
    if (!verdict.began) return fail(verdict.exit, verdict.message);
    if (arguments.has("--json")) {
      print_line_now(outcome_json(*runner.session(), verdict.exit, verdict.message)
                         .add("line", line_json(verdict.line))
                         .add_with_text("seed", seed)
                         .text());
    } else {
      print_line_now("seed " + std::to_string(seed) + ": " + seed_verdict_text(verdict));
    }
    if (verdict.exit == Exit::kOk || ++failing > 1) continue;
    first_exit = verdict.exit;
    first_failing = seed;
    faults = experiment::known_faults_remark(*runner.session(), experiment::RulesFrom::kScenario);
  }
  if (failing == 0) return Exit::kOk;
  message("it fails with " + std::to_string(failing) + " of " +
          counted(seeds.second - seeds.first + 1, "seed") + hint_to_ask(arguments, first_failing));
  if (!faults.empty()) message(faults.english());
  return first_exit;
}

}  // namespace cli
