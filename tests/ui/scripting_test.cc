// The text is the run: reruns, the position, actions, undo, trials, branches and slow runs.
#include <gtest/gtest.h>

#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/simulation/session/scenario_text.h"
#include "app/support/files/whole_file.h"
#include "tests/script/wrong_belief.h"
#include "tests/source_tree.h"
#include "tests/ui/scripted.h"

namespace ui {
namespace {

class TextAsRun : public testing::Test {
 protected:
  using Progress = Scripting::Progress;
  using What = InScript::What;
  static constexpr const char* kPassing =
      "nodes 3\ncampaign n1\nuntil leader n1\ntick 4 # rest\nput x 1\ntick 6\n";

  void open(const std::string& text) {
    ASSERT_TRUE(files::write_file(path, text));
    ASSERT_TRUE(app.open_file(path));
    perform(action::kStepMode);
  }
  void type_over(const std::string& old, const std::string& with) {
    ASSERT_NE(s.text().find(old), std::string::npos) << s.text();
    s.type(s.text().find(old), old.size(), with);
  }
  void expect_true_to_text() {
    wait_for_script(h);
    EXPECT_EQ(misfit_of_script(h), "");
  }
  void edit(const std::string& old, const std::string& with) {
    type_over(old, with);
    expect_true_to_text();
  }
  void perform(Action action) {
    app.perform(action);
    expect_true_to_text();
  }
  void say(const std::string& line) {
    app.commands().run({line});
    expect_true_to_text();
  }
  void ask(What what, std::uint64_t number = 0) {
    s.carry_out({what, number});
    expect_true_to_text();
  }
  void go_into(std::size_t line, std::uint64_t ticks) {
    app.playback().go_to(session::AtTick{s.line(line).run->from->at + sim::ticks(ticks)});
    wait_for_script(h);
  }
  std::uint64_t millis_into(std::size_t line) {
    return (h.session().position().at - s.line(line).run->from->at).millis;
  }
  std::size_t failing_line() { return s.outcome()->run.verdict->line; }
  bool has(const std::string& part) { return s.text().find(part) != std::string::npos; }
  // Leaves main in its line 4, and returns to main.
  void add_branch() {
    perform(action::kWatchMode);
    go_into(4, 2);
    say("crash n2");
    perform(action::kBookmark);
    perform(action::kNextBranch);
    perform(action::kStepMode);
  }

