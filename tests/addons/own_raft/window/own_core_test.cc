// Nodes that run the user's own program, in the window: how they are started, what they print,
// where they differ from Raft's rules, and what can be done where the program does not run.
#include <gtest/gtest.h>

#include <filesystem>

#include "app/addons/own_raft/window/core_state.h"
#include "app/addons/own_raft/window/own_cores.h"
#include "app/explaining/explain/failure.h"
#include "app/explaining/explain/forecast.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/program.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

std::string python(const std::string& file) { return "python3 '" + in_source_tree(file) + "'"; }
std::string small_core() { return python("assets/cores/raft.py"); }

session::Session played(const std::string& scenario, const std::string& core) {
  session::RunOptions options;
  options.core = core;
  auto outcome = session::run_scenario_text(scenario, "test", options);
  if (!outcome.session) std::abort();
  return *std::move(outcome.session);
}

// Two candidates of one term get the same votes.
session::Session with_difference() {
  return played("seed 1\ncampaign n1\ncampaign n2\ntick 5\n", python("tests/ui/generous_core.py"));
}

// Saved, and opened where the program was never started.
std::string recorded(const session::Session& session) {
  const std::string path = std::filesystem::path(testing::TempDir()) / "own_core.raftrec";
  if (!session.save(path)) std::abort();
  return path;
}

void ask_for_core(Harness& h, const std::string& command) {
  h.app().perform(action::kOwnCore);
  h.frame(3);
  ASSERT_EQ(h.state().dialog.open, Dialog::kOwnCore);
  h.replace(command);
  h.frame();
  ASSERT_EQ(h.state().own<CoreState>().command, command);
}

TEST(OwnCore, StartsWhenSomebodySaysSo) {
  Harness h(with_leader());
  h.frame(2);
  ask_for_core(h, small_core());
  EXPECT_EQ(session::program_of(h.session()), nullptr);
  ASSERT_TRUE(h.click("dialog.yes"));
  h.frame(3);
  ASSERT_NE(session::program_of(h.session()), nullptr) << h.state().dialog.error;
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  EXPECT_EQ(h.app().look().settings().core, small_core());
  EXPECT_EQ(h.state().page, Page::kProgram);
  EXPECT_TRUE(h.draws("yours"));
  EXPECT_EQ(h.view().network_preset, "perfect");
  EXPECT_EQ(h.view().config.client_timeout, sim::ticks(8));
}

TEST(OwnCore, AProgramThatIsNotThereIsToldInTheDialog) {
  Harness h(with_leader());
  h.frame(2);
  ask_for_core(h, "./no-such-core --fast");
  ASSERT_TRUE(h.click("dialog.yes"));
  h.frame(2);
  EXPECT_EQ(h.state().dialog.open, Dialog::kOwnCore);
  EXPECT_NE(h.state().dialog.error.find("./no-such-core"), std::string::npos);
  EXPECT_EQ(session::program_of(h.session()), nullptr);
  // One that ends at once is none, either.
  h.replace("python3 -c 'raise SystemExit(3)'");
  h.frame();
  ASSERT_TRUE(h.click("dialog.yes"));
  h.frame(2);
  EXPECT_NE(h.state().dialog.error.find("exit status 3"), std::string::npos)
      << h.state().dialog.error;
  EXPECT_EQ(session::program_of(h.session()), nullptr);
}

TEST(OwnCore, ARecordingIsSeenWithoutItsProgramAndGoesOnWithIt) {
  const std::string path = recorded(played("campaign n1\ntick 10\n", small_core()));
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(path));
  h.frame(3);
  ASSERT_FALSE(h.app().part<OwnCores>().runs());
  // All of it can be stepped through.
  const std::uint64_t end = h.view().position.events;
  h.app().perform(action::kEventBack);
  h.frames_until(200, [&] { return !h.session().seeking(); });
  h.app().perform(action::kOneEvent);
  h.frame();
  EXPECT_EQ(h.view().position.events, end);
  EXPECT_FALSE(h.has("core.go"));
  // Behind its end somebody would have to answer.
  h.app().perform(action::kOneEvent);
  h.frame(2);
  EXPECT_EQ(h.view().position.events, end);
  EXPECT_NE(h.state().notice, "");
  ASSERT_TRUE(h.click("core.go"));
  h.frame(3);
  ASSERT_EQ(h.state().dialog.open, Dialog::kOwnCore);
  EXPECT_EQ(h.state().own<CoreState>().command, small_core());
  ASSERT_TRUE(h.click("dialog.yes"));
  h.frame(3);
  ASSERT_TRUE(h.app().part<OwnCores>().runs()) << h.state().dialog.error;
  h.app().perform(action::kOneEvent);
  h.frame();
  EXPECT_EQ(h.view().position.events, end + 1);
}

