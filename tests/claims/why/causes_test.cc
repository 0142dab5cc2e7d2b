// Checks the answer to `why violated` by replays of its own. Only the test calls the search.
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>

#include "app/explaining/why/needs.h"
#include "app/explaining/why/run_file.h"
#include "tests/claims/untidy.h"
#include "tests/claims/why/causes.h"

namespace claims {
namespace {

// Returns false if the run has no violation.
bool check_causes(CauseBook& book, const Run& run, std::uint64_t seed,
                  std::uint64_t most_events = UINT64_MAX) {
  session::Session session = *session::Session::replay(run.recording);
  const bool violated = why::answer(session, {why::Asks::kViolated})->holds;
  if (!violated) return false;
  keep_scenario(run, seed);
  const check::Violation violation = *why::violation_in_question(session);
  const auto search = why::search_for_needs(session, violation, {.most_events = most_events});
  search->go_on();
  const why::NeededCommands needs = why::needs_of(search->finding());
  Causes causes{run.recording, violation, most_events != UINT64_MAX};
  for (const why::Cause& one : needs.commands)
    causes.listed.push_back({one.at, one.text.english()});
  for (const sim::RequestView& one : session.view().requests) {
    if (one.outcome == sim::Outcome::kOk) causes.succeeded.push_back(one.request);
  }
  if (search->shortest_run() != nullptr)
    causes.short_run = run_of_text(*why::scenario_of(*search->shortest_run(), "")).recording;
  book.check(needs.summary, causes);
  for (const words::Phrase& remark : needs.remarks) book.check(remark, causes);
  for (const std::string& claim : book.take_false_claims())
    ADD_FAILURE() << "seed " << seed << " --at end violated\n" << claim << "\n" << run.scenario;
  return true;
}

TEST(CauseClaims, HoldInUntidyRuns) {
  CauseBook book = cause_book();
  std::vector<std::uint64_t> seeds = seeds_to_play(2 * untidy_plots().size());
  // With another seed, this run violates a second property first.
  if (seeds.size() > 1 && seeds.back() < 831) seeds.push_back(831);
  std::size_t violated = 0;
  for (const std::uint64_t seed : seeds) {
    const UntidyRun run = untidy_run(seed);
    if (!check_causes(book, run, seed)) continue;
    ++violated;
    check_causes(book, run, seed, 1000);
  }
  std::cout << violated << " answers name the causes of a violation.\n";
  // The swarm stays within what Raft tolerates.
  EXPECT_GE(violated, plays_swarm() ? 0 : seeds.size() / 20);
  book.print_reach();
}

}  // namespace
}  // namespace claims