  Harness h{started(1, 3), 1280, 720};
  const std::string path = testing::TempDir() +
                           testing::UnitTest::GetInstance()->current_test_info()->name() +
                           ".scenario";
  App& app = h.app();
  Scripting& s = app.part<Scripting>();
};

TEST_F(TextAsRun, AFailedFileOpensAtItsFailure) {
  ASSERT_TRUE(files::write_file(path, wrong_belief()));
  ASSERT_TRUE(app.open_file(path));
  EXPECT_TRUE(h.state().shown.has(Show::kStep));
  EXPECT_EQ(h.state().own<StepState>().tab, StepTab::kResult);
  EXPECT_EQ(s.current_line(), 12U);
  EXPECT_EQ(s.insertion_line(), 12U);
  perform(action::kOneTick);
  EXPECT_EQ(s.text(), wrong_belief());
  EXPECT_EQ(h.view().requests.size(), 2U);
}

TEST_F(TextAsRun, RerunsAfterAPauseAndMarksWhatChanged) {
  open(wrong_belief());
  h.state().selected = scene::Target::of_node({2});
  ask(What::kToggleStop, 10);
  type_over("partition {n1 n2} {n3 n4 n5}\n", "");
  s.follow(0.29);
  EXPECT_EQ(s.progress(), Progress::kTyping);
  s.follow(0.02);
  EXPECT_NE(s.progress(), Progress::kTyping);
  expect_true_to_text();
  EXPECT_EQ(failing_line(), 0U);
  EXPECT_EQ(s.current_line(), 11U);
  EXPECT_TRUE(s.line(7).changed);
  EXPECT_FALSE(s.line(5).changed);
  EXPECT_TRUE(s.line(9).stop);
  EXPECT_EQ(h.state().selected_node().value, 2U);
  type_over("# I", "# We");
  EXPECT_FALSE(s.line(7).changed);
  s.type(0, s.text().size(), "");
  perform(action::kUndo);
  EXPECT_TRUE(s.line(9).stop);
}

TEST_F(TextAsRun, ThePositionStaysOnItsLineAndUndoRestoresIt) {
  open(kPassing);
  go_into(6, 5);
  edit("tick 4", "tick 9");
  EXPECT_EQ(millis_into(6), 5000U);
  edit("tick 6", "tick 2");
  EXPECT_EQ(millis_into(6), 2000U);
  edit("put x 1", "expect no leader");
  EXPECT_EQ(s.current_line(), 5U);
  perform(action::kUndo);
  perform(action::kUndo);
  EXPECT_EQ(millis_into(6), 5000U);
  perform(action::kRedo);
  EXPECT_EQ(millis_into(6), 2000U);
}

TEST_F(TextAsRun, ANewScenarioKeepsToItsEndUntilTheUserGoesBack) {
  perform(action::kNewScenario);
  edit("", "tick 1\n");
  edit("1\n", "1\ntick 2\n");
  EXPECT_EQ(s.current_line(), 2U);
  ask(What::kGoToLine, 1);
  edit("2\n", "2\ntick 3\n");
  EXPECT_EQ(s.current_line(), 1U);
}

TEST_F(TextAsRun, TheVerdictLeadsToAFailureInTheSameTick) {
  open("nodes 3\nuntil leader\n");
  s.reload(s.text() + "crash n1\nrestart n1\nrestart n1\n");
  h.settle();
  EXPECT_EQ(s.current_line(), 2U);
  ASSERT_TRUE(h.click("failure"));
  h.settle();
  EXPECT_EQ(s.current_line(), 5U);
}

TEST_F(TextAsRun, AnErrorKeepsTheLastRunAndActionsPointToIt) {
  open(wrong_belief());
  edit("heal", "heel");
  EXPECT_EQ(failing_line(), 12U);
  EXPECT_FALSE(s.line(9).faded);
  EXPECT_TRUE(s.line(11).faded);
  const std::uint64_t work = h.session().work();
  for (const Action mode : {action::kStepMode, action::kWatchMode}) {
    perform(mode);
    app.commands().act(sim::Crash{{3}});
    EXPECT_EQ(s.pointer().line, 10U);
    EXPECT_FALSE(has("crash"));
    EXPECT_EQ(h.session().work(), work);
  }
}

TEST_F(TextAsRun, AFileWithAnErrorOpens) {
  open("nodes 3\nheel\ntick 2\n");
  EXPECT_EQ(s.outcome(), nullptr);
  EXPECT_EQ(h.view().nodes.size(), 3U);
  perform(action::kOneTick);
  EXPECT_EQ(h.session().position(), sim::Position{});
  EXPECT_EQ(h.state().notice, "Line 2 has an error. Correct it first");
  perform(action::kExport);
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  edit("heel", "heal");
  EXPECT_EQ(s.current_line(), 3U);
}

TEST_F(TextAsRun, AHeaderThatCannotBootKeepsItsNumberOfNodes) {
  open("nodes 3\nset heartbeat-tick 50\nset election-tick 5\nheel\n");
  EXPECT_EQ(s.outcome(), nullptr);
  EXPECT_EQ(h.view().nodes.size(), 3U);
}

TEST_F(TextAsRun, AnActionSplitsAWaitAndLaterLinesRun) {
  open(wrong_belief());
  go_into(9, 24);
  app.commands().act(sim::Crash{{3}});
  expect_true_to_text();
  EXPECT_TRUE(has("tick 24\ncrash n3\ntick 6\n"));
  EXPECT_EQ(s.new_line(), 10U);
  EXPECT_TRUE(h.draws("Line 10 is new."));
  EXPECT_EQ(s.current_line(), 10U);
  EXPECT_EQ(failing_line(), 14U);
  say("crash n3");
  EXPECT_NE(h.state().console.error, "");
  perform(action::kUndo);
  EXPECT_EQ(s.text(), wrong_belief());
  EXPECT_EQ(millis_into(9), 24000U);
  EXPECT_EQ(h.session().branches(), 1U);
}

TEST_F(TextAsRun, TheWaitBeforeAnActionCountsAsNew) {
  open("nodes 3\nuntil leader any within 2\n");
  say("campaign n1");
  EXPECT_TRUE(h.draws("Lines 2 to 3 are new.")) << s.text();
}

TEST_F(TextAsRun, UndoInTheConsoleTakesBackItsLine) {
  open(kPassing);
  h.key('/');
  h.frame(3);
  h.type("heal");
  h.key(key::kEnter);
  h.frame(3);
  ASSERT_TRUE(has("heal") && h.state().console.active);
  h.key('Z', true);
  EXPECT_EQ(s.text(), kPassing);
  // The recalled line is shorter than the typed one, whose letters an undo cannot delete.
  h.type("put a-long-key 1");
  h.key(key::kUp);
  h.key('Z', true);
  EXPECT_NE(h.state().console.text, "");
}

TEST_F(TextAsRun, ATrialKeepsTheTextUntilItIsAppliedOrEdited) {
  open(wrong_belief());
  ask(What::kTryWithout, 7);
  EXPECT_EQ(s.text(), wrong_belief());
  EXPECT_EQ(failing_line(), 0U);
  EXPECT_EQ(s.current_line(), 12U);
  EXPECT_TRUE(s.line(7).left_out && s.line(8).changed);
  EXPECT_FALSE(app.files().unsaved());
  perform(action::kEscape);
  EXPECT_EQ(failing_line(), 12U);
  ask(What::kTryWithout, 7);
  edit("seed 7\n", "seed 7\n\n");
  EXPECT_TRUE(has("\n# partition"));
  perform(action::kUndo);
  EXPECT_EQ(s.text(), wrong_belief());
  ask(What::kTrySeed, 3);
  EXPECT_EQ(h.view().config.seed, 3U);
  ask(What::kApplyTrial);
  EXPECT_TRUE(has("seed 3\n") && !s.trial());
}

TEST_F(TextAsRun, ALiveRunIsItsReplayUntilItIsEdited) {
  say("tick 20");
  say("put x 1");
  perform(action::kStepMode);
  perform(action::kOneTick);
  perform(action::kOneTick);
  const std::string live = *session::scenario_text(h.session().recording(), "");
  EXPECT_EQ(s.text(), live);
  EXPECT_FALSE(s.is_scenario());
  say("crash n1");
  EXPECT_EQ(s.text(), live + "crash n1\n");
  EXPECT_EQ(s.new_line(), s.line_count());
  EXPECT_TRUE(s.is_scenario());
  perform(action::kUndo);
  EXPECT_EQ(s.text(), live);
  EXPECT_FALSE(s.is_scenario());
  EXPECT_EQ(h.session().branches(), 1U);
}

TEST_F(TextAsRun, UndoInStepTakesBackACommandOfALiveRun) {
  say("crash n1");
  perform(action::kStepMode);
  perform(action::kUndo);
  EXPECT_FALSE(has("crash"));
  perform(action::kRedo);
  EXPECT_TRUE(has("crash"));
}

TEST_F(TextAsRun, WatchLengthensAndAppends) {
  open("nodes 3\ntick 6 # rest");
  perform(action::kWatchMode);
  say("tick 2");
  EXPECT_EQ(s.text(), "nodes 3\ntick 8 # rest");
  EXPECT_EQ(s.edits(), 0U);
  say("crash n1");
  EXPECT_EQ(s.text(), "nodes 3\ntick 8 # rest\ncrash n1\n");
  perform(action::kUndo);
  EXPECT_EQ(s.text(), "nodes 3\ntick 8 # rest");
}

TEST_F(TextAsRun, AnOptionThatIsSetInWatchStaysOutOfTheHeader) {
  open("nodes 3\n");
  perform(action::kWatchMode);
  say("set election-tick 30");
  EXPECT_EQ(s.text(), "nodes 3\ntick 0\nset election-tick 30\n");
}

TEST_F(TextAsRun, ACommandInWatchAfterAFailureGetsABranch) {
  open(wrong_belief());
  perform(action::kWatchMode);
  say("crash n2");
  EXPECT_TRUE(s.text().ends_with("heal\nuntil converged\ncrash n2\n")) << s.text();
  EXPECT_FALSE(s.holds_file());
  EXPECT_FALSE(h.has("header.verdict"));
  perform(action::kStepMode);
  EXPECT_TRUE(h.has("script.branches"));
  perform(action::kNextBranch);
  EXPECT_EQ(s.text(), wrong_belief());
}

TEST_F(TextAsRun, BookmarksBecomeLinesAndSurviveEdits) {
  open(kPassing);
  go_into(6, 2);
  perform(action::kBookmark);
  ASSERT_TRUE(app.playback().change_mark(h.session().all_marks().at(0), "look here", {}));
  expect_true_to_text();
  EXPECT_TRUE(has("tick 2\nbookmark \"look here\"\ntick 4\n")) << s.text();
  edit("nodes 3", "nodes 4");
  EXPECT_EQ(h.session().all_marks().size(), 1U);
}

TEST_F(TextAsRun, ABookmarkAfterAFailureSurvivesAReloadAndLeavesItsTextAlone) {
  open("nodes 3\ntick 2\nexpect leader any\n");
  perform(action::kOneTick);
  perform(action::kBookmark);
  EXPECT_TRUE(app.files().unsaved());
  s.reload("nodes 3\ntick 1\n");
  expect_true_to_text();
  EXPECT_EQ(s.text(), "nodes 3\ntick 1\n");
  EXPECT_EQ(h.session().all_marks().size(), 1U);
}

TEST_F(TextAsRun, EachBranchKeepsItsText) {
  open(kPassing);
  add_branch();
  const session::Branch other = h.session().branch(1);
  edit("put x 1", "put x 2");
  ASSERT_EQ(h.session().branches(), 2U);
  EXPECT_EQ(h.session().branch(1), other);
  perform(action::kNextBranch);
  edit("crash n2", "crash n3 # mine");
  ASSERT_TRUE(h.session().rename_branch(1, "other"));
  perform(action::kNextBranch);
  EXPECT_TRUE(has("put x 2"));
  perform(action::kNextBranch);
  EXPECT_TRUE(has("tick 2 # rest\ncrash n3 # mine\n")) << s.text();
}

TEST_F(TextAsRun, AnEditBeforeAForkSetsTheOldRunAsideUntilUndo) {
  open(kPassing);
  add_branch();
  const session::Recording whole = h.session().recording();
  edit("nodes 3", "nodes 4");
  EXPECT_EQ(h.session().branches(), 1U);
  edit("nodes 4", "nodes 2");
  perform(action::kUndo);
  perform(action::kUndo);
  EXPECT_EQ(h.session().recording(), whole);
}

TEST_F(TextAsRun, AnEndlessRunGivesResultsAndYieldsToTheNextEdit) {
  open(kPassing);
  s.set_patience({.at_once = 0, .slow = 0});
  type_over("put x 1\ntick 6", "put x 2\ntick 999999000");
  while (s.running_line() != 6) s.follow(1);
  EXPECT_FALSE(s.line(5).faded);
  type_over("999999000", "9");
  wait_for_script(h);
  EXPECT_EQ(s.progress(), Progress::kHeld);
  h.key(key::kEnter, true);
  expect_true_to_text();
}

TEST_F(TextAsRun, AnEndlessFileOpensAndAHugePasteCanBeUndone) {
  s.set_patience({.at_once = 0});
  ASSERT_TRUE(files::write_file(path, "tick 999999999\n"));
  ASSERT_TRUE(app.open_file(path));
  app.perform(action::kStepMode);
  h.frame();
  EXPECT_EQ(s.progress(), Progress::kRunning);
  h.key(key::kEscape);
  EXPECT_EQ(s.progress(), Progress::kHeld);
  std::string paste;
  for (int i = 0; i < 100'000; ++i) paste += "tick 50\n";
  s.type(0, 0, paste);
  h.frame(2);
  EXPECT_EQ(s.line_count(), 100'001U);
  s.undo();
  EXPECT_EQ(s.line_count(), 1U);
}

TEST_F(TextAsRun, ATraceListsItsFaultsAndIsReadOnly) {
  ASSERT_TRUE(app.open_file(in_source_tree("assets/own-raft.jsonl")));
  app.perform(action::kStepMode);
  s.type(0, 0, "heal\n");
  s.carry_out({What::kTrySeed, 2});
  EXPECT_FALSE(s.trial());
  EXPECT_EQ(s.text(), "crash n3\nrestart n3\n");
  s.carry_out({What::kGoToLine, 1});
  h.frame();
  EXPECT_EQ(app.view().node({3})->state, sim::NodeState::kDown);
  EXPECT_EQ(s.current_line(), 1U);
}

}  // namespace
}  // namespace ui
