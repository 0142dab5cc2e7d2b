// Reads the labels of the window and of the pictures at many moments, and checks what they state.
#include "tests/claims/labels/labels.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "app/front_ends/window/features/step/actions.h"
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

sim::Position position_of_event(const Record& record, Event event) {
  sim::Position position;
  position.events = event;
  position.at = record.time_of(event);
  return position;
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
    moments[event] = position_of_event(record, event);
  }
  return moments;
}

void expect_true_labels(LabelBook& book, std::uint64_t seed) {
  const UntidyRun run = untidy_run(seed);
  const Record record(run.recording);
  const std::string found = false_labels(book, run, record, label_moments(run, record, seed));
  EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
}

// Untidy runs seldom get here. Every event after the election is read.
TEST(LabelClaims, HoldAtEachEventOfRareRuns) {
  LabelBook book;
  add_all_labels(book);
  const std::string start =
      "nodes 3\nset election-tick 100\nnetwork perfect\ncampaign n1\nuntil converged\ntick 1\n";
  const Event started = Record(run_of_text(start).recording).end();
  for (const char* rest :
       {"set sync-latency 0.6\nput x 1\nuntil commit n1 = 2\ncrash n1\ntick 1\n",
        "partition {n1}\nput x 1 via n1\nput y 1 via n1\ncampaign n2\ntick "
        "4\nset n1 sync-latency 1\nheal\ntick 5\n",
        "crash n3\nput x 1\ntick 2\ncompact\ntick 2\nrestart n3\ntick 5\n", "change +n4\ntick 4\n",
        "put x 1\nuntil in-flight reply n1->* = 1\ndrop reply n1->*\ncrash n1\ncampaign n2\nuntil "
        "applied n3 = 4\ntick 1\n"}) {
    const claims::Run run = run_of_text(start + rest);
    const Record record(run.recording);
    LabelMoments moments;
    for (Event event = started; event < record.end(); ++event)
      moments[event] = position_of_event(record, event);
    EXPECT_EQ(false_labels(book, run, record, moments), "") << run.scenario;
  }
}

TEST(LabelClaims, HoldInRowsWithManyKeysAndChunks) {
  LabelBook book;
  add_row_labels(book);
  std::string text =
      "nodes 3\nset snapshot-chunk 32\nset snapshot-window 1\nset apply-latency 0.5\ncampaign "
      "n1\nuntil converged\ncrash n3\n";
  for (int key = 0; key < 60; ++key) text += "put k" + std::to_string(key % 9) + " 1 via n1\n";
  const claims::Run run = run_of_text(text + "tick 8\ncompact\ntick 4\nrestart n3\ntick 12\n");
  const Record record(run.recording);
  session::Session session = *session::Session::replay(run.recording, session::AtEnd{});
  for (Event event = 1; event <= record.end(); event += 7) {
    ASSERT_TRUE(session.seek(session::AtPosition{position_of_event(record, event)}));
    Glance glance(record, session.cluster(), session.cluster());
    presenting::Stage stage;
    stage.show(session);
    read_row_labels(book, glance, stage);
    for (const std::string& claim : book.take_false_claims())
      ADD_FAILURE() << event << ": " << claim;
  }
}

// Only Step has tooltips for match and next. In this run, a snapshot is lost and sent again.
void expect_true_labels_in_step(LabelBook& book) {
  const claims::Run run = run_of_text(
      "nodes 3\nset sync-latency 1\ncampaign n1\nuntil converged\ncrash n3\nput x 1\ntick 6\n"
      "compact n1 to 2\ntick 6\nrestart n3\nuntil in-flight snapshot n1->n3 = 1\n"
      "drop snapshot n1->n3\nuntil converged\ntick 1\n");
  const Record record(run.recording);
  ui::Harness window(*session::Session::replay(run.recording, session::AtEnd{}), 1280, 720);
  const sim::Cluster last = window.session().cluster().clone();
  window.app().perform(ui::action::kStepMode);
  int tips = 0;
  for (Event event = 1; event <= record.end(); event += 5) {
    window.app().playback().go_to(session::AtEvent{event});
    window.settle();
    Glance glance(record, window.session().cluster(), last);
    tips += read_mark_tips(book, glance, window);
    presenting::Stage stage;
    stage.show(window.session());
    read_step_labels(book, glance, window.session(), stage);
    for (const std::string& claim : book.take_false_claims())
      ADD_FAILURE() << event << ": " << claim;
  }
  EXPECT_GT(tips, 100);
}

// 30: a disk is lost. 58: a restart applies entries. 209: a violation overrules a commit. 218: a
// snapshot flies. 461: snapshots hide a difference.
TEST(LabelClaims, HoldInSeedsThatFoundFaults) {
  LabelBook book;
  add_all_labels(book);
  for (const std::uint64_t seed : {30U, 58U, 209U, 218U, 461U}) expect_true_labels(book, seed);
}

TEST(LabelClaims, HoldInUntidyRuns) {
  LabelBook book;
  add_all_labels(book);
  const std::vector<std::uint64_t> seeds = seeds_to_play(untidy_plots().size());
  for (const std::uint64_t seed : seeds) expect_true_labels(book, seed);
  expect_true_labels_in_step(book);
  const std::uint64_t reach = book.print_reach();
  EXPECT_GE(reach, seeds.size() >= untidy_plots().size() ? 80U : 1U);
}

}  // namespace
}  // namespace claims
