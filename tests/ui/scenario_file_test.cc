// A scenario is a document: it is opened, saved, reloaded, asked about and recovered.
#include <filesystem>
#include <fstream>

#include "app/front_ends/web/tab_state.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/text_file.h"
#include "tests/source_tree.h"
#include "tests/ui/scenario_window.h"

namespace ui {
namespace {

constexpr const char* kOwnScenario = "# mine\nnodes 3\ncampaign n1\ntick 4\nput x 1\ntick 3\n";

class ScenarioFiles : public ScenarioWindow {
 protected:
  void save_as(Action action, const std::string& name) {
    perform(action);
    ASSERT_EQ(dialog(), Dialog::kSave);
    w.h().replace(w.folder() + name);
    press(key::kEnter);
    rest();
  }
  sim::Digest digest_of(const std::string& name) {
    const session::RunOutcome run = session::run_scenario(w.folder() + name, {});
    EXPECT_TRUE(run.session) << run.message;
    return run.session ? run.session->cluster().digest() : sim::Digest{};
  }
  void fork_in_watch() {
    perform(action::kWatchMode);
    ASSERT_TRUE(w.app().session().seek(session::AtTick{sim::Instant{2000}}));
    w.app().commands().run({"crash n3", "tick 1"});
    rest();
    ASSERT_EQ(w.app().session().branches(), 2U);
  }
  void boot_from_databases() {
    open(kOwnScenario);
    std::filesystem::create_directory(w.folder() + "old");
    for (std::uint64_t node = 1; node <= 3; ++node)
      write(session::database_path("old", node), *w.app().session().cluster().database({node}));
    ASSERT_TRUE(w.app().open_file(w.folder() + "old"));
    w.state().playing = false;
    w.app().commands().run({"campaign n2", "tick 5"});
    perform(action::kStepMode);
    std::filesystem::remove_all(w.folder() + "old");
  }
  std::string question() {
    return dialog() == Dialog::kUnsaved ? w.state().dialog.unsaved_question : "";
  }
  std::vector<Spare> offered() {
    return dialog() == Dialog::kRecover ? w.state().dialog.spares : std::vector<Spare>{};
  }
  ScenarioFileState& shown() { return w.state().own<ScenarioFileState>(); }
  using Saved = ScenarioFileState::Saved;
};

TEST_F(ScenarioFiles, ANewOneIsEmptyAndControlSSavesItsText) {
  perform(action::kNewScenario);
  EXPECT_TRUE(w.state().shown.has(Show::kStep));
  EXPECT_EQ(scripting().text(), "");
  edit("", kOwnScenario);
  EXPECT_EQ(shown().saved, Saved::kEdited);
  press('S', true);
  press(key::kEnter);
  EXPECT_EQ(bytes_of("new.scenario"), kOwnScenario);
  EXPECT_EQ(shown().saved, Saved::kSaved);
  press('Q', true);
  EXPECT_TRUE(w.state().quit);
}

TEST_F(ScenarioFiles, SavingChangesOnlyTheEditedBytes) {
  for (const std::string bytes :
       {"\xEF\xBB\xBF# a\r\n\tput  x 1  # b \r\n\r\ntick 2", "# a\r\nput x 1\ntick 1\r\r\n# b\r",
        "# Grüß\r\rput x 1\r\x1A", "```raft\r\n\x1b[1mtick 1\x1b[0m\r\nput x 1\r\n```\r\n",
        "heel\r\nput x 1\r\n\xEF\xBB\xBF# joined\n"}) {
    open(bytes);
    edit("x 1", "y 22");
    press('S', true);
    EXPECT_EQ(bytes_of("a.scenario"), replaced(bytes, "x 1", "y 22"));
  }
}

TEST_F(ScenarioFiles, ANewLineGetsTheEncodingAndTheLineEndOfTheFile) {
  const auto bytes = [](std::u16string_view text, bool little) {
    std::string out;
    for (const char16_t unit : text) {
      for (const bool low : {little, !little}) out += static_cast<char>(low ? unit : unit >> 8);
    }
    return out;
  };
  for (const bool little : {true, false}) {
    open(bytes(u"\uFEFF# é\ntick 1\r\nheal\n", little));
    edit("heal", "# 🎉\nheal");
    press('S', true);
    EXPECT_EQ(bytes_of("a.scenario"), bytes(u"\uFEFF# é\ntick 1\r\n# 🎉\r\nheal\n", little));
  }
}

TEST_F(ScenarioFiles, ASlowOneOpensAtOnceAndAFileOfAnotherKindDoesNot) {
  scripting().set_patience({.at_once = 0});
  write("slow.scenario", "tick 999999999\n");
  ASSERT_TRUE(w.app().open_file(w.folder() + "slow.scenario"));
  w.play();
  EXPECT_TRUE(scripting().busy());
  w.app().frame(3);
  EXPECT_TRUE(w.state().shown.has(Show::kStep));
  write("trace.scenario", *files::read_file(in_source_tree("tests/ui/lab.jsonl"), 9'999'999));
  const Status opened = w.app().open_file(w.folder() + "trace.scenario");
  ASSERT_FALSE(opened);
  EXPECT_NE(opened.error().message.find("is a trace"), std::string::npos);
  EXPECT_EQ(scripting().text(), "tick 999999999\n");
}

TEST_F(ScenarioFiles, AnExampleOpensAtItsStartAndHasNoFile) {
  ASSERT_TRUE(w.app().files().open_example("old-leader.scenario"));
  rest();
  EXPECT_EQ(w.app().session().position().events, 0U);
  EXPECT_GT(w.app().session().tip().events, 100U);
  press('S', true);
  EXPECT_EQ(w.state().dialog.path, w.folder() + "old-leader.scenario");
}

TEST_F(ScenarioFiles, ARunIsARecordingUntilItIsEdited) {
  w.state().welcome_open = false;
  w.app().commands().run({"crash n2", "tick 3"});
  save_as(action::kSave, "run");
  const std::string recording = bytes_of("run.raftrec");
  ASSERT_TRUE(recording.starts_with("\x89"));
  perform(action::kStepMode);
  edit("crash n2", "crash n4");
  save_as(action::kSave, "run");
  EXPECT_EQ(digest_of("run.scenario"), digest());
  EXPECT_EQ(bytes_of("run.raftrec"), recording);
  save_as(action::kSaveRecording, "second");
  EXPECT_EQ(session::Session::open(w.folder() + "second.raftrec")->cluster().digest(), digest());
  save_as(action::kSaveRecording, "third.scenario");
  EXPECT_EQ(bytes_of("third.scenario"), bytes_of("run.scenario"));
}

TEST_F(ScenarioFiles, AButtonOfTheDialogChoosesTheOtherForm) {
  w.state().welcome_open = false;
  w.app().commands().run({"crash n2", "tick 3"});
  for (const char* title : {"Save the scenario", "Save recording"}) {
    perform(action::kSaveAs);
    ASSERT_TRUE(w.h().click("dialog.other_form"));
    EXPECT_TRUE(w.h().draws(title));
    ASSERT_TRUE(w.h().click("dialog.yes"));
  }
  EXPECT_EQ(digest_of("run.scenario"), digest());
  EXPECT_TRUE(session::Session::open(w.folder() + "run.raftrec"));
}

TEST_F(ScenarioFiles, ItsDatabasesAreSavedBesideItAndReplaceNoOthers) {
  boot_from_databases();
  const sim::Digest before = digest();
  std::filesystem::create_directory(w.folder() + "b c-disks");
  write("b c-disks/n1.sqlite", "somebody's");
  save_as(action::kSaveScenario, "b c");
  EXPECT_EQ(digest_of("b c.scenario"), before);
  EXPECT_EQ(digest(), before);
  EXPECT_EQ(bytes_of("b c.scenario"), scripting().text());
  EXPECT_EQ(bytes_of("b c-disks/n1.sqlite"), "somebody's");
}

TEST_F(ScenarioFiles, ItsDatabasesSurviveTwoKills) {
  boot_from_databases();
  edit("campaign n2", "campaign n3");
  const sim::Digest before = digest();
  for (int kills = 0; kills < 2; ++kills) {
    w.restart();
    ASSERT_EQ(offered().size(), 1U);
    press(key::kEnter);
    rest();
    EXPECT_EQ(digest(), before);
  }
  save_as(action::kSave, "b");
  EXPECT_EQ(digest_of("b.scenario"), before);
}

TEST_F(ScenarioFiles, AChangeOutsideIsAnEditThatCanBeUndone) {
  open(kOwnScenario);
  ASSERT_TRUE(w.app().watches_files());
  EXPECT_FALSE(w.app().look_at_files());
  // This editor moves the old file away, and then writes the new one in two steps.
  const std::string path = w.folder() + "a.scenario", theirs = replaced(kOwnScenario, "x 1", "x 2");
  std::filesystem::rename(path, path + "~");
  w.app().frame(0.5);
  std::ofstream file(path);
  w.app().frame(0.5);
  file << theirs << std::flush;
  EXPECT_TRUE(w.app().look_at_files());
  rest();
  EXPECT_EQ(scripting().text(), theirs);
  EXPECT_EQ(digest(), digest_of("a.scenario"));
  EXPECT_EQ(shown().saved, Saved::kSaved);
  EXPECT_FALSE(w.app().look_at_files());
  perform(action::kUndo);
  EXPECT_EQ(scripting().text(), kOwnScenario);
  EXPECT_TRUE(w.app().part<ScenarioFile>().would_be_lost());
}

TEST_F(ScenarioFiles, WithUnsavedEditsTheUserChoosesAndSavingAsks) {
  open(kOwnScenario);
  edit("x 1", "mine 1");
  const std::string mine = scripting().text();
  write("a.scenario", kOwnScenario);
  rest();
  EXPECT_FALSE(shown().changed_outside);
  write("a.scenario", "put theirs 1\n");
  rest();
  ASSERT_TRUE(shown().changed_outside);
  ASSERT_TRUE(w.h().click("script.keep"));
  rest();
  EXPECT_FALSE(shown().changed_outside);
  EXPECT_EQ(scripting().text(), mine);
  press('S', true);
  EXPECT_EQ(dialog(), Dialog::kOverwrite);
  EXPECT_EQ(bytes_of("a.scenario"), "put theirs 1\n");
  w.state().dialog.open = Dialog::kNone;
  write("a.scenario", "put theirs 2\n");
  rest();
  ASSERT_TRUE(w.h().click("script.load"));
  rest();
  EXPECT_EQ(scripting().text(), "put theirs 2\n");
  perform(action::kUndo);
  press('S', true);
  EXPECT_EQ(bytes_of("a.scenario"), mine);
}

TEST_F(ScenarioFiles, TheTextOfADeletedFileIsUnsaved) {
  open(kOwnScenario);
  std::filesystem::remove(w.folder() + "a.scenario");
  rest();
  EXPECT_EQ(shown().saved, Saved::kEdited);
  press('Q', true);
  press(key::kEnter);
  EXPECT_EQ(bytes_of("a.scenario"), kOwnScenario);
}

TEST_F(ScenarioFiles, QuittingAsksOnceInEveryMode) {
  for (const Action mode : {action::kWatchMode, action::kSetUpMode, action::kStoryMode}) {
    const bool saves = mode != action::kSetUpMode;
    open(kOwnScenario);
    edit("x 1", "x 2");
    scripting().type(0, 0, "half a li");
    w.app().perform(mode);
    press('Q', true);
    EXPECT_EQ(question(), "Save the scenario “a.scenario”?");
    press(saves ? key::kEnter : 'D');
    EXPECT_TRUE(w.state().quit);
    EXPECT_EQ(bytes_of("a.scenario").starts_with("half a li"), saves);
    w.restart();
    EXPECT_TRUE(offered().empty());
  }
}

TEST_F(ScenarioFiles, PassingTimeIsNothingToAskAbout) {
  open(kOwnScenario);
  w.app().session().tick(sim::ticks(3));
  rest();
  press('Q', true);
  EXPECT_TRUE(w.state().quit);
}

TEST_F(ScenarioFiles, AKillLeavesOneEntryWhichKnowsItsFile) {
  open("campaign n1\r\ntick 2\r\n");
  edit("tick 2", "tick 3\nheal");
  edit("heal", "heel");
  w.restart();
  ASSERT_EQ(offered().size(), 1U);
  EXPECT_EQ(offered()[0].name, "a.scenario");
  const std::string spare = offered()[0].path;
  std::filesystem::last_write_time(spare,
                                   std::filesystem::last_write_time(spare) - std::chrono::hours(5));
  perform(action::kRecover);
  EXPECT_TRUE(w.h().draws("a scenario · 3 lines · 5 hours ago"));
  press(key::kEnter);
  press('S', true);
  EXPECT_EQ(bytes_of("a.scenario"), "campaign n1\r\ntick 3\r\nheel\r\n");
  w.restart();
  EXPECT_TRUE(offered().empty());
}

TEST_F(ScenarioFiles, ARunThatBeginsWithoutAQuestionLeavesTheTextToRecover) {
  open(kOwnScenario);
  edit("mine", "typed");
  ASSERT_TRUE(w.app().files().start(3, 3));
  perform(action::kRecover);
  ASSERT_EQ(offered().size(), 1U);
  press(key::kEnter);
  EXPECT_EQ(scripting().text(), replaced(kOwnScenario, "mine", "typed"));
  perform(action::kNewScenario);
  press('D');
  perform(action::kRecover);
  EXPECT_TRUE(offered().empty());
}

TEST_F(ScenarioFiles, AnotherBranchNeitherHidesTheTypedTextNorReplacesIt) {
  open(kOwnScenario);
  edit("mine", "typed");
  fork_in_watch();
  press('Q', true);
  EXPECT_EQ(question(), "Save the scenario “a.scenario”?");
  press(key::kEnter);
  EXPECT_EQ(bytes_of("a.scenario"), replaced(kOwnScenario, "mine", "typed"));
  EXPECT_NE(question(), "");
  press(key::kEscape);
  perform(action::kStepMode);
  edit("crash n3", "crash n2");
  for (const bool killed : {false, true}) {
    if (killed) {
      w.restart();
      press(key::kEnter);
      press(key::kEscape);
    }
    ASSERT_NE(scripting().text().find("crash n2"), std::string::npos);
    save_as(action::kSave, "a.scenario");
    EXPECT_EQ(dialog(), Dialog::kOverwrite);
    EXPECT_EQ(bytes_of("a.scenario"), replaced(kOwnScenario, "mine", "typed"));
  }
}

TEST_F(ScenarioFiles, DiscardingOneTextLosesNoOtherBranchEvenInABrowser) {
  open(kOwnScenario);
  edit("x 1", "first 1");
  fork_in_watch();
  perform(action::kStepMode);
  edit("crash n3", "crash n2");
  const std::string kept = web::tab_state(w.app());
  press('Q', true);
  press('D');
  EXPECT_EQ(question(), "Save all branches of “a.scenario” as a recording?");
  press('D');
  w.restart();
  const std::vector<std::string> first{replaced(kOwnScenario, "x 1", "first 1")};
  EXPECT_EQ(w.app().part<ScenarioFile>().other_texts(), first);
  std::filesystem::remove_all(w.folder() + "state/scenarios");
  w.restart();
  web::restore_tab(w.app(), kept);
  EXPECT_EQ(w.app().part<ScenarioFile>().other_texts(), first);
}

TEST_F(ScenarioFiles, AKillLosesNeitherTheTextsOfBranchesNorARunThatAnEditHasLeft) {
  open(kOwnScenario);
  edit("x 1", "first 1");
  fork_in_watch();
  perform(action::kStepMode);
  edit("campaign n1", "campaign n2");
  ASSERT_EQ(w.app().session().branches(), 1U);
  w.restart();
  std::string texts;
  std::size_t branches = 0;
  for (const Spare& spare : offered()) {
    if (spare.kind == Writing::kScenario) texts += *files::read_file(spare.path, 9999);
    if (spare.kind == Writing::kRun) branches += session::Session::open(spare.path)->branches();
  }
  EXPECT_NE(texts.find("first 1"), std::string::npos) << texts;
  EXPECT_NE(texts.find("campaign n2"), std::string::npos) << texts;
  EXPECT_EQ(branches, 2U);
  ASSERT_EQ(offered().size(), 3U);
  EXPECT_EQ(offered()[0].name, "a.scenario · main");
  EXPECT_EQ(offered()[1].name, "a.scenario");
}

TEST_F(ScenarioFiles, AReloadOfThePageKeepsTheTextItsFormAndThePosition) {
  open("# Grüß\r\ncampaign n1\r\ntick 4\r\n");
  edit("tick 4", "tick 5");
  ASSERT_TRUE(w.app().session().seek(session::AtEvent{20}) &&
              w.app().session().save(w.folder() + "kept.raftrec"));
  const std::string kept = web::tab_state(w.app());
  w.restart();
  press(key::kEscape);
  ASSERT_TRUE(w.app().open_file(w.folder() + "kept.raftrec", session::AtEvent{20}));
  web::restore_tab(w.app(), kept);
  rest();
  EXPECT_EQ(w.app().session().position().events, 20U);
  EXPECT_TRUE(w.app().part<ScenarioFile>().is_unsaved() &&
              w.app().part<ScenarioFile>().spares().empty());
  press('S', true);
  EXPECT_EQ(bytes_of("a.scenario"), "# Grüß\r\ncampaign n1\r\ntick 5\r\n");
}

}  // namespace
}  // namespace ui
