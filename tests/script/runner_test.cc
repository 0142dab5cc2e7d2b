#include "tests/script/runner_test.h"

#include <algorithm>
#include <deque>
#include <random>
#include <set>
#include <tuple>

#include "app/explaining/script/checkpoints.h"
#include "app/simulation/own_core/program.h"
#include "tests/claims/untidy.h"
#include "tests/script/wrong_belief.h"

namespace script::runner_test {
namespace {

using Texts = std::vector<std::string>;

const std::string kStaleRead =
    "campaign n1\nput x 1\nuntil converged\npartition {n3}\nput x 2\ntick 9\nget x via n3 "
    "read=local\ntick 3\nheal\n";

auto milestones_of(const session::Session& session) {
  std::multiset<std::tuple<std::uint64_t, session::MilestoneKind, std::string>> all;
  for (const session::Milestone& one : session.milestones())
    all.emplace(one.at.events, one.kind, one.text);
  return all;
}

// Works in the smallest slices, and compares all with a run from the boot that never pauses.
void expect_as_at_once(Runner& runner) {
  SCOPED_TRACE(runner.text());
  while (!runner.work(no_more)) {
  }
  const Verdict& verdict = *runner.run().verdict;
  session::RunOutcome whole = session::run_scenario_text(runner.text(), "scenario", {});
  EXPECT_EQ(verdict.exit, whole.exit);
  EXPECT_EQ(verdict.message, whole.message);
  EXPECT_EQ(verdict.note, whole.note);
  ASSERT_EQ(verdict.began, whole.session.has_value());
  if (!verdict.began) return;
  EXPECT_TRUE(runner.session()->recording() == whole.session->recording());
  EXPECT_TRUE(runner.session()->violations() == whole.session->violations());
  EXPECT_EQ(milestones_of(*runner.session()), milestones_of(*whole.session));
  const std::deque<sim::Fact>&facts = runner.session()->facts(), &right = whole.session->facts();
  EXPECT_TRUE(std::equal(facts.begin(), facts.end(), right.begin(), right.end(),
                         [](const sim::Fact& a, const sim::Fact& b) {
                           return a.id == b.id && a.kind == b.kind && a.at == b.at;
                         }));
  EXPECT_EQ(verdict.digest, whole.session->cluster().digest());
  const Runner fresh = ran(runner.text());
  EXPECT_EQ(results_of(runner.run()), results_of(fresh.run()));
  EXPECT_TRUE(runner.run().lines == fresh.run().lines);
}

TEST(Runner, GivesEachLineItsPlaceAndResult) {
  const Runner runner = ran(wrong_belief());
  const script::Run& run = runner.run();
  EXPECT_EQ(results_of(run), (Texts{"", "", "asks for votes", "n1 leads", "r1 ok", "commit 2",
                                    "n1: no majority", "r2 refused later", "n3 leads", "",
                                    "x=2 is lost", "x on n3 is 1", "not reached", ""}));
  EXPECT_EQ(run.lines[8].from->at.millis, 5313U);
  EXPECT_EQ(run.lines[8].to->at.millis, 35313U);
  EXPECT_EQ(run.lines[7].requests, std::vector<std::uint64_t>{2});
  EXPECT_EQ(run.lines[10].state, LineState::kHeld);
  EXPECT_EQ(run.lines[11].state, LineState::kFailed);
  EXPECT_EQ(run.lines[13].state, LineState::kNotReached);
  EXPECT_EQ(run.verdict->line, 12U);
  EXPECT_EQ(line_of_event(run.lines, run.lines[8].to->events), 9U);

  std::string without = wrong_belief();
  without.insert(without.find("partition"), "# ");
  EXPECT_EQ(results_of(ran(without, &runner, {.left_out = {7}}).run()),
            (Texts{"", "", "asks for votes", "n1 leads", "r1 ok", "commit 2", "left out", "r2 ok",
                   "commit 3", "", "at once", "holds", "r3 ok", "commit 4"}));
}

TEST(Runner, ALineMayNameSeveralNodes) {
  EXPECT_EQ(results_of(ran("crash n1, n2\r\nrestart all\r\npause all\r\ncrash n7").run()),
            (Texts{"n1 n2 are down", "n1 n2 are up", "5 nodes are paused", "there is no node n7"}));
}

TEST(Runner, OnlyTheCutThatTakesTheMajoritySaysSo) {
  EXPECT_EQ(
      results_of(ran("nodes 3\ncampaign n1\ntick 5\ncut n1 n2\ncut n1 n3\ncut n2 n3\n").run()),
      (Texts{"", "asks for votes", "n1 leads", "", "n1: no majority", ""}));
}

TEST(Runner, ACheckThatCannotFailHasNotHeld) {
  const Runner idle =
      ran("nodes 3\nexpect not up n7\nnever result r9 = ok for 1\nput x 1\nuntil result r1 = ok "
          "within 0.1\n");
  EXPECT_EQ(results_of(idle.run()),
            (Texts{"", "checks nothing: there is no node n7",
                   "checks nothing: there is no request r9", "r1 pending", "r1 pending"}));
  EXPECT_EQ(idle.run().lines[1].state, LineState::kDone);
  EXPECT_EQ(idle.run().verdict->idle_lines, (std::vector<std::size_t>{2, 3}));
  EXPECT_TRUE(results_of(ran("crash leader").run())[0].starts_with("not possible: no node leads"));
}

TEST(Runner, ACheckNamesWhatItIsAbout) {
  EXPECT_EQ(results_of(ran("campaign n1\nuntil last n2 = 1\nnever term n1 > 1 for 5\ncampaign "
                           "n2\nuntil role n1 = follower\nexpect term n1 = 1\n")
                           .run()),
            (Texts{"asks for votes", "1 (last index of n2)", "never true", "asks for votes",
                   "n1: follower", "n1: term 2"}));
}

TEST(Runner, AViolationBelongsToTheLineInWhichItHappened) {
  const Runner runner = ran(kStaleRead + "expect no leader\n");
  EXPECT_EQ(runner.run().verdict->exit, session::Exit::kNotLinearizable);
  EXPECT_EQ(runner.run().verdict->line, 8U);
  EXPECT_EQ(runner.run().verdict->failed->place.line, 10U);
  EXPECT_EQ(runner.run().lines[6].result.english(), "r3 ok: 1");
}

TEST(Runner, PausesChangeNothing) {
  for (const char* text :
       {"", "heel\n", "nodes 12\n", "disk-images nowhere\n", "step 70\nnever leader any for 40\n",
        "crash all\ntick 3500\nstep\n", "crash all\nuntil leader any within 2500\n",
        "crash n1 at=snapshot-chunk:1\ntick 60\n", "crash n1 at=before-sync\ntick 60\n",
        "crash n1 at=snapshot-chunk:1\nuntil halted n2\n",
        "clients 6 keys=1 think=0..1\ntick 40\nexpect linearizable\n"}) {
    Runner runner(text, {});
    expect_as_at_once(runner);
  }
}

TEST(Runner, ReuseChangesNothingOnUntidyRuns) {
  const Texts additions = {"tick 3", "put k 1",      "bookmark \"b\"", "expect no violations",
                           "# why",  "crash leader", "say \"s\"",      "until converged within 20",
                           "heel"};
  std::uint64_t reused = 0;
  for (const std::uint64_t seed : claims::seeds_to_play(6)) {
    std::mt19937_64 random(seed);
    const Texts lines = session::lines_of(claims::untidy_run(seed).scenario);
    Runner last = ran(session::joined(lines));
    for (int edit = 0; edit < 4; ++edit) {
      Texts edited = lines;
      edited[lines.size() - 1 - static_cast<std::size_t>(random() % 3)] +=
          "\n" + additions[static_cast<std::size_t>(random() % additions.size())];
      // A run that is cancelled anywhere still hands on what it knows.
      last = Runner(session::joined(edited) + "tick 5\n", {}, &last.run());
      for (std::uint64_t slices = random() % 150; slices > 0; --slices) last.work(no_more);
      last = Runner(session::joined(edited), {}, &last.run());
      expect_as_at_once(last);
      reused += last.reused_events();
    }
  }
  EXPECT_GT(reused, 0U);
}

TEST(Runner, ReuseForgetsWhatLaterLinesDid) {
  const Runner expecting = ran(kStaleRead + "expect violation linearizability\n");
  ASSERT_EQ(expecting.run().verdict->exit, session::Exit::kOk);
  Runner without(kStaleRead, {}, &expecting.run());
  without.work([&without] { return without.session() == nullptr; });
  for (const session::Milestone& milestone : without.session()->milestones())
    EXPECT_NE(milestone.kind, session::MilestoneKind::kViolation) << "no line has checked yet";
  expect_as_at_once(without);
  EXPECT_GT(without.reused_events(), 0U);

  const Runner answered = ran("put x 1\ntick 60\n");
  EXPECT_EQ(results_of(ran("put x 1\n", &answered).run()), Texts{"r1 pending"});
}

TEST(Runner, OnlyAChangedStatementRunsAgain) {
  Runner first = ran("tick 200\ncrash leader\ntick 30\ntick 1\n");
  const std::vector<Line>& lines = first.run().lines;
  // The window may do anything with the session.
  session::Session shown = *first.take_session();
  ASSERT_TRUE(shown.back(2000));
  play(shown, "crash n2\ntick 1");
  EXPECT_EQ(ran("# new\n\nwait  200\n crash   leader # it\ntick 30\ntick", &first).reused_events(),
            lines[3].to->events);
  EXPECT_EQ(ran("tick 200\ncrash leader\ntick 30\ntick 2\n", &first).reused_events(),
            lines[2].to->events);
  Runner early("tick 200\npause leader\n", {}, &first.run());
  expect_as_at_once(early);
  EXPECT_EQ(early.reused_events(), lines[0].to->events);
  EXPECT_EQ(ran("seed 2\ntick 200\n", &first).reused_events(), 0U);
}

TEST(Runner, ALongRunKeepsFewCheckpointsAndItsLatestFacts) {
  Texts lines(60, "tick 20");
  Runner last = ran(session::joined(lines));
  lines.back() = "tick 1";
  last = Runner(session::joined(lines), {}, &last.run());
  expect_as_at_once(last);
  for (int edit = 0; edit < 30; ++edit) {
    const std::uint64_t events = last.run().verdict->end.events;
    last = ran(last.text() + "step\n", &last);
    ASSERT_EQ(last.reused_events(), events);
  }
  EXPECT_LE(last.run().checkpoints->points.size(), 24U);
  lines.resize(30);
  last = Runner(session::joined(lines), {}, &last.run());
  expect_as_at_once(last);
  EXPECT_GT(last.reused_events(), last.run().verdict->end.events * 3 / 4);
}

TEST(Runner, EndlessLinesPauseAndEarlierResultsAreThere) {
  for (const std::string endless :
       {"tick 999999999", "step 999999999", "until halted n1 within 999999999",
        "crash all\ntick 999999999"}) {
    Runner runner("campaign n1\n" + endless + "\nheal\n", {});
    for (int slice = 0; slice < 100; ++slice) ASSERT_FALSE(runner.work(no_more)) << endless;
    const std::vector<Line>& lines = runner.run().lines;
    EXPECT_EQ(lines.front().result.english(), "asks for votes");
    EXPECT_EQ(lines[lines.size() - 2].state, LineState::kRunning);
    EXPECT_EQ(lines.back().state, LineState::kWaiting);
    EXPECT_EQ(runner.take_session()->position(), lines[lines.size() - 2].to);
    EXPECT_FALSE(runner.run().verdict);
  }
}

TEST(Runner, ParsingAndTheCheckOfAnswersPause) {
  Runner parsing(session::joined(Texts(100000, "tick 1")), {});
  EXPECT_FALSE(parsing.work(no_more));
  EXPECT_TRUE(parsing.run().lines.empty());

  Runner checking(
      "campaign n1\nclients 8 keys=1 think=0..1 read=local\ntick 20\npartition {n1}\ntick 50\nget "
      "k0 via n1 read=local\ntick 2\n",
      {});
  int slices = 0;
  while (!checking.work(no_more))
    slices +=
        !checking.run().lines.empty() && checking.run().lines.back().state == LineState::kDone;
  EXPECT_GT(slices, 10);
  EXPECT_EQ(checking.run().verdict->exit, session::Exit::kNotLinearizable);
}

TEST(Runner, ACheckThatRunsOutOfStepsHasNotHeld) {
  Runner runner(
      "campaign n1\nclients 60 keys=2 think=0..1 ops=put,get,cas,delete read=local\ntick 15\ncrash "
      "n1\ntick 35\nexpect linearizable\n",
      {});
  const std::vector<Line>& lines = runner.run().lines;
  runner.work([&lines] { return lines.empty() || lines.back().result.empty(); });
  EXPECT_EQ(lines.back().result.english(), "undecided");
  EXPECT_EQ(lines.back().state, LineState::kDone);
}

TEST(Runner, AnOwnCoreIsReusedOnlyWithinOneBuild) {
  const std::string text = "nodes 1\ntick 3\ntick 1\n";
  Options options;
  options.run.core = claims::planted_core("none");
  Runner first = ran(text, nullptr, options);
  const Runner rebuilt = ran(text, &first, options);
  EXPECT_EQ(rebuilt.reused_events(), 0U);
  EXPECT_EQ(rebuilt.run().verdict->digest, first.run().verdict->digest);
  options.run.program = first.session()->cluster().config().program;
  EXPECT_GT(ran(text, &first, options).reused_events(), 0U);
  // A recording starts no program.
  options.run.program = own::Program::of_recording(options.run.core);
  EXPECT_FALSE(ran(text, &first, options).run().verdict->began);
}

}  // namespace
}  // namespace script::runner_test
