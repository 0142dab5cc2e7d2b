// The checks of an own core in Step. To save time, each test stops them once it has its verdicts.
#include <algorithm>
#include <chrono>
#include <filesystem>
#include <iterator>
#include <thread>

#include "app/addons/own_raft/window/actions.h"
#include "app/addons/own_raft/window/core_checking.h"
#include "app/addons/own_raft/window/core_loop.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/story/actions.h"
#include "raft/rng.h"
#include "tests/source_tree.h"
#include "tests/ui/same_moment.h"
#include "tests/ui/scenario_window.h"

namespace ui {
namespace {

class CoreChecks : public ScenarioWindow {
 protected:
  using Verdict = core_check::Verdict;
  using Stage = CoreChecking::Stage;

  std::string command() { return "python3 -S '" + w.folder() + "raft.py'"; }
  void begin_with(const std::string& source) {
    write("raft.py", source);
    open("nodes 1\ncampaign n1\ntick 2\n", command());
  }
  CoreChecking& checks() { return w.app().part<CoreChecking>(); }
  std::size_t place_of(const std::string& name) {
    std::size_t place = 0;
    while (checks().rows().at(place).name != name) ++place;
    return place;
  }
  const core_check::Row& row(const std::string& name) { return checks().rows()[place_of(name)]; }
  // Draws no frames while it waits.
  void stop_after(const std::string& name) {
    do {
      std::this_thread::sleep_for(std::chrono::milliseconds(2));
      w.app().part<CoreLoop>().follow(0);
      checks().follow();
    } while (w.app().part<CoreLoop>().busy() ||
             (checks().stage() == Stage::kRuns && row(name).verdict == Verdict::kNotTried));
    checks().stop();
    w.h().settle();
  }
  void open_check(const std::string& name) {
    checks().open(name);
    stop_after(name);
    ASSERT_EQ(checks().opened(), &row(name)) << checks().problem() << w.state().notice;
  }
  void save(const std::string& source) {
    write("raft.py", source);
    rest();
  }
  std::string first_function() {
    const step::OwnLines& lines = *w.app().part<Stepping>().own_lines();
    return lines.listing.functions.empty() ? lines.why.english() : lines.listing.functions[0].name;
  }

