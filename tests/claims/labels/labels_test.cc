// Reads the labels of the window and of the pictures at many moments, and checks what they state.
#include "tests/claims/labels/labels.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "app/presenting/stage.h"
#include "raft/rng.h"
#include "tests/claims/untidy.h"
#include "tests/ui/harness.h"

namespace claims {
namespace {

using LabelMoments = std::map<Event, sim::Position>;

void add_all_labels(LabelBook& book) {
  add_class_labels(book);
  add_log_labels(book);
  add_stage_labels(book);
  add_step_labels(book);
  add_window_labels(book);
}

std::string false_labels(LabelBook& book, const Run& run, const Record& record,
                         LabelMoments moments) {
  ui::Harness window(*session::Session::replay(run.recording, session::AtEnd{}), 2560, 1440);
  session::Session& session = window.session();
  const sim::Cluster last = session.cluster().clone();
  moments[record.end()] = session.position();
  std::string found;
  for (const auto& [event, position] : moments) {
    if (!session.seek(session::AtPosition{position}))
      return "cannot go to event " + std::to_string(event);
    Glance glance(record, session.cluster(), last);
    read_window_labels(book, glance, window);
    presenting::Stage stage;
    stage.show(session);
    read_class_labels(book, glance, stage);
    read_log_labels(book, glance, stage);
    read_stage_labels(book, glance, stage);
    if (event == record.end()) read_tape_labels(book, glance, stage);
    read_step_labels(book, glance, session, stage);
    for (const std::string& claim : book.take_false_claims())
      found += "event " + std::to_string(event) + ": " + claim + "\n";
  }
  return found;
}

// Some moments of the plots, and some at which a role, a log or a commit index has just changed.
LabelMoments label_moments(const UntidyRun& run, const Record& record, std::uint64_t seed) {
  raft::Rng rng(seed, 0);
  LabelMoments moments;
  for (std::size_t i = 0; i < 4; ++i) {
    const std::size_t back = i == 0 ? 0 : rng.below(run.moments.size());
    const sim::Position at = run.moments[run.moments.size() - 1 - back];
    moments[at.events] = at;
  }
  for (const FactKind kind : {FactKind::kRole, FactKind::kAppend, FactKind::kCommit,
                              FactKind::kTruncate, FactKind::kSnapshot, FactKind::kCrash}) {
    std::vector<Event> events;
    for (const Fact& fact : record.facts()) {
      if (fact.kind == kind && fact.event >= run.moments.front().events)
        events.push_back(fact.event);
    }
    if (events.empty()) continue;
    Event event = events[rng.below(events.size())];
    if (rng.chance(1, 2)) event = std::min(record.end(), event - 1 + rng.below(8));
    moments[event].events = event;
    moments[event].at = record.time_of(event);
  }
  return moments;
}

TEST(LabelClaims, HoldInUntidyRuns) {
  LabelBook book;
  add_all_labels(book);
  const std::vector<std::uint64_t> seeds = seeds_to_play(untidy_plots().size());
  for (const std::uint64_t seed : seeds) {
    const UntidyRun run = untidy_run(seed);
    const Record record(run.recording);
    const std::string found = false_labels(book, run, record, label_moments(run, record, seed));
    EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
  }
  const std::uint64_t reach = book.print_reach();
  EXPECT_GE(reach, seeds.size() >= untidy_plots().size() ? 80U : 1U);
}

}  // namespace
}  // namespace claims