TEST(OwnCore, WhatARecordingNamesIsNeverStartedUnseen) {
  const std::string core = small_core();
  const std::string path = recorded(played("campaign n1\ntick 3\n", core));
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(path));
  h.frame(3);
  for (const int pressed : {0, 1}) {
    if (pressed == 0) {
      ASSERT_TRUE(h.click("core.again"));
    } else {
      h.key(key::kEnter);
    }
    h.frame(2);
    EXPECT_EQ(h.state().dialog.open, Dialog::kOwnCore);
    EXPECT_EQ(h.state().own<CoreState>().command, core);
    EXPECT_FALSE(h.app().part<OwnCores>().runs());
    h.app().perform(action::kEscape);
    h.frame(3);
  }
}

TEST(OwnCore, AnEventOfARecordingOpensInStepIfItsProgramIsGiven) {
  const std::string path = recorded(played("campaign n1\ntick 3\n", small_core()));
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(path, session::AtEvent{3}));
  EXPECT_FALSE(h.state().shown.has(Show::kStep));
  ASSERT_TRUE(h.app().open_file(path, session::AtEvent{3}, small_core()));
  h.frame(3);
  EXPECT_TRUE(h.state().shown.has(Show::kStep));
  EXPECT_EQ(h.view().position.events, 3U);
}

TEST(OwnCore, TheHeadlineOfACrashNamesTheHaltAndNotLiveness) {
  const session::Session run = played("nodes 1\n", "false");
  ASSERT_EQ(run.violations().size(), 1U);
  EXPECT_EQ(explain::failure_of(run.violations().front()).brief.english(), "n1 has halted");
}

TEST(OwnCore, APlayingRecordingStopsAtItsEndAndSaysWhy) {
  const std::string path = recorded(played("campaign n1\ntick 10\n", small_core()));
  Harness h(started());
  ASSERT_TRUE(h.app().open_file(path));
  h.state().playing = true;
  h.frame(20);
  EXPECT_FALSE(h.state().playing);
  EXPECT_TRUE(h.has("core.go"));
}

TEST(OwnCore, WhatWasPrintedLeadsToItsEvent) {
  Harness h(played("campaign n1\ntick 10\n", small_core()));
  h.frame(3);
  const auto& printed = h.session().printed();
  ASSERT_GT(printed.size(), 3u);
  const session::Printed first = printed.front();
  EXPECT_NE(first.lines.find("n1 asks for votes in term 1"), std::string::npos) << first.lines;
  h.state().own<CoreState>().find = "ASKS FOR VOTES";
  h.frame(2);
  const std::string row =
      "printed." + std::to_string(first.at.events) + "." + std::to_string(first.node.value);
  ASSERT_TRUE(h.click(row));
  h.frames_until(200, [&] { return !h.session().seeking(); });
  EXPECT_EQ(h.view().position, first.at);
  // A line that the filter does not want is not there; without it it lies ahead.
  const std::string other = "printed." + std::to_string(printed.back().at.events) + "." +
                            std::to_string(printed.back().node.value);
  EXPECT_FALSE(h.has(other));
  h.state().own<CoreState>().find.clear();
  h.frame(2);
  EXPECT_TRUE(h.has(other));
  // Of a chosen node its own lines alone.
  h.key('0' + static_cast<int>(printed.back().node.value == 2 ? 3 : 2));
  h.frame(2);
  EXPECT_FALSE(h.has(other));
}

TEST(OwnCore, TheFirstDifferenceIsSaidAndReached) {
  Harness h(with_difference());
  h.frame(3);
  const check::Difference* first = first_difference_of(&h.session());
  ASSERT_NE(first, nullptr);
  const sim::Position at = first->at;
  ASSERT_TRUE(h.has("core.sentence"));
  ASSERT_TRUE(h.click("core.go"));
  h.frames_until(200, [&] { return !h.session().seeking(); });
  EXPECT_EQ(h.view().position, at);
  h.frame(2);
  EXPECT_FALSE(h.has("core.go"));
  // Before it nothing differs yet.
  h.app().perform(action::kEventBack);
  h.frames_until(200, [&] { return !h.session().seeking(); });
  h.frame(2);
  EXPECT_FALSE(h.has("core.sentence"));
  h.app().perform(action::kToTip);
  h.frames_until(200, [&] { return !h.session().seeking(); });
  h.frame(2);
  ASSERT_TRUE(h.click("core.close"));
  h.frame(2);
  EXPECT_FALSE(h.has("core.sentence"));
}

