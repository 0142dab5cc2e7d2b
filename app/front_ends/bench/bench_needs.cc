// Measures the search for the commands that a violation needs, in plays of its run. Each run has 15
// commands, and its violation comes at the end of 300 ticks.
#include <string_view>

#include "app/checking/experiment/same_violation.h"
#include "app/checking/experiment/search.h"
#include "app/front_ends/bench/bench.h"
#include "app/simulation/session/run_scenario.h"

namespace bench {
namespace {

constexpr std::string_view kUntidyStaleRead =
    "campaign n1\ntick 20\nput a 1\ntick 20\ncrash n4\ntick 20\nrestart n4\ntick 20\n"
    "put x 1\ntick 20\npause n5\ntick 5\nresume n5\ntick 35\ncut n2 n4\ntick 20\nheal\ntick 40\n"
    "put b 1\ntick 40\nget a\ntick 40\npartition {n3}\ntick 5\nput x 2\ntick 5\nput c 1\ntick 8\n"
    "get x via n3 read=local\ntick 2\n";

// The stale value has all the appends in it, so nearly every command stays. That is the most work.
constexpr std::string_view kTidyStaleRead =
    "put a 1\ntick 40\nappend x a\ntick 20\nappend x b\ntick 20\nappend x c\ntick 20\n"
    "append x d\ntick 20\nappend x e\ntick 20\nappend x f\ntick 20\nappend x g\ntick 20\n"
    "append x h\ntick 20\nappend x i\ntick 20\nappend x j\ntick 20\nappend x k\ntick 10\n"
    "partition {n3}\nput x 2\ntick 48\nget x via n3 read=local\ntick 2\n";

constexpr std::string_view kUntidyMistake =
    "campaign n1\ntick 20\nmistake vote-twice on\ntick 1\nmistake vote-twice off\ntick 39\n"
    "put a 1\ntick 40\npause n4\ntick 5\nresume n4\ntick 55\ncut n3 n4\ntick 40\nheal\ntick 40\n"
    "get a\ntick 40\ncrash n5 lose=disk\ntick 12\nmistake vote-without-log-check on\ncut n1 n2\n"
    "put x 1\ntick 6\ncrash n1\ncampaign n2\ntick 2\n";

Status measure_needs(std::string_view name, std::string_view scenario, const Emit& emit) {
  constexpr int kRounds = 3, kPlays = 10;
  const session::RunOutcome run = session::run_scenario_text(scenario, name, {});
  if (!run.session || run.session->violations().empty())
    return Error{Code::kCorruption, "the run violates nothing"};
  const check::Violation& violation = run.session->violations().front();
  double playing = 0, searching = 0;
  experiment::Finding finding;
  for (int round = 0; round < kRounds; ++round) {
    const Stopwatch plays;
    for (int i = 0; i < kPlays; ++i) session::run_scenario_text(scenario, name, {});
    playing += plays.cpu() / kPlays;
    const Stopwatch watch;
    experiment::Search search(run.session->recording(), run.session->position(),
                              experiment::same_violation(violation.property, violation.event));
    search.go_on();
    searching += watch.cpu();
    finding = search.finding();
  }
  if (finding.state != experiment::SearchState::kComplete || !finding.enough)
    return Error{Code::kCorruption, "the search did not complete"};
  emit(figure(name, "cpu_ns", searching / kRounds));
  emit(figure(name, "ratio", searching / playing, "one-play"));
  emit(figure(name, "replays", static_cast<double>(finding.replays)));
  emit(figure(name, "commands", static_cast<double>(finding.commands)));
  emit(figure(name, "commands needed", static_cast<double>(finding.enough->size())));
  return ok();
}

}  // namespace

Status run_needs(const Emit& emit) {
  RAFT_TRY(measure_needs("needs-stale-read", kUntidyStaleRead, emit));
  RAFT_TRY(measure_needs("needs-mistake", kUntidyMistake, emit));
  return measure_needs("needs-nearly-all", kTidyStaleRead, emit);
}

}  // namespace bench
