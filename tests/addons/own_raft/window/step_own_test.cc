// Step on the student's own core and on traces: from the symptom to the debugger.
#include <gtest/gtest.h>

#include <cfloat>
#include <filesystem>
#include <iterator>

#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/whole_file.h"
#include "raft/rng.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

constexpr const char* kLagging =
    "nodes 3\nnetwork perfect\ncampaign n1\nuntil leader n1 and converged\ncut n1 n3\nput x "
    "1\ntick 3\nheal\ntick 30\n";

// A folder with a copy of raft.py, whose leader does not go back after a refusal.
class StepOwn : public testing::Test {
 protected:
  void SetUp() override {
    std::filesystem::remove_all(folder);
    std::filesystem::create_directories(folder);
    std::string source = *files::read_file(in_source_tree("assets/cores/raft.py"), 1 << 20);
    const std::size_t refusal =
        source.find("if m[\"reject\"]:\n", source.find("def handle_append_response"));
    ASSERT_NE(refusal, std::string::npos);
    source.insert(source.find('\n', refusal) + 1, "            return  # the planted mistake\n");
    ASSERT_TRUE(files::write_file(folder + "/my_raft.py", source));
  }

  session::Session lagging() const {
    session::RunOptions options;
    options.core = "python3 '" + folder + "/my_raft.py'";
    return *session::run_scenario_text(kLagging, "test", options).session;
  }

  static void clicks(Harness& h, std::initializer_list<const char*> widgets) {
    for (const char* widget : widgets) {
      h.frame(2);
      ASSERT_TRUE(h.click(widget)) << widget;
      h.settle();
    }
    h.frame(2);
  }

  std::string folder = testing::TempDir() + "step own " +
                       testing::UnitTest::GetInstance()->current_test_info()->name();
};

TEST_F(StepOwn, FiveClicksLeadFromTheSymptomToTheDebugger) {
  Harness h(lagging(), 1440, 900);
  clicks(h, {"mode:Step", "step.first_difference"});
  EXPECT_FALSE(h.draws("    return  # the planted mistake")) << "no folder is chosen yet";
  clicks(h, {"step.this_folder", "script.stops"});
  for (const char* text : {"Your core differs from Raft's rules", "1 of 28", "msg_type", "3 → 3",
                           "my_raft.py", "        return  # the planted mistake", "28×"})
    EXPECT_TRUE(h.draws(text)) << text;
  EXPECT_EQ(h.words_over_words(), std::vector<std::string>());
  const std::uint64_t event = h.session().position().events;
  const std::size_t calls = session::program_of(h.session())->steps().size();
  clicks(h, {"step.debug", "debug.command"});
  const std::string file = folder + "/n1-event-" + std::to_string(event) + ".calls";
  EXPECT_NE(std::string(ImGui::GetClipboardText()).find(file), std::string::npos);
  EXPECT_NE(files::read_file(file, 1 << 20)->find("\"stop\":true"), std::string::npos);
  EXPECT_EQ(session::program_of(h.session())->steps().size(), calls) << "the run got no new call";
}

TEST_F(StepOwn, ASourceLineKeepsItsFontAndIndentationWhateverSignsItHas) {
  const std::string original = *files::read_file(folder + "/my_raft.py", 1 << 20);
  const std::string planted = "the planted mistake", indented = "        return  # ";
  std::vector<std::pair<float, float>> ends;
  for (const std::string comment : {"S5.3", "§5.3"}) {
    std::string source = original;
    source.replace(source.find(planted), planted.size(), comment);
    ASSERT_TRUE(files::write_file(folder + "/my_raft.py", source));
    Harness h(lagging(), 1440, 900);
    clicks(h, {"mode:Step", "step.first_difference", "step.this_folder", "script.stops"});
    for (const Fonts::Drawn& line : h.drawn()) {
      if (line.text == indented + comment) ends.emplace_back(line.left, line.right);
    }
  }
  ASSERT_EQ(ends.size(), 2U);
  EXPECT_EQ(ends[0], ends[1]);
}

TEST_F(StepOwn, WatchNamesTheDifferenceAndLeadsToIt) {
  Harness h(lagging(), 1440, 900);
  clicks(h, {"core.go"});
  EXPECT_TRUE(h.draws("1 of 28"));
}

TEST_F(StepOwn, AnOlderFileOfCallsStays) {
  Harness h(lagging(), 1440, 900);
  clicks(h, {"mode:Step", "step.first_difference", "step.this_folder"});
  const std::string stem = folder + "/n1-event-" + std::to_string(h.session().position().events);
  ASSERT_TRUE(files::write_file(stem + ".calls", "mine"));
  clicks(h, {"step.debug"});
  EXPECT_EQ(*files::read_file(stem + ".calls", 9), "mine");
  EXPECT_TRUE(std::filesystem::exists(stem + "-2.calls"));
}

TEST_F(StepOwn, AMessageLeadsToItsSendingAndBack) {
  Harness h(lagging(), 1440, 900);
  clicks(h, {"mode:Step", "step.first_difference"});
  const std::uint64_t arrival = h.session().position().events;
  clicks(h, {"step.sent"});
  EXPECT_LT(h.session().position().events, arrival);
  EXPECT_EQ(h.app().part<Stepping>().node(), raft::NodeId{3});
  clicks(h, {"step.arrival:0"});
  EXPECT_EQ(h.session().position().events, arrival);
  clicks(h, {"quick.session.next_stop"});
  EXPECT_TRUE(h.draws("2 of 28"));
}

