// The mode Draw logs, and Practice.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/checking/drawn/reader.h"
#include "app/checking/drawn/saved.h"
#include "app/checking/drawn/starts.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/widgets/clipboard.h"
#include "app/simulation/session/journal.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

void click_all(Harness& h, const std::vector<std::string>& widgets) {
  for (const std::string& widget : widgets) {
    h.frame(2);
    ASSERT_TRUE(h.click(widget)) << widget;
  }
  h.frame(3);
}

const drawn::Drawing& drawn_now(Harness& h) { return h.app().part<SettingUp>().draft().drawing(); }
drawn::Drawing typed_logs(const std::string& text) { return *drawn::read_drawing(text, "test"); }

bool draws_part(Harness& h, const std::string& part) {
  return std::ranges::any_of(h.drawn(), [&part](const Fonts::Drawn& one) {
    return one.text.find(part) != std::string::npos;
  });
}

ImVec2 middle_of(Harness& h, const std::string& name) {
  const auto place = h.app().gui().widgets.find(name).value_or(WidgetRegistry::Place{});
  return {(place.min.x + place.max.x) / 2, (place.min.y + place.max.y) / 2};
}

TEST(SetUp, ClicksDrawFigure8cAndShowHowEntry2IsLost) {
  for (const auto& [width, height] :
       {std::pair{1440.0F, 900.0F}, {1280.0F, 720.0F}, {800.0F, 540.0F}}) {
    Harness h(with_leader(), width, height);
    click_all(h,
              {"mode:Draw logs", "drawn.add:n1", "drawn.add:n1", "drawn.choice:2", "drawn.add:n1",
               "drawn.choice:4", "drawn.add:n2", "drawn.add:n2", "drawn.add:n3", "drawn.add:n3",
               "drawn.add:n4", "drawn.add:n5", "drawn.add:n5", "drawn.choice:3"});
    ASSERT_EQ(drawn_now(h), drawn::figure("8c"));
    EXPECT_TRUE(h.draws("Not safe: may commit or be lost") && h.draws("n5 can remove it"));
    click_all(h, {"proof:lose:2:2"});
    EXPECT_TRUE(h.draws("k2=t2")) << width;
    ASSERT_TRUE(h.frames_until(2000, [&] { return !h.app().playback().moves(); }));
    h.frame(2);
    EXPECT_TRUE(h.draws("Entry 2:2 is gone from all logs") && h.draws("k2=t3"));
    for (const sim::NodeView& node : h.view().nodes)
      EXPECT_EQ(node.log->entry({2})->term, raft::Term{3});
    h.key(key::kEscape);
    EXPECT_TRUE(h.has("proof:lose:2:2"));
  }
}

TEST(SetUp, TheDrawnLogsStartInTheChosenDialect) {
  Harness h(started(), 1440, 900);
  click_all(h, {"mode:Draw logs", "start:7"});
  h.app().perform(action::kOptions);
  click_all(h, {"option.dialect:figure-2"});
  EXPECT_FALSE(h.has("option.pre-vote"));
  const auto config = drawn::config_with(h.app().part<SettingUp>().draft().options());
  EXPECT_TRUE(config && config->is_figure_2());
}

TEST(SetUp, KeysAndDragsEditAndUndoTakesThemBack) {
  Harness h(started(), 1440, 900);
  h.key('3', true);
  for (const int code :
       std::initializer_list<int>{'1', '9', key::kEqual, key::kEnter, '1', '3', key::kBackspace,
                                  'C', key::kHome, key::kLeft, '1'})
    h.key(code);
  const std::string typed =
      "nodes 5\nboot n1 log=1,10 term=10\nboot n2 log=1 term=10 commit=1\nboot n3 log= term=10\n"
      "boot n4 log= term=10\nboot n5 log= term=10\ncrash n2\n";
  EXPECT_EQ(drawn::boot_lines(drawn_now(h)), typed);
  EXPECT_EQ(h.session().tip().events, 0U) << "the keys of Watch must not reach the run";
  click_all(h, {"start:7"});
  h.drag(middle_of(h, "drawn.add:n3"), middle_of(h, "drawn.entry:n1:8"));
  h.frame(2);
  EXPECT_EQ(drawn_now(h)[2].log, typed_logs("n1: 1 1 1 4 4 5 5")[0].log);
  h.drag(middle_of(h, "drawn.add:n3"), middle_of(h, "drawn.entry:n3:2"));
  h.frame(2);
  EXPECT_EQ(drawn_now(h)[2].log.size(), 1U);
  for (int i = 0; i < 3; ++i) h.key('Z', true);
  EXPECT_EQ(drawn::boot_lines(drawn_now(h)), typed);
  h.key('Y', true);
  EXPECT_EQ(drawn_now(h), drawn::figure("7"));
}

