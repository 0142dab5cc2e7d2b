// Checks the counts and words of the class picture, in free play and in a scripted scene.
#include <gtest/gtest.h>

#include "app/presenting/for_class/class_scene.h"
#include "app/presenting/for_class/free_play.h"
#include "tests/claims/for_class/class_claims.h"
#include "tests/claims/runs.h"
#include "tests/claims/untidy.h"

namespace claims {
namespace {

Book<ClassMoment> class_book() {
  Book<ClassMoment> book;
  add_class_claims(book);
  return book;
}

// Counts change at votes and at syncs, so the moments lie there, and at the first violation.
std::set<Event> moments_of(const Record& record) {
  constexpr std::size_t kOfEachKind = 5;
  std::set<Event> moments = {record.end()};
  if (!record.violations().empty()) moments.insert(record.violations().front().event);
  for (const auto& kind : {raft::EventKind::kVoteCounted, raft::EventKind::kAppended}) {
    std::vector<Event> events;
    for (const Fact& fact : record.facts()) {
      if (fact.has_core && fact.core.kind == kind)
        events.push_back(fact.event + (kind == raft::EventKind::kAppended ? 3 : 0));
    }
    for (std::size_t i = 0; i < kOfEachKind && !events.empty(); ++i)
      moments.insert(std::min(record.end(), events[(events.size() - 1) * (i + 1) / kOfEachKind]));
  }
  return moments;
}

lesson::Focus focus_for(std::uint64_t seed, const sim::ClusterView& view) {
  using lesson::FocusKind;
  if (seed % 3 == 0)
    return {1, "", {{FocusKind::kPanel, {}, {}, 0, "ring"}, {FocusKind::kShow, {}, {}, 0, "vote"}}};
  if (seed % 3 == 1) return {};
  return {1, "", {{FocusKind::kLog, {}, {}, std::max<std::uint64_t>(1, view.commit.value), ""}}};
}

TEST(ClassClaims, EachTemplateHasAClaim) {
  std::set<std::string> templates =
      templates_in({"app/presenting/for_class", "app/presenting/what_if.cc"});
  templates.insert("Raft as in figure 2");  // the badge has it from sim::dialect_words()
  EXPECT_EQ(class_book().outdated(templates), "");
  // The close-ups have their claims in tests/claims/close_ups.
  for (const std::string& key : templates_in({"app/presenting/for_class/node_inside_words.cc"}))
    templates.erase(key);
  // These two state nothing about the run.
  templates.erase("fast forward");
  templates.erase("Each answer must be one that a single store could have given");
  EXPECT_EQ(class_book().unclaimed(templates), "");
}

void expect_true_pictures(Book<ClassMoment>& book, const Run& run, std::uint64_t seed) {
  const Record record(run.recording);
  session::Session session = *session::Session::replay(run.recording, session::AtEvent{0});
  std::vector<presenting::Cue> cues;
  std::string found;
  for (const Event now : moments_of(record)) {
    while (session.position().events < now) session.step_event();
    presenting::Stage stage;
    stage.show(session);
    presenting::FreePlay play;
    play.show(stage, {});
    found += false_claims(book, play.content(), {&record, now});
    cues.push_back({.at = session.position(), .focus = focus_for(seed, session.view())});
    if (const sim::NodeView* leader = session.view().node(session.view().leader))
      cues.push_back({.at = session.position(),
                      .focus = {1,
                                "",
                                {{lesson::FocusKind::kLog, {}, {}, leader->last.value, ""},
                                 {lesson::FocusKind::kShow, {}, {}, 0, "known"}}}});
    for (const char* value : {"members", "term", "timeout"})
      cues.push_back({.at = session.position(),
                      .focus = {1, "", {{lesson::FocusKind::kShow, {}, {}, 0, value}}}});
  }
  const presenting::ClassScene scene = *presenting::ClassScene::of(session, cues);
  for (std::size_t cue = 0; cue < scene.size(); ++cue)
    found += false_claims(book, scene.content(cue), {&record, cues[cue].at.events});
  EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
}

TEST(ClassClaims, HoldInUntidyRuns) {
  Book<ClassMoment> book = class_book();
  for (const std::uint64_t seed : seeds_to_play(untidy_plots().size()))
    expect_true_pictures(book, untidy_run(seed), seed);
}

TEST(ClassClaims, HoldInRunsAsUsersMakeThem) {
  Book<ClassMoment> book = class_book();
  const std::vector<std::uint64_t> seeds = seeds_to_play(40);
  for (const std::uint64_t seed : seeds) expect_true_pictures(book, run_of_seed(seed), seed);
  const std::uint64_t reach = book.print_reach();
  EXPECT_GE(reach, seeds.size() >= kRunsOfNight ? 75U : 1U);
}

}  // namespace
}  // namespace claims
