// Checks the headline and the logs' notes at five moments of each run.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/explaining/explain/gone_entries.h"
#include "app/explaining/explain/row_note.h"
#include "app/export/picture.h"
#include "app/pictures/desk_picture/leadership.h"
#include "raft/rng.h"
#include "tests/claims/story/picture_claims.h"
#include "tests/claims/story/rare_runs.h"
#include "tests/claims/untidy.h"

namespace claims {
namespace {

// In this run, a write is appended again after its first try was compacted.
constexpr std::uint64_t kCompactedTry = 1745;

Book<Glimpse> picture_book() {
  Book<Glimpse> book;
  add_picture_claims(book);
  return book;
}

// Most notes last only a moment, so three of the five lie next to a fact that brings one.
std::set<Event> five_moments(const KnownRun& run, std::uint64_t seed) {
  raft::Rng rng(seed, 0x57A3);
  std::set<Event> moments = {run.end()};
  for (const FactKind kind : {FactKind::kTruncate, FactKind::kCrash, FactKind::kAppend}) {
    std::vector<Event> events;
    for (const Fact& fact : run.facts()) {
      if (fact.kind == kind) events.push_back(fact.event - (kind == FactKind::kTruncate ? 1 : 0));
    }
    if (!events.empty()) moments.insert(events[rng.below(events.size())]);
  }
  while (moments.size() < std::min<Event>(5, run.end())) moments.insert(rng.below(run.end()));
  return moments;
}

// The window's header and the summary of exports put these figures around the leader's words.
void check_headline(Book<Glimpse>& book, const sim::ClusterView& view, const Glimpse& glimpse) {
  const KnownRun& run = *glimpse.run;
  std::vector<NodeId> others = run.leaders(glimpse.now);
  const words::Phrase leader = scene::leader_words(view);
  book.check(leader, glimpse);
  book.check(scene::words_before_term(view), glimpse);
  // A lesson may hide which of several leaders has a majority.
  sim::ClusterView covered = view;
  covered.nodes.front().unknown.majority = sim::Untold::covered();
  if (others.size() > 1) book.check(scene::words_before_term(covered), glimpse);
  const bool plain = others.empty() ? leader.english() == "none"
                                    : leader.english() == words::names({view.leader}) &&
                                          simply_leads(glimpse, view.leader);
  if (leader.key().empty() && !plain) book.refute("false: leader " + leader.english());
  // What is committed stays so, whichever nodes run.
  std::uint64_t commit = 0;
  for (const NodeId id : run.nodes(glimpse.now))
    commit = std::max(commit, run.node(id, glimpse.now).commit);
  while (!run.commits(commit + 1, glimpse.now).empty()) ++commit;
  const std::string summary = "term " + std::to_string(highest_term(glimpse)) + " · " +
                              (others.empty() ? "no leader" : "leader " + leader.english()) +
                              " · commit " + std::to_string(commit);
  if (exporter::summary_of(view) != summary) book.refute("false: " + exporter::summary_of(view));
  std::erase(others, view.leader);
  if (scene::leader_names(view, view.leader) != words::names(others))
    book.refute("false: also claims " + scene::leader_names(view, view.leader));
}

void check_pictures(Book<Glimpse>& book, const Run& run, std::uint64_t seed) {
  const KnownRun known(run.recording);
  session::Session session = *session::Session::replay(run.recording, session::AtEvent{0});
  explain::GoneEntries gone;
  std::string found;
  for (const Event now : five_moments(known, seed)) {
    while (session.position().events < now) session.step_event();
    const sim::ClusterView& view = session.view();
    gone.update(session.facts(), view, session.milestones());
    check_headline(book, view, {&known, now, {}});
    for (const sim::NodeView& node : view.nodes)
      book.check(explain::row_note(view, node, gone.list()), {&known, now, node.id});
    for (const std::string& claim : book.take_false_claims())
      found += "event " + std::to_string(now) + ": " + claim + "\n";
  }
  EXPECT_TRUE(found.empty()) << "seed " << seed << "\n" << found << "\n" << run.scenario;
}

TEST(PictureClaims, HoldInUntidyRuns) {
  Book<Glimpse> book = picture_book();
  for (const std::uint64_t seed : seeds_to_play(untidy_plots().size()))
    check_pictures(book, untidy_run(seed), seed);
  book.print_reach();
}

TEST(PictureClaims, HoldWhenACrashRevealsADamagedLog) {
  Book<Glimpse> book = picture_book();
  check_pictures(book, swarm_run(27), 27);
}

TEST(PictureClaims, EachTemplateHasAClaim) {
  const std::set<std::string> templates = templates_in(
      {"app/pictures/desk_picture/leadership.cc", "app/explaining/explain/row_note.cc"});
  EXPECT_EQ(picture_book().unclaimed(templates), "");
  EXPECT_EQ(picture_book().outdated(templates), "");
}

TEST(PictureClaims, HoldInRunsAsUsersMakeThem) {
  Book<Glimpse> book = picture_book();
  std::vector<std::uint64_t> seeds = seeds_to_play(40);
  if (seeds.back() < kCompactedTry) seeds.push_back(kCompactedTry);
  for (const std::uint64_t seed : seeds) check_pictures(book, story_run_of_seed(seed), seed);
  const std::uint64_t reach = book.print_reach();
  EXPECT_GE(reach, seeds.size() >= kRunsOfNight ? 90U : 1U);
}

}  // namespace
}  // namespace claims