TEST(SetUp, AChoiceShowsItsEffectAndLogsThatCannotOccurHaveOneAnswer) {
  Harness h(started(), 1440, 900);
  click_all(h, {"mode:Draw logs", "start:8c", "drawn.entry:n5:2"});
  ASSERT_TRUE(h.hover("drawn.choice:2"));
  EXPECT_TRUE(h.draws("If n5 has entry 2:2") && h.draws("2:2 is then safe."));
  EXPECT_EQ(drawn_now(h), drawn::figure("8c"));
  click_all(h, {"drawn.choice:4"});
  EXPECT_TRUE(h.draws("No.") && h.draws("Play anyway"));
  EXPECT_FALSE(h.draws("Who can be elected?") || h.draws("can win"));
  click_all(h, {"button.set_up.play"});
  EXPECT_TRUE(h.has("start")) << "the run warns";
}

TEST(SetUp, TermsAreOpenUntilTheyAreSet) {
  Harness h(started(), 1440, 900);
  click_all(h, {"mode:Draw logs", "drawn.add:n1", "drawn.add:n1", "drawn.choice:2", "drawn.add:n2",
                "drawn.add:n2", "drawn.add:n3", "drawn.add:n3", "drawn.add:n4", "drawn.add:n5",
                "drawn.add:n5", "drawn.choice:3"});
  const drawn::Drawing open = typed_logs("1 2\n1 2\n1 2\n1\n1 3");
  EXPECT_EQ(drawn_now(h), open);
  EXPECT_TRUE(h.draws("Yes.") && draws_part(h, "from term 4 on"));
  click_all(h, {"start:8c", "drawn.entry:n1:3", "drawn.choice:remove"});
  EXPECT_EQ(drawn_now(h), open);
  for (const std::string node : {"n1", "n2", "n3"})
    click_all(h, {"drawn.term:" + node, "drawn.choice:3"});
  EXPECT_TRUE(h.draws("No."));
  h.key(key::kBackspace);
  click_all(h, {"drawn.term:n1", "drawn.choice:?", "drawn.term:n2", "drawn.choice:?"});
  EXPECT_EQ(drawn_now(h), open);
}