TEST_F(StepOwn, AnOldReplyIsNamedAndTheMembersAreNot) {
  std::string source = *files::read_file(folder + "/my_raft.py", 1 << 20);
  source.insert(source.find("return\n", source.find("in RESPONSE:")), "    ");
  ASSERT_TRUE(files::write_file(folder + "/my_raft.py", source));
  session::RunOptions options;
  options.core = "python3 '" + folder + "/my_raft.py'";
  Harness h(*session::run_scenario_text(
                 "nodes 3\nnetwork perfect\ncut n1 n3\ncampaign n1\nuntil in-flight vote-reply "
                 "n2->n1 >= 1\ndelay vote-reply n2->n1 3\ncut n1->n2\ncampaign n1\ntick 6\n",
                 "test", options)
                 .session,
            1440, 900);
  clicks(h, {"mode:Step", "step.first_difference"});
  ASSERT_FALSE(h.session().violations().empty());
  ASSERT_EQ(h.session().position().events, h.session().violations().front().event);
  EXPECT_TRUE(h.draws("Raft's rule, §5.1"));
  EXPECT_FALSE(h.draws("“Majority rule” is violated"));
}

TEST_F(StepOwn, NextStopSaysThatItCannotLookPastTheEnd) {
  Harness h(lagging(), 1440, 900);
  clicks(h, {"mode:Step", "quick.session.next_stop"});
  EXPECT_EQ(h.state().notice, "No later stop yet. Press Space to play on");
}

TEST_F(StepOwn, ARecordingAsksForTheCommandBeforeItShowsLines) {
  ASSERT_TRUE(lagging().save(folder + "/run.raftrec"));
  Harness h(started(), 1440, 900);
  ASSERT_TRUE(h.app().open_file(folder + "/run.raftrec"));
  clicks(h, {"mode:Step", "step.first_difference"});
  EXPECT_TRUE(h.draws("1 of 28"));
  EXPECT_FALSE(h.has("step.this_folder"));
  clicks(h, {"step.start_core"});
  EXPECT_FALSE(session::program_of(h.session())->may_run());
  clicks(h, {"dialog.yes", "step.this_folder"});
  EXPECT_TRUE(h.draws("        return  # the planted mistake"));
}

TEST_F(StepOwn, AFolderThatIsNotThereIsRefused) {
  Harness h(lagging(), 1440, 900);
  clicks(h, {"mode:Step", "step.first_difference", "step.other_folder"});
  h.replace(folder + "/none");
  clicks(h, {"dialog.yes"});
  EXPECT_EQ(h.state().dialog.open, Dialog::kSourceFolder);
  EXPECT_EQ(h.state().own<StepState>().folder, "");
}

TEST_F(StepOwn, RandomClicksLeaveTheRunAsItIs) {
  const char* const widgets[] = {"quick.session.next_stop",
                                 "quick.session.previous_stop",
                                 "quick.session.next_at_node",
                                 "step.sent",
                                 "step.answers",
                                 "step.arrival:0",
                                 "step.first_difference",
                                 "step.debug",
                                 "step.fold:1",
                                 "script.stops",
                                 "stop:append-refused",
                                 "tick_back",
                                 "line_back",
                                 "view.menu",
                                 "node:n2",
                                 "verdict",
                                 "mode:Step"};
  Harness h(lagging(), 1280, 720);
  const std::uint64_t end = h.session().tip().events;
  clicks(h, {"mode:Step", "step.first_difference"});
  h.wheel("step.answers", -3);
  clicks(h, {"step.this_folder"});
  raft::Rng rng(1, 1);
  for (int i = 0; i < 80 && h.session().position().events + 40 < end; ++i) {
    const char* const widget = widgets[rng.below(std::size(widgets))];
    if (h.has(widget)) h.click(widget);
    h.settle();
    h.key(h.state().dialog.open == Dialog::kNone ? key::kLeft : key::kEscape);
    imgui::add_pointer({-FLT_MAX, -FLT_MAX});  // a tooltip may cover words
    h.settle();
    h.frame(2);
    ASSERT_EQ(h.words_over_words(), std::vector<std::string>()) << widget;
  }
  EXPECT_EQ(h.session().tip().events, end);
}

TEST_F(StepOwn, ThePaneAndTheSourceFitEverywhere) {
  const session::Recording run = lagging().recording();
  expect_fits_everywhere([&] { return *session::Session::replay(run); },
                         [&](Harness& h) {
                           h.state().own<StepState>().folder = folder;
                           h.app().perform(action::kStepMode);
                           h.settle();
                           h.app().playback().go_to(session::AtEvent{
                               h.app().part<Stepping>().hits().differences().at(0).at.events});
                           h.settle();
                           h.state().own<StepState>().tab = StepTab::kEvent;
                           return std::string("###step");
                         });
}

TEST(StepViolation, TheRedPillLeadsToItsEvent) {
  const std::string scenario =
      "nodes 3\nmistake vote-twice on\ncut n1 n2\ncampaign n1\ncampaign n2\ntick 5\n";
  Harness h(*session::run_scenario_text(scenario, "test", {}).session, 1440, 900);
  h.app().perform(action::kStepMode);
  h.settle();
  h.frame(2);
  ASSERT_TRUE(h.click("verdict"));
  h.settle();
  h.frame(2);
  EXPECT_TRUE(h.state().shown.has(Show::kStep));
  EXPECT_EQ(h.session().position().events, h.session().violations().front().event);
  EXPECT_TRUE(h.draws("“One vote a term” is violated"));
}

}  // namespace
}  // namespace ui