TEST(OwnCore, ABuildThatIsRightDiffersNoMore) {
  // The same command names another program by now, as after a build.
  const std::filesystem::path folder = std::filesystem::path(testing::TempDir()) / "built";
  std::filesystem::create_directories(folder);
  const std::filesystem::path core = folder / "core.py";
  const auto build = [&](const char* from) {
    std::filesystem::remove(core);
    std::filesystem::create_symlink(in_source_tree(from), core);
  };
  build("tests/ui/generous_core.py");
  Harness h(
      played("seed 1\ncampaign n1\ncampaign n2\ntick 5\n", "python3 '" + core.string() + "'"));
  h.frame(3);
  const check::Difference* first = first_difference_of(&h.session());
  ASSERT_NE(first, nullptr);
  const sim::Position at = h.session().position();
  build("assets/cores/raft.py");
  h.state().page = Page::kProgram;  // the violation has drawn attention to another one
  h.frame(2);
  ASSERT_TRUE(h.click("core.again"));
  h.frame(3);
  h.app().part<Scripting>().finish();
  h.frame(3);
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  EXPECT_EQ(first_difference_of(&h.session()), nullptr);
  EXPECT_EQ(h.view().position.at, at.at);
  EXPECT_EQ(h.state().notice, "The scenario holds now");
  EXPECT_TRUE(
      h.state().own<CoreState>().loop.detail.english().starts_with("Nothing in this run differs"));
}

TEST(OwnCore, WhoeverTakesLongCanBeGivenUp) {
  Harness h(with_leader());
  h.frame(2);
  int asked = 0;
  h.app().set_display([&](const Waiting& waiting) {
    EXPECT_NE(waiting.command.find("sleep"), std::string::npos);
    h.app().draw_waiting(waiting);
    return ++asked % 3 != 0;
  });
  const Status begun = h.app().part<OwnCores>().start("sleep 60", 1, 2);
  ASSERT_FALSE(begun);
  EXPECT_GE(asked, 6);
  EXPECT_NE(begun.error().message.find("nobody waited"), std::string::npos)
      << begun.error().message;
  // What was there is there still.
  EXPECT_EQ(session::program_of(h.session()), nullptr);
  h.frame();
}

TEST(OwnCore, ItsPageStaysOpenWhenItDies) {
  const std::string dies = "sh '" + in_source_tree("tests/ui/dying_core.sh") + "'";
  Harness h(played("seed 1\n", dies));
  h.frame(3);
  ASSERT_EQ(h.state().page, Page::kProgram);
  h.app().commands().run({"campaign n1"});
  h.frame(3);
  ASSERT_EQ(h.state().own<WatchState>().unexpected_seen, 1U);
  EXPECT_EQ(h.state().page, Page::kProgram);
  EXPECT_TRUE(h.enabled("core.again"));
}

TEST(OwnCore, NoWordsLieOverOthers) {
  if (!Fonts::find_han()) GTEST_SKIP() << Fonts::find_han().error().message;
  for (const auto& [width, height] : {std::pair{1024.0f, 768.0f}, std::pair{1920.0f, 1080.0f}}) {
    Harness h(with_difference(), width, height);
    for (const words::Language language : {words::Language::kChinese, words::Language::kEnglish}) {
      h.state().language = language;
      h.state().page = Page::kProgram;
      h.frame(3);
      for (const char* pane : {"###program", "###pane_tabs"})
        EXPECT_EQ(h.words_over_words(pane), std::vector<std::string>{}) << pane << " " << width;
      h.app().perform(action::kOwnCore);
      h.frame(3);
      EXPECT_EQ(h.words_over_words("###dialog"), std::vector<std::string>{}) << width;
      h.app().perform(action::kEscape);
      h.frame(2);
    }
  }
}

TEST(OwnCore, WhatOnlyTheBuiltInCoreCanDoIsOff) {
  Harness h(played("campaign n1\ntick 3\nput x 1\n", small_core()));
  h.frame(2);
  h.key('2');
  for (const Action action : {action::kTimer, action::kForgetLeader, action::kReadIndex,
                              action::kMakeLearner, action::kSearch})
    EXPECT_NE(h.app().why_off(action), "") << action.name;
  EXPECT_EQ(h.app().why_off(action::kCampaign), "");
  // Looking at a message is no call.
  const std::size_t calls = session::program_of(h.session())->steps().size();
  h.frames_until(600, [&] {
    if (!h.view().messages.empty() && h.view().messages.front().to.client == 0) return true;
    h.app().perform(action::kOneEvent);
    return false;
  });
  ASSERT_FALSE(h.view().messages.empty());
  const std::size_t before = session::program_of(h.session())->steps().size();
  EXPECT_GE(before, calls);
  const explain::Forecast told =
      explain::forecast(h.session().cluster(), h.view().messages.front());
  EXPECT_FALSE(told.sure);
  EXPECT_EQ(session::program_of(h.session())->steps().size(), before);
}

}  // namespace
}  // namespace ui