TEST(SetUp, Figure8dIsInTerm5AndN5Leads) {
  Harness h(started(), 1440, 900);
  click_all(h, {"mode:Draw logs", "start:8c", "start:8d"});
  for (const drawn::Node& node : drawn_now(h)) EXPECT_EQ(node.term.value, 5U);
  click_all(h, {"proof:past"});
  EXPECT_TRUE(h.frames_until(
      20'000, [&] { return h.view().leader == raft::NodeId{5} && h.view().term.value == 5; }));
}

TEST(SetUp, ALostElectionEndsWithTheCountOfVotes) {
  Harness h(started(), 1440, 900);
  click_all(h, {"mode:Draw logs", "start:7", "proof:elect:n6"});
  EXPECT_TRUE(h.draws("n6 asks the others for their votes"));
  EXPECT_TRUE(h.frames_until(
      20'000, [&] { return h.draws("n6 gets only 3 of the 4 votes that it needs"); }));
  h.frame(120);
  EXPECT_FALSE(draws_part(h, "follows nobody yet"));
}

TEST(SetUp, PastedTextGetsItsRemarksAndPartsOfAClusterAreNamed) {
  Harness h(started(), 1440, 900);
  click_all(h, {"mode:Draw logs"});
  clipboard::set("Figure 8\nS1: 2 3 3\nS2: 2 5 5 5\n");
  h.key('V', true);
  h.frame(2);
  EXPECT_TRUE(draws_part(h, "Line 1 is no log") && draws_part(h, "except in a larger cluster"));
  click_all(h, {"nodes.more"});
  EXPECT_TRUE(h.draws("Yes.") && !draws_part(h, "Line 1 is no log"));
}

TEST(SetUp, TheUsersRunWaitsWithItsFileAndIsAskedFor) {
  Harness h(with_leader(), 1440, 900);
  const std::string path = testing::TempDir() + "waits.raftrec";
  ASSERT_TRUE(h.app().files().save(path));
  h.app().commands().run({"put x 1", "tick 3"});
  const sim::Position there = h.session().position();
  click_all(h, {"mode:Draw logs", "start:moment"});
  EXPECT_EQ(drawn_now(h)[0].commit.value, 2U);
  for (const Action action :
       {action::kPlayPause, action::kExport, action::kHeal, action::kToStart, action::kBookmark})
    EXPECT_NE(h.app().why_off(action), "");
  click_all(h, {"start:8c", "proof:elect:n4"});
  EXPECT_EQ(h.state().file, "");
  h.app().perform(action::kQuit);
  EXPECT_EQ(h.state().dialog.open, Dialog::kUnsaved);
  h.key(key::kEscape);
  EXPECT_EQ(h.session().position(), there);
  EXPECT_EQ(h.state().file, path);

  click_all(h, {"mode:Draw logs", "proof:elect:n5", "button.proof.keep"});
  EXPECT_EQ(h.state().dialog.open, Dialog::kUnsaved);
  h.key(key::kEscape);
  click_all(h, {"start.pre-vote", "drawn.up:n1", "button.set_up.play", "dialog.yes"});
  EXPECT_EQ(session::Session::replay(session::read_recording(path)->recording, session::AtEnd{})
                ->position(),
            there);
  EXPECT_TRUE(h.state().playing && !h.state().shown.sets_up() && h.state().file.empty());
  EXPECT_EQ(h.view().node({1})->state, sim::NodeState::kDown);
  EXPECT_EQ(drawn::drawing_of(h.view().config), drawn::all_terms_given(drawn::figure("8c")));
  EXPECT_TRUE(h.view().config.options[1].pre_vote);
}

TEST(SetUp, ATraceWaitsToo) {
  Harness h(started(), 1440, 900);
  ASSERT_TRUE(h.app().open_file(in_source_tree("assets/own-raft.jsonl")));
  click_all(h, {"mode:Draw logs", "start:8a", "button.session.undo", "start:8b", "proof:past"});
  EXPECT_EQ(h.app().playback().run().trace(), nullptr);
  click_all(h, {"button.proof.back", "mode:Watch"});
  EXPECT_NE(h.app().playback().run().trace(), nullptr);
}

TEST(SetUp, LogsArePastedAndCopiedAndBadTextLosesNothing) {
  Harness h(started(), 1440, 900);
  click_all(h, {"mode:Draw logs"});
  clipboard::set("S1\t1\t2\r\nS2\t1\r\nS3\t1\t3\r\n");
  h.key('V', true);
  const drawn::Drawing pasted = typed_logs("n1: 1 2\nn2: 1\nn3: 1 3");
  EXPECT_EQ(drawn_now(h), pasted);
  click_all(h, {"button.set_up.copy"});
  EXPECT_EQ(typed_logs(clipboard::get()), drawn::all_terms_given(pasted));
  clipboard::set("n1: 1\nn2: 1 x");
  h.key('V', true);
  EXPECT_TRUE(h.state().dialog.error.starts_with("Line 2, column 7: ")) << h.state().dialog.error;
  EXPECT_EQ(drawn_now(h), pasted);
  h.key(key::kEscape);
  click_all(h, {"button.set_up.paste"});
  h.type("a: 1 1");
  h.key(key::kEnter);
  clipboard::set("b\t1\t4");
  h.key('V', true);
  EXPECT_EQ(h.state().dialog.path, "a: 1 1\nb\t1\t4");
  click_all(h, {"dialog.yes"});
  EXPECT_EQ(drawn_now(h), typed_logs("n1: 1 1\nn2: 1 4"));
}

TEST(SetUp, LongLogsScroll) {
  Harness h(started(), 800, 540);
  h.key('3', true);
  Draft& draft = h.app().part<SettingUp>().draft();
  draft.replace(drawn::with_length(drawn::with_nodes(draft.drawing(), 9), 8, 100));
  h.frame(2);
  EXPECT_FALSE(h.has("drawn.add:n9"));
  click_all(h, {"drawn.row:n9", "drawn.right"});
  EXPECT_FALSE(h.has("drawn.entry:n9:1"));
  h.key(key::kEnd);
  click_all(h, {"drawn.add:n9"});
  EXPECT_TRUE(h.has("drawn.entry:n9:100") && h.draws("A drawn log has at most 100 entries"));
}

TEST(SetUp, ExercisesAreThoseOfTheCommandLine) {
  Harness h(started(), 1440, 900);
  click_all(h, {"mode:Draw logs", "button.set_up.exercises", "exercises.count:4",
                "exercises.format:JSON", "exercises.seed"});
  h.replace("7");
  click_all(h, {"dialog.yes"});
  const std::string path = testing::TempDir() + "window-exercises.json";
  std::remove(path.c_str());
  h.replace(path);
  h.key(key::kEnter);
  const Result<std::string> text = files::read_file(path, 100'000);
  ASSERT_TRUE(text) << h.state().dialog.error;
  const auto problems = exercises::make_problems({.count = 4, .seed = 7});
  for (const exercises::Problem& problem : *problems)
    EXPECT_NE(text->find(problem.why.english()), std::string::npos);
}

TEST(Practice, CountsEachAnswerOnceAndReturnsToTheRun) {
  Harness h(with_leader(), 1280, 720);
  const sim::Position there = h.session().position();
  click_all(h, {"menu:Lesson", "practice.open"});
  const auto problem = [&]() -> const exercises::Problem& {
    return h.app().part<SettingUp>().practice()->problem();
  };
  EXPECT_FALSE(h.has("button.practice.run"));
  click_all(h, {"practice.option:" + exercises::letter(problem().right)});
  h.key('A');
  EXPECT_TRUE(h.draws("Right.") && h.draws("1 of 1 right"));
  h.key(key::kSpace);
  EXPECT_EQ(drawn::drawing_of(h.view().config), problem().drawing);
  click_all(h, {"button.practice.next"});
  h.key('A' + static_cast<int>((problem().right + 1) % 3));
  EXPECT_TRUE(h.draws("1 of 2 right"));
  h.key(key::kEnter);
  click_all(h, {"practice.reveal"});
  EXPECT_TRUE(h.draws("1 of 2 right"));
  EXPECT_EQ(h.app().why_off(action::kHandIn), "");
  h.key(key::kEscape);
  EXPECT_EQ(h.state().shown.mode(), Show::kWatch);
  EXPECT_EQ(h.session().position(), there);
}

TEST(SetUpFits, Answers) {
  expect_fits_everywhere([] { return started(); },
                         [](Harness& h) {
                           h.app().part<SettingUp>().enter();
                           h.app().part<SettingUp>().start_from("7");
                           return "###set_up_answers";
                         });
}

TEST(SetUpFits, Practice) {
  expect_fits_everywhere([] { return started(); },
                         [](Harness& h) {
                           h.app().part<SettingUp>().practise(3, 1);
                           h.app().part<SettingUp>().answer(0);
                           return "###practice";
                         });
}

}  // namespace
}  // namespace ui
