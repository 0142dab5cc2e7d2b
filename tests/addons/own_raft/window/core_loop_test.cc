// Saving the source of an own core plays the whole scenario again. The core is a copy of raft.py.
#include "app/addons/own_raft/window/core_loop.h"
#include "app/addons/own_raft/window/actions.h"
#include "app/addons/own_raft/window/own_cores.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/shell/actions.h"

#include <chrono>
#include <filesystem>
#include <thread>

#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"
#include "tests/ui/scenario_window.h"

namespace ui {
namespace {

constexpr const char* kNeedsACommit =
    "nodes 1\ncampaign n1\ntick 2\nput x 1\ntick 3\nexpect value n1 x = 1\nput y 2\ntick 3\n";

class CoreLoops : public ScenarioWindow {
 protected:
  std::string command(const std::string& file = "raft.py") {
    return "python3 -S '" + w.folder() + file + "'";
  }
  // The shell runs `script` in the user's folder.
  std::string build(const std::string& script) {
    return "sh -c 'cd \"" + w.folder() + "\"; " + script + "'";
  }
  void allow(const std::string& core, const std::string& built_by) {
    perform(action::kOwnCore);
    w.h().replace(core);
    w.state().own<CoreState>().build = built_by;
    w.state().own<CoreState>().folder = w.folder();
    ASSERT_TRUE(w.h().click("dialog.yes"));
    end_round();
  }
  void end_round() {
    rest();
    while (loop().stage == Stage::kBuilding) {
      std::this_thread::sleep_for(std::chrono::milliseconds(5));
      w.app().part<CoreLoop>().follow(0);
    }
    rest();
  }
  std::string save(const std::string& source, const std::string& file = "raft.py") {
    write(file, source);
    end_round();
    return loop().title.english();
  }
  CoreState::Loop& loop() { return w.state().own<CoreState>().loop; }
  using Stage = CoreState::Loop::Stage;