  const std::string right = *files::read_file(in_source_tree("assets/cores/raft.py"), 99'999);
  const std::string votes_twice = replaced(right, "self.vote in (0, m[\"from\"])", "True");
};

TEST_F(CoreChecks, AClickOpensTheCauseAndTheOwnTextAndRunComeBack) {
  begin_with(votes_twice);
  edit("tick 2", "tick 3");
  const sim::Digest own = digest();
  ASSERT_TRUE(w.h().click("check:one-vote"));
  stop_after("one-vote");
  core_check::Suite suite(command(), core_check::Course::kTinyKv);
  ASSERT_TRUE(suite.check(place_of("one-vote"), {}));
  const core_check::Row& direct = suite.rows()[place_of("one-vote")];
  EXPECT_EQ(direct.verdict, Verdict::kFails);
  EXPECT_EQ(row("one-vote").why.text(), direct.why.text());
  EXPECT_EQ(w.app().session().position().events, direct.event);
  EXPECT_TRUE(w.h().draws("This check fails"));
  EXPECT_TRUE(scripting().text().starts_with("# A node votes once in a term\n"));
  EXPECT_GT(scripting().current_line(), 1U);
  EXPECT_EQ(first_function(), "handle_request_vote");
  EXPECT_TRUE(w.h().draws("    free = True"));
  {
    const words::LanguageScope chinese(words::Language::kChinese);
    EXPECT_EQ(row("one-vote").why.text(), direct.why.text());
    EXPECT_NE(direct.why.text(), direct.why.english());
  }
  ASSERT_TRUE(w.h().click("script.edit_check"));
  EXPECT_EQ(dialog(), Dialog::kUnsaved);
  press(key::kEscape);
  open_check("one-vote");
  press(key::kEscape);
  EXPECT_EQ(digest(), own);
  EXPECT_TRUE(w.app().files().unsaved());
  perform(action::kUndo);
  EXPECT_EQ(scripting().text(), bytes_of("a.scenario"));
  open_check("one-vote");
  perform(action::kEditCheck);
  edit("nodes 3", "nodes 3 # mine");
  EXPECT_NE(scripting().text().find("# mine"), std::string::npos);
  EXPECT_EQ(row("one-vote").verdict, Verdict::kFails);
}

TEST_F(CoreChecks, ASaveDropsAllVerdictsAndChecksTheFailedOnesFirst) {
  begin_with(votes_twice);
  open_check("alone");
  open_check("one-vote");
  perform(action::kLeaveCheck);
  checks().start_by_itself();
  save("def (\n");
  EXPECT_EQ(checks().count(Verdict::kNotTried), checks().rows().size());
  EXPECT_EQ(checks().stage(), Stage::kAwaitsBuild);
  checks().open("alone");
  EXPECT_EQ(checks().wanted(), "");
  save(right);
  stop_after("alone");  // otherwise this row would be the first
  EXPECT_EQ(row("one-vote").verdict, Verdict::kHolds);
  EXPECT_TRUE(w.h().draws("holds now"));
}

TEST_F(CoreChecks, TheOpenCheckAndThenTheOwnRunGetTheNewBuild) {
  begin_with(replaced(right, "            self.become_leader()", "            pass"));
  const std::string built = "'" + w.folder() + "built'";
  perform(action::kOwnCore);
  ASSERT_TRUE(w.app().part<CoreLoop>().allow(
      {"python3 -S " + built, true, "cp '" + w.folder() + "raft.py' " + built, w.folder()}));
  stop_after("alone");
  open_check("alone");
  EXPECT_EQ(row("alone").verdict, Verdict::kFails);
  save(right);
  EXPECT_FALSE(w.h().draws("This check fails"));
  stop_after("alone");
  EXPECT_TRUE(w.h().draws("This check holds"));
  perform(action::kLeaveCheck);
  EXPECT_EQ(w.app().view().leader, raft::NodeId{1});
  EXPECT_EQ(row("alone").verdict, Verdict::kHolds);
}

TEST_F(CoreChecks, AFailedSmallCaseOpensAtItsEvent) {
  begin_with(replaced(right,
                      R"((m["log_term"], m["index"]) >= (self.term_at(self.last), self.last))",
                      R"(m["index"] >= self.last)"));
  ASSERT_NO_FATAL_FAILURE(open_check("small-vote-logs"));
  ASSERT_NE(checks().failure_here(), nullptr);
  EXPECT_TRUE(w.h().draws("The check fails here"));
  EXPECT_TRUE(w.h().draws("small cases: " + std::to_string(checks().opened()->cases) + " tried"));
  EXPECT_EQ(first_function(), "handle_request_vote");
  EXPECT_EQ(scripting().outcome()->run.verdict->end, w.app().session().tip());
  save(right);
  EXPECT_TRUE(w.h().draws("You still see the last run."));
  stop_after("small-vote-logs");
  EXPECT_EQ(scripting().text(), bytes_of("a.scenario"));
  EXPECT_TRUE(w.state().notice.starts_with("This holds now")) << w.state().notice;
}

TEST_F(CoreChecks, ASaveGivesTheRecordingOfACheckTheVerdictOfItsRow) {
  const std::string wrong = replaced(right, "            self.become_leader()", "            pass");
  write("raft.py", wrong);
  const auto run = core_check::Suite(command(), core_check::Course::kTinyKv).check(0, {});
  const session::AtEvent campaign{(*run)->branch(0).commands.back().at.events + 1};
  ASSERT_TRUE((*run)->save(w.folder() + "a.raftrec"));
  ASSERT_TRUE(w.app().open_file(w.folder() + "a.raftrec", campaign, command()));
  w.h().settle();
  EXPECT_EQ(w.app().part<Stepping>().own_lines()->lack, step::NoLines::kHasLines);
  save(wrong + "# not yet\n");
  stop_after("alone");
  EXPECT_TRUE(w.h().draws("This check fails"));
  perform(action::kLeaveCheck);
  EXPECT_FALSE(w.h().draws("Passes"));
  save(right);
  stop_after("alone");
  EXPECT_TRUE(w.h().draws("This check holds"));
}

TEST_F(CoreChecks, ARecordingStartsNoCheck) {
  begin_with(right);
  ASSERT_TRUE(w.app().files().save(w.folder() + "a.raftrec"));
  w.restart();
  checks().start_by_itself();
  ASSERT_TRUE(w.app().open_file(w.folder() + "a.raftrec"));
  perform(action::kStepMode);
  perform(action::kCheckCore);
  EXPECT_EQ(checks().stage(), Stage::kNoCore);
  ASSERT_EQ(dialog(), Dialog::kOwnCore);
  ASSERT_TRUE(w.h().click("dialog.yes"));
  stop_after("alone");
  EXPECT_EQ(row("alone").verdict, Verdict::kHolds);
}

TEST_F(CoreChecks, FramesGoOnWhileACoreHangsAndStopGivesNoVerdict) {
  const std::string mark = w.folder() + "hangs", head = "    def campaign(self) -> None:\n";
  write("raft.py",
        replaced(right, head, head + "        open('" + mark + "', 'w'); sys.stdin.read()\n"));
  open("nodes 1\n", command());
  ASSERT_TRUE(w.h().click("checks.start"));
  while (!std::filesystem::exists(mark) && checks().stage() == Stage::kRuns) w.h().frame();
  ASSERT_TRUE(w.h().click("check:alone"));
  EXPECT_EQ(checks().wanted(), "alone");
  ASSERT_TRUE(w.h().click("script.text"));
  w.h().type("#");
  EXPECT_EQ(checks().wanted(), "") << "typing takes the click back";
  ASSERT_TRUE(w.h().click("checks.stop"));
  EXPECT_EQ(checks().stage(), Stage::kRests);
  EXPECT_EQ(checks().count(Verdict::kNotTried), checks().rows().size());
}

TEST_F(CoreChecks, APageChecksBehindTheWaitingScreenAndACoreNamesItsCourse) {
  const std::string start = "        raft = run(Raft, request)\n";
  w.state().in_browser = true;
  begin_with(replaced(right, start,
                      start + "        answer['course'] = 'course' in request and '6.5840'\n"));
  w.app().set_display([&](const Waiting&) { return checks().count(Verdict::kHolds) == 0; });
  perform(action::kCheckCore);
  EXPECT_EQ(checks().stage(), Stage::kRests);
  EXPECT_EQ(checks().problem(), "");
  EXPECT_EQ(checks().rows().front().verdict, Verdict::kHolds);
  EXPECT_TRUE(w.h().draws("6.5840, part 3A"));
}

TEST_F(CoreChecks, ACoreThatDidNotStartIsAskedForItsCourseAgain) {
  const std::string start = "        raft = run(Raft, request)\n";
  write("raft.py.starts", "yes");
  begin_with(replaced(right, start,
                      start + "        if open(__file__ + '.starts').read() != 'yes': sys.exit(1)\n"
                              "        answer['course'] = 'course' in request and '6.5840'\n"));
  write("raft.py.starts", "no");
  checks().start();
  stop_after("election");
  ASSERT_NE(checks().problem(), "");
  EXPECT_TRUE(w.h().draws("stopped by an error"));

  write("raft.py.starts", "yes");
  checks().start();
  stop_after("election");
  EXPECT_TRUE(w.h().draws("6.5840, part 3A"));
}

TEST_F(CoreChecks, EqualDifferencesShareOneCard) {
  write("raft.py",
        replaced(right, "self.last + 1) for", "self.last + 1, match=self.last + 1) for"));
  w.state().own<StepState>().folder = w.folder();
  open("nodes 5\ncampaign n1\nuntil leader n1\n", command());
  w.state().own<StepState>().tab = StepTab::kEvent;
  w.h().settle();
  const auto texts = w.h().drawn();
  EXPECT_EQ(std::count_if(texts.begin(), texts.end(),
                          [](const auto& one) { return one.text.starts_with("Yours rises to 1"); }),
            1);
  EXPECT_TRUE(w.h().draws("Your core differs"));
  EXPECT_TRUE(w.h().draws("It does the same for n3 n4 n5."));
  EXPECT_EQ(first_function(), "become_leader");
}

// Each label that states a verdict or a count must agree with the rows.
TEST_F(CoreChecks, RandomActionsLoseNothingAndTheLabelsStayTrue) {
  using namespace action;  // NOLINT(*-using-namespace)
  const Action actions[] = {kLeaveCheck, kEscape,     kWatchMode, kStepMode,
                            kSetUpMode,  kStoryMode,  kEditCheck, kEventBack,
                            kDemo,       kStopChecks, kOwnCore,   kNewScenario};
  begin_with(replaced(right, "            self.become_leader()", "            pass"));
  edit("tick 2", "tick 3 # mine");
  const std::string text = scripting().text();
  const sim::Position end = w.app().session().tip();
  open_check("alone");
  raft::Rng rng(1, 1);
  for (int i = 0; i < 40; ++i) {
    const Action action = actions[rng.below(std::size(actions))];
    SCOPED_TRACE(std::string(action.name));
    if (rng.below(2) == 0) {
      w.app().perform(kStepMode);
      checks().open("alone");
      w.h().frame();
    }
    perform(action);
    if (dialog() != Dialog::kNone) perform(kEscape);
    ASSERT_EQ(misfit_of_shown(w.h()), "");
    ASSERT_EQ(w.app().part<ScenarioFile>().text(), text);
    ASSERT_EQ(w.app().files().own_run().tip(), end);
    if (!w.state().shown.has(Show::kStep)) continue;
    const std::size_t all = checks().rows().size();
    EXPECT_TRUE(w.h().draws(std::to_string(checks().count(Verdict::kFails)) + " failed · " +
                            std::to_string(all - checks().count(Verdict::kNotTried)) + " of " +
                            std::to_string(all) + " done"));
    EXPECT_EQ(w.h().draws("This check fails"), w.app().files().set_aside() != nullptr);
  }
}

}  // namespace
}  // namespace ui
