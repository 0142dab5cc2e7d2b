// Step under a programmer's hands: the debugger's keys, the editor's keys, search, and undo.
#include <gtest/gtest.h>

#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/widgets/clipboard.h"
#include "tests/script/wrong_belief.h"
#include "tests/ui/scenario_window.h"
#include "tests/ui/scripted.h"

namespace ui {
namespace {

constexpr const char* kRefusedWrite = R"(# editor test
seed 7
campaign n1
until leader n1 and converged
put x 1
until converged
partition {n1 n2} {n3 n4 n5}
put x 2 via n1
tick 30
heal
until converged
expect result r2 = refused stale-command
)";

class ProgrammersKeys : public ScenarioWindow {
 protected:
  // Gives the editor the keyboard, with the caret before this letter of the line.
  void click_into(std::size_t line, std::size_t letter = 0) {
    ASSERT_TRUE(w.h().click("script.text"));
    field().move_to({line - 1, letter});
  }
  void hit(int code, int mods = 0) {
    give({.down = true, .code = code, .mods = mods});
    w.h().frame();
    give({.code = code});
    wait_for_script(w.h());
    w.h().settle();
    w.h().frame(2);
  }
  void type(std::string_view letters) {
    w.type(letters);
    w.play();
  }
  void click(const std::string& widget) {
    ASSERT_TRUE(w.h().click(widget)) << widget;
    wait_for_script(w.h());
    w.h().settle();
    w.h().frame(2);
  }
  void undo() { hit('Z', mod::kControl); }
  void only_stop_at_lines() {
    w.state().own<StepState>().chose_stops = true;
    w.state().own<StepState>().stops.kinds.reset();
  }
  characters::PlainText& field() { return w.state().own<ScriptPane>().text; }
  const std::string& text() { return scripting().text(); }
  sim::Position position() { return w.app().session().position(); }
};

TEST_F(ProgrammersKeys, F9SetsAStopAndF5RunsToIt) {
  open(kRefusedWrite);
  only_stop_at_lines();
  for (const std::size_t line : {5U, 7U, 10U, 7U}) {
    click_into(line);
    hit(key::kF9);
  }
  EXPECT_FALSE(scripting().line(7).stop);
  hit(key::kF5);
  EXPECT_EQ(w.state().notice, "Ran again from the start, and stopped before line 5");
  EXPECT_EQ(position(), scripting().line(5).run->from);
  hit(key::kF5);
  EXPECT_EQ(position(), scripting().line(10).run->from);
  hit(key::kF5, mod::kShift);
  EXPECT_EQ(position(), scripting().line(5).run->from);
  hit(key::kEscape);
  hit(key::kF9);
  EXPECT_TRUE(scripting().line(4).stop) << "without a caret, it is the line with the triangle";
  EXPECT_FALSE(w.state().shown.has(Show::kNotes));
  EXPECT_EQ(text(), kRefusedWrite);
  perform(action::kWatchMode);
  hit(key::kF9);
  EXPECT_TRUE(w.state().shown.has(Show::kNotes));
}

TEST_F(ProgrammersKeys, AFailingLineIsAStop) {
  open(wrong_belief());
  const sim::Position end = position();
  only_stop_at_lines();
  // Line 11 ends at the very moment at which line 12 fails.
  for (const std::size_t from : {9U, 11U}) {
    click("script:" + std::to_string(from));
    ASSERT_EQ(scripting().current_line(), from);
    click("quick.session.next_stop");
    EXPECT_EQ(w.state().notice, "stopped: line 12 fails");
    EXPECT_EQ(scripting().current_line(), 12U);
    EXPECT_EQ(position(), end);
  }
  click("script:10");
  w.state().speed = 9;
  w.state().playing = true;
  ASSERT_TRUE(w.h().frames_until(400, [&] { return !w.state().playing; }));
  EXPECT_EQ(position(), end);
  EXPECT_EQ(w.state().notice, "stopped: a line fails");
}

TEST_F(ProgrammersKeys, WhatIsTypedAfterEscapeLeavesTheFileAlone) {
  open(kRefusedWrite);
  const sim::Position end = position();
  click_into(12, 99);
  hit(key::kEscape);
  type(" 3 check the leader");  // 3 is the key of #, and chooses n3
  ASSERT_EQ(w.state().selected_node().value, 3U);
  w.wait_a_second();
  ASSERT_TRUE(session::is_before(end, position()));
  EXPECT_EQ(text(), kRefusedWrite);
  for (const ActionInfo& row : action_table()) {
    if (row.code < 'A' || row.code > 'Z' || row.control) continue;
    const auto& messages = w.app().view().messages;
    w.state().selected = row.scope == KeyScope::kMessage && !messages.empty()
                             ? scene::Target::of_message(messages.back().id)
                             : scene::Target::of_node({2});
    hit(row.code);
    ASSERT_EQ(text(), kRefusedWrite) << row.label;
  }
  EXPECT_EQ(w.state().own<ScenarioFileState>().saved, ScenarioFileState::Saved::kSaved);
}

TEST_F(ProgrammersKeys, ACancelledDialogGivesTheKeyboardBack) {
  open(kRefusedWrite);
  click_into(10, 99);
  hit('P', mod::kControl);
  ASSERT_NE(w.state().dialog.open, Dialog::kNone);
  hit(key::kEscape);
  type(" # mine");
  EXPECT_EQ(text(), replaced(kRefusedWrite, "heal", "heal # mine"));
}

TEST_F(ProgrammersKeys, ACancelledDialogGivesTheKeyboardBackToTheFindBar) {
  open(kRefusedWrite);
  click_into(1);
  hit('F', mod::kControl);
  type("he");
  hit('P', mod::kControl);
  ASSERT_NE(w.state().dialog.open, Dialog::kNone);
  hit(key::kEscape);
  type("al");
  EXPECT_EQ(field().selected_words(), "heal");
  EXPECT_EQ(text(), kRefusedWrite);
}

TEST_F(ProgrammersKeys, AnEditedBranchSaysThatItIsNotTheFilesText) {
  open(wrong_belief());
  hit(key::kF11);
  type("2c");
  hit(key::kF11);
  edit("crash n2", "crash n3");
  ASSERT_TRUE(scripting().is_scenario() && !scripting().holds_file());
  EXPECT_TRUE(w.h().has("script.branches"));
}

TEST_F(ProgrammersKeys, AnEditedLiveRunIsNoBranch) {
  open(kRefusedWrite);
  w.app().perform(action::kNewRun);
  hit(key::kEnter);
  w.app().perform(action::kStepMode);
  hit(key::kEscape);
  ASSERT_FALSE(scripting().is_scenario());
  click_into(1, 99);
  type(" # mine");
  ASSERT_TRUE(scripting().is_scenario());
  EXPECT_FALSE(w.h().has("script.branches"));
}

TEST_F(ProgrammersKeys, OnlyWatchHasLettersForCommandsAndShowsThem) {
  open("nodes 3\ntick 2\n");
  for (const Action mode : {action::kStepMode, action::kWatchMode}) {
    perform(mode);
    ASSERT_TRUE(w.h().right_click("node:n2"));
    EXPECT_EQ(w.h().draws("C"), mode == action::kWatchMode);
    hit(key::kEscape);
    hit('2');
    hit('C');
    EXPECT_EQ(text().ends_with("crash n2\n"), mode == action::kWatchMode);
  }
}

TEST_F(ProgrammersKeys, UndoTakesBackTheTimeAfterTheLastLine) {
  open(kRefusedWrite);
  const sim::Position end = position();
  for (const Action mode : {action::kStepMode, action::kWatchMode}) {
    perform(mode);
    for (int i = 0; i < 2; ++i) {
      hit('T');
      ASSERT_TRUE(w.h().frames_until(999, [&] { return !w.state().playing; }));
    }
    rest();
    ASSERT_TRUE(session::is_before(end, position()));
    EXPECT_EQ(text() == kRefusedWrite, mode == action::kStepMode) << text();
    undo();
    EXPECT_EQ(text(), kRefusedWrite);
    EXPECT_EQ(w.app().session().tip(), end);
    EXPECT_FALSE(scripting().can_undo());
  }
}

TEST_F(ProgrammersKeys, TheTimeAfterTheLastLineIsWrittenWithACommandOrInWatch) {
  open("nodes 3\ntick 2\n");
  hit('T');
  w.app().commands().act(sim::Crash{{2}});
  hit('T');
  EXPECT_EQ(text(), "nodes 3\ntick 3\ncrash n2\n");
  perform(action::kWatchMode);
  EXPECT_EQ(text(), "nodes 3\ntick 3\ncrash n2\ntick 1\n");
  undo();
  EXPECT_EQ(text(), "nodes 3\ntick 3\ncrash n2\n");
}

TEST_F(ProgrammersKeys, LinesAreMovedCopiedAndDeletedInOneStepEach) {
  const std::string first = "tick 1\ntick 2\nheal\n";
  struct Case {
    int code, mods;
    const char* text;
    TextPlace caret;
  };
  open(first);
  for (const Case& one : std::vector<Case>{
           {key::kUp, mod::kAlt, "tick 2\ntick 1\nheal\n", {0, 3}},
           {key::kDown, mod::kAlt, "tick 1\nheal\ntick 2\n", {2, 3}},
           {key::kUp, mod::kAlt | mod::kShift, "tick 1\ntick 2\ntick 2\nheal\n", {1, 3}},
           {key::kDown, mod::kAlt | mod::kShift, "tick 1\ntick 2\ntick 2\nheal\n", {2, 3}},
           {'D', mod::kControl, "tick 1\ntick 2\ntick 2\nheal\n", {2, 3}},
           {'K', mod::kControl | mod::kShift, "tick 1\nheal\n", {1, 3}}}) {
    click_into(2, 3);
    hit(one.code, one.mods);
    EXPECT_EQ(text(), one.text);
    EXPECT_EQ(field().caret(), one.caret) << one.text;
    undo();
    EXPECT_EQ(text(), first);
  }
  click_into(1);
  hit(key::kF9);
  for (int i = 0; i < 3; ++i) hit(key::kDown, mod::kAlt);
  EXPECT_EQ(text(), "tick 2\nheal\ntick 1\n");
  ASSERT_EQ(scripting().stops().size(), 1U);
  EXPECT_TRUE(scripting().line(3).stop);
  ASSERT_TRUE(w.h().right_click("script.text"));
  click("text.delete");
  EXPECT_EQ(text(), "tick 2\nheal\n");
}

TEST_F(ProgrammersKeys, ACopiedLineIsPastedAsALine) {
  open("tick 1\nheal");
  click_into(2, 2);
  hit('C', mod::kControl);
  click_into(1, 4);
  hit('V', mod::kControl);
  EXPECT_EQ(text(), "heal\ntick 1\nheal");
  EXPECT_EQ(field().caret(), (TextPlace{1, 4}));
  clipboard::set("heal\n");
  hit('V', mod::kControl);
  EXPECT_EQ(text(), "heal\ntickheal\n 1\nheal") << "what was selected goes to the caret";
}

TEST_F(ProgrammersKeys, TabAndEnterCompleteAWordThatTheNextOneDoesNotJoin) {
  open("put x 10\n");
  for (const int code : {key::kTab, key::kEnter}) {
    for (const char* rest : {"on", " on"}) {
      click_into(99);
      type("set pre-v");
      press(code);
      type(rest);
      press(key::kEnter);
      EXPECT_EQ(field().line(field().paragraphs() - 2), "set pre-vote on");
    }
  }
  type("hea");
  hit(key::kEscape);
  press(key::kTab);
  press(key::kEnter);
  EXPECT_TRUE(text().ends_with("\nheal\n")) << "Tab also completes after the list was closed";
  click_into(99);
  type("cas x 1");
  EXPECT_TRUE(w.h().has("script.word:1"));
  press(key::kEnter);
  type("2");
  press(key::kEnter);
  type("expect value n1 x = 1");
  EXPECT_TRUE(w.h().has("script.word:1"));
  press(key::kEnter);
  EXPECT_TRUE(text().ends_with("cas x 10 2\nexpect value n1 x = 1\n")) << text();
}

TEST_F(ProgrammersKeys, ANewRequestAboveAMentionIsPointedOut) {
  const std::string longer = replaced(kRefusedWrite, "put x 1\n", "put x 1\nput y 1\n");
  open(kRefusedWrite);
  edit("put x 1", "put x 7");
  edit("put x 7", "put x 1\n");
  EXPECT_FALSE(w.h().has("script.renumber"));
  edit("1\n\n", "1\nput y 1\n");
  edit("# editor", "# Editor");
  edit("# Editor", "# editor");
  std::string said;
  for (const Fonts::Drawn& one : w.h().drawn())
    said += one.pane == "###script_requests" ? one.text + " " : "";
  EXPECT_TRUE(said.starts_with("After your edit, r2 in line 13 means another request.")) << said;
  click("script.renumber");
  EXPECT_EQ(text(), replaced(longer, "r2", "r3"));
  EXPECT_FALSE(w.h().has("script.renumber"));
  edit("put y 1\n", "");
  click("script.leave");
  edit("tick 30", "tick 31");
  EXPECT_FALSE(w.h().has("script.renumber"));
}

TEST_F(ProgrammersKeys, AMentionFollowsAMovedRequestAndNotADeletedOne) {
  open("until leader\nput a 1\nput b 1\ntick 9\nexpect result r1 = ok and result r2 = ok\n");
  click_into(2);
  hit(key::kDown, mod::kAlt);
  click("script.renumber");
  EXPECT_TRUE(text().ends_with("r2 = ok and result r1 = ok\n")) << text();
  edit("put b 1\n", "");
  click("script.renumber");
  EXPECT_TRUE(text().ends_with("r1 = ok and result r999 = ok\n")) << text();
}

TEST_F(ProgrammersKeys, FindGoesThroughTheMatchesAndTypesNothingIntoTheText) {
  open(kRefusedWrite);
  for (const bool in_editor : {false, true}) {
    click_into(6);
    if (!in_editor) hit(key::kEscape);
    w.key('F', true);
    type("until");
    EXPECT_EQ(text(), kRefusedWrite);
    EXPECT_TRUE(w.h().draws("2 of 3"));
    press(key::kEnter);
    EXPECT_EQ(field().caret(), (TextPlace{10, 5}));
    hit(key::kF3);
    EXPECT_TRUE(w.h().draws("1 of 3") && !w.state().faults_open);
    hit(key::kEnter, mod::kShift);
    EXPECT_TRUE(w.h().draws("3 of 3"));
    w.key('F', true);
    type(".*");
    EXPECT_TRUE(w.h().draws("no match"));
    press(key::kEscape);
    EXPECT_TRUE(!w.h().has("find.text") && editor_has_keys(w.app().gui()));
  }
}

TEST_F(ProgrammersKeys, ReplacingAllIsOneStepOfUndo) {
  open("put x 1\nget x\nget x\n");
  click_into(1, 4);
  hit(key::kRight, mod::kShift);
  w.key('H', true);
  type("xx");
  press(key::kEnter);
  press(key::kEnter);
  EXPECT_EQ(text(), "put xx 1\nget xx\nget x\n");
  undo();
  const std::string before = text();
  EXPECT_EQ(before, "put xx 1\nget x\nget x\n");
  w.key('F', true);
  type("get x");
  press(key::kTab);
  w.key('A', true);
  type("get $1");
  click("find.replace_all");
  EXPECT_EQ(text(), "put xx 1\nget $1\nget $1\n");
  EXPECT_EQ(misfit_of_script(w.h()), "");
  undo();
  EXPECT_EQ(text(), before);
}

TEST_F(ProgrammersKeys, FindBringsTheEditorIntoSightInASmallWindow) {
  open(kRefusedWrite);
  ImGui::GetIO().DisplaySize = {400, 760};
  w.h().frame(3);
  ASSERT_FALSE(w.h().has("script.text"));
  w.key('F', true);
  type("heal");
  EXPECT_TRUE(w.h().draws("1 of 1") && w.h().has("script:10"));
  EXPECT_EQ(w.h().words_over_words("###script_find"), std::vector<std::string>{});
}

TEST_F(ProgrammersKeys, AFileOffersTheTextThatAKilledWindowHadNotSaved) {
  const std::string typed = replaced(kRefusedWrite, "heal", "heal # mine");
  const auto kill_and_open = [&](const std::string& name) {
    w.restart();
    press(key::kEscape);
    ASSERT_TRUE(w.app().open_file(w.folder() + name));
    rest();
  };
  open(kRefusedWrite);
  edit("heal", "heal # mine");
  write("b.scenario", kRefusedWrite);
  kill_and_open("b.scenario");
  EXPECT_FALSE(w.h().has("script.restore"));
  kill_and_open("a.scenario");
  click("script.later");
  EXPECT_TRUE(text() == kRefusedWrite && !w.h().has("script.restore"));
  for (int kills = 0; kills < 2; ++kills) {
    kill_and_open("./a.scenario");
    ASSERT_TRUE(w.h().has("script.restore"));
    EXPECT_FALSE(w.app().part<ScenarioFile>().offer()->file_has_changed);
    click("script.restore");
    EXPECT_EQ(text(), typed);
    EXPECT_TRUE(w.app().part<ScenarioFile>().spares().empty());
  }
  write("a.scenario", "tick 1\n");
  kill_and_open("a.scenario");
  ASSERT_TRUE(w.h().has("script.restore"));
  EXPECT_TRUE(w.app().part<ScenarioFile>().offer()->file_has_changed);
  click("script.restore");
  undo();
  EXPECT_EQ(text(), "tick 1\n");
}

}  // namespace
}  // namespace ui