  const std::string right = *files::read_file(in_source_tree("assets/cores/raft.py"), 99'999);
  const std::string wrong = replaced(right, "self.term_at(index) == self.term:", "False:");
};

TEST_F(CoreLoops, EachSaveGetsTheVerdictOfRunAtTheSamePosition) {
  write("raft.py", wrong);
  open(kNeedsACommit, command());
  const sim::Instant at{3000};
  ASSERT_TRUE(w.app().session().seek(session::AtTick{at}));
  const std::vector<std::pair<std::string, std::string>> rounds = {
      {wrong + "# not yet\n", "The scenario still fails"},
      {right, "The scenario holds now"},
      {right + "# more\n", "The scenario still holds"},
      {wrong, "The scenario fails now"}};
  for (const auto& [source, title] : rounds) {
    EXPECT_EQ(save(source), title);
    EXPECT_TRUE(w.h().draws(title));
    EXPECT_EQ(w.app().session().position().at, at);
    session::RunOptions options;
    options.core = command();
    const session::RunOutcome run = session::run_scenario(w.folder() + "a.scenario", options);
    EXPECT_EQ(run.exit == session::Exit::kOk, loop().stage == Stage::kHolds);
    EXPECT_EQ(w.app().session().tip(), run.session->tip());
    EXPECT_EQ(scripting().outcome()->run.verdict->digest, run.session->cluster().digest());
  }
  EXPECT_EQ(loop().detail.english(), "Attempt 4 fails at line 6.");
  EXPECT_FALSE(w.app().files().unsaved());
  edit("expect", "# expect");
  EXPECT_EQ(loop().stage, Stage::kIdle);
}

TEST_F(CoreLoops, AnEditOfARecordingWaitsUntilItsCoreIsAllowed) {
  write("raft.py", right);
  open(kNeedsACommit, command());
  ASSERT_TRUE(w.app().files().save(w.folder() + "a.raftrec"));
  ASSERT_TRUE(w.app().open_file(w.folder() + "a.raftrec"));
  perform(action::kStepMode);
  edit("put y 2", "put y 3");
  EXPECT_EQ(scripting().progress(), Scripting::Progress::kHeld);
  EXPECT_TRUE(w.state().needs_program);
  allow(command(), "");
  EXPECT_EQ(w.app().view().nodes[0].rows->at("y").value, "3");
}

TEST_F(CoreLoops, ALiveRunInWatchKeepsWhatLiesAfterThePosition) {
  write("raft.py", wrong);
  ASSERT_TRUE(w.app().part<OwnCores>().start(command(), 1, 1));
  w.state().playing = false;
  w.app().commands().run({"campaign n1", "tick 3", "put x 1", "tick 4"});
  session::Session& run = w.app().session();
  ASSERT_EQ(run.view().nodes[0].commit.value, 0U);
  ASSERT_TRUE(run.seek(session::AtTick{sim::Instant{2000}}));
  rest();
  save(right);
  EXPECT_EQ(loop().stage, Stage::kHolds);
  EXPECT_EQ(run.position().at.millis, 2000U);
  ASSERT_TRUE(run.seek(session::AtEnd{}));
  EXPECT_EQ(run.view().nodes[0].commit.value, 2U);
}

TEST_F(CoreLoops, ACommandThatHasBecomeImpossibleIsNoVerdictOnTheCore) {
  write("raft.py", right);
  ASSERT_TRUE(w.app().part<OwnCores>().start(command(), 1, 2));
  w.state().playing = false;
  w.app().commands().run(
      {"campaign n1", "until in-flight vote n1->n2 = 1", "drop vote n1->n2", "put later 1"});
  ASSERT_EQ(w.state().console.error, "");
  rest();
  const std::string head = "    def campaign(self) -> None:\n";
  const std::string title = save(replaced(right, head, head + "        return\n"));
  EXPECT_TRUE(title.ends_with("cannot be done with this build")) << title;
  EXPECT_NE(scripting().whole_text().find("put later 1"), std::string::npos);
  save(right);
  EXPECT_EQ(loop().stage, Stage::kHolds);
}

TEST_F(CoreLoops, TheCoreStaysForAScenarioThatIsOpenedBegunOrRecovered) {
  const auto fails = [&] { return scripting().outcome()->run.verdict->exit != session::Exit::kOk; };
  write("raft.py", wrong);
  open("heel\n", command());
  open(kNeedsACommit);
  EXPECT_TRUE(fails());
  perform(action::kNewScenario);
  edit("", kNeedsACommit);
  EXPECT_TRUE(fails());
  w.restart();
  open("nodes 1\n", command());
  perform(action::kRecover);
  press(key::kEnter);
  rest();
  EXPECT_TRUE(fails());
}

TEST_F(CoreLoops, TheEditorKeepsTheKeyboardDuringARoundAndItsWaitingScreen) {
  write("raft.py", right);
  open("nodes 1\n", command());
  ASSERT_TRUE(w.h().click("script.text"));
  press(key::kEnd, true);
  w.type("# one");
  w.play();
  for (int i = 0; i < 3; ++i) w.app().draw_waiting({});
  save(wrong);
  w.type("two");
  w.play();
  EXPECT_EQ(scripting().text(), "nodes 1\n# onetwo");
}

TEST_F(CoreLoops, OnlySourceCountsAndACoreThatDoesNotStartKeepsTheRun) {
  write("raft.py", right);
  open(kNeedsACommit, command());
  const sim::Digest before = digest();
  for (const char* other : {"out.log", ".raft.py.swp", ".#raft.py", "raft.py~"}) write(other, "x");
  EXPECT_FALSE(w.app().look_at_files());
  std::filesystem::create_directory(w.folder() + "parts");
  EXPECT_EQ(save("", "parts/log.py"), "The scenario still holds");
  EXPECT_EQ(save("def (\n"), "Your core does not start");
  ASSERT_FALSE(loop().printed.empty());
  EXPECT_TRUE(loop().printed.back().starts_with("SyntaxError"));
  EXPECT_EQ(digest(), before);
}

TEST_F(CoreLoops, ABuildRunsBesideTheFramesAndItsErrorKeepsTheRun) {
  write("raft.py", wrong);
  open(kNeedsACommit);
  allow(command("built"),
        build("cp raft.py copy; while [ -e slow ]; do sleep 0.01; done; "
              "if grep oops copy >&2; then exit 2; fi; mv copy built; echo 1 > generated.py"));
  ASSERT_EQ(dialog(), Dialog::kNone) << w.state().dialog.error;
  EXPECT_EQ(loop().stage, Stage::kFails);
  const sim::Digest before = digest();
  EXPECT_EQ(save(right + "# oops here\n"), "The build failed");
  EXPECT_TRUE(w.h().draws("# oops here"));
  EXPECT_EQ(digest(), before);
  // A save during a build is not missed.
  write("slow", "");
  write("raft.py", wrong);
  rest();
  ASSERT_EQ(loop().stage, Stage::kBuilding);
  while (bytes_of("copy") != wrong) std::this_thread::sleep_for(std::chrono::milliseconds(5));
  write("raft.py", right);
  std::filesystem::remove(w.folder() + "slow");
  end_round();
  EXPECT_EQ(loop().title.english(), "The scenario holds now");
  EXPECT_FALSE(w.app().look_at_files());
  write("slow", "");
  perform(action::kBuildAgain);
  ASSERT_EQ(loop().stage, Stage::kBuilding);
  press(key::kEscape);
  EXPECT_FALSE(w.app().part<CoreLoop>().busy());
}

TEST_F(CoreLoops, ACompiledCoreWaitsForItsNewBuild) {
  write("code", wrong);
  const auto compile = [&] {
    std::filesystem::copy_file("/usr/bin/env", w.folder() + "next");
    std::filesystem::rename(w.folder() + "next", w.folder() + "env");
  };
  compile();
  open(kNeedsACommit, "'" + w.folder() + "env' " + command("code"));
  EXPECT_EQ(save("", "raft.cc"), "Your core is not built yet");
  EXPECT_EQ(save("", "Makefile"), "Your core is not built yet");
  write("code", right);
  compile();
  end_round();
  EXPECT_EQ(loop().title.english(), "The scenario holds now");
}

TEST_F(CoreLoops, NoFileStartsAProgramAndTheConsentEndsWithTheWindow) {
  write("raft.py",
        replaced(right, "def main() -> None:\n",
                 "def main() -> None:\n    open('" + w.folder() + "ran', 'w').close()\n"));
  const auto has_run = [&] { return std::filesystem::remove(w.folder() + "ran"); };
  const auto open_and_save = [&](const std::string& file) {
    ASSERT_TRUE(w.app().open_file(w.folder() + file));
    perform(action::kStepMode);
    save(file, "other.py");
  };
  open(kNeedsACommit);
  allow(command(), build("touch ran"));
  ASSERT_TRUE(w.app().files().save(w.folder() + "own.raftrec"));
  // Step starts the allowed core without waiting for it. So the mark is removed only after that
  // process has ended, together with its run or its window.
  ASSERT_TRUE(w.app().files().start(1, 1));
  rest();
  ASSERT_TRUE(has_run());
  open_and_save("own.raftrec");
  open_and_save("a.scenario");
  w.state().own<StepState>().tab = StepTab::kResult;
  EXPECT_TRUE(w.h().draws("This run uses the built-in core, not yours."));
  open_and_save("own.raftrec");
  EXPECT_FALSE(has_run());
  perform(action::kBuildAgain);
  end_round();
  w.app().files().forgive();
  rest();
  w.restart();
  EXPECT_TRUE(has_run());
  open_and_save("own.raftrec");
  edit("x 1", "x 5");
  perform(action::kRunScenario);
  perform(action::kBuildAgain);
  EXPECT_EQ(dialog(), Dialog::kOwnCore);
  EXPECT_EQ(w.state().own<CoreState>().build, "");
  w.restart();
  press(key::kEnter);
  rest();
  EXPECT_NE(scripting().text().find("x 5"), std::string::npos);
  EXPECT_FALSE(has_run());
}

}  // namespace
}  // namespace ui
