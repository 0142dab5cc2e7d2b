// The text field, as the scenario's editor uses it, and the pane around it.
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/step_state.h"

#include <gtest/gtest.h>

#include <random>

#include "app/front_ends/window/widgets/clipboard.h"
#include "tests/script/wrong_belief.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

void open_in_editor(Harness& h, const std::string& text) {
  ASSERT_TRUE(h.app().part<Scripting>().open({.text = text, .file = "a.scenario"}));
  h.app().part<Scripting>().finish();
  h.state().shown.open(Show::kStep);
  h.frame(3);
}

class ScriptEditor : public testing::Test {
 protected:
  // The user has dragged the pane wide enough for the columns of results and times.
  void SetUp() override { h.state().script_width = 444; }
  // Opens the text, and puts the caret at its start.
  void edit(const std::string& text) {
    open_in_editor(h, text);
    h.click_at(point(0, 0));
    h.key(key::kHome, true);
  }
  void rerun() {
    scripting().finish();
    h.frame(3);
  }
  // The point before a letter, if no row above it is wrapped.
  ImVec2 point(float row, float letter) {
    const ImVec2 corner = h.app().gui().widgets.find("script.text")->min;
    return {corner.x + 6 + letter * h.app().gui().fonts->width_in("x", script_style({})),
            corner.y + 35 + row * 23};
  }
  Scripting& scripting() { return h.app().part<Scripting>(); }
  const std::string& text() { return scripting().text(); }
  characters::PlainText& field() { return h.state().own<ScriptPane>().text; }

  Harness h{started(), 1280, 720};
};

TEST_F(ScriptEditor, ClicksSelectAPlaceAWordAndALine) {
  edit("until leader\nput key value\n");
  for (const char* selected : {"", "key", "put key value\n"}) {
    h.click_at(point(1, 5));
    EXPECT_EQ(field().selected_words(), selected);
  }
  const sim::Position before = h.session().position();
  h.drag(point(1, 3), point(0, 6));
  EXPECT_EQ(field().selected_words(), "leader\nput");
  EXPECT_EQ(h.session().position(), before) << "the caret never moves time";
}

TEST_F(ScriptEditor, KeysMoveByWordsAndKeepTheirColumn) {
  edit("until leader\n\nput key value\n");
  h.key(key::kRight, true);
  h.key(key::kDown);
  h.key(key::kDown);
  EXPECT_EQ(field().caret(), (TextPlace{2, 5}));
  h.key(key::kEnd, false, true);
  EXPECT_EQ(field().selected_words(), "ey value");
  h.key(key::kRight);
  h.key(key::kBackspace, true);
  EXPECT_EQ(text(), "until leader\n\nput key \n");
  use_mac_keys(true);
  h.key(key::kLeft, true, true);
  EXPECT_EQ(field().selected_words(), "put key ");
  h.key(key::kUp, true);
  use_mac_keys(false);
  EXPECT_EQ(field().caret(), TextPlace{});
}

TEST_F(ScriptEditor, BothSetsOfKeysCutCopyAndPaste) {
  edit("tick 1\n# 中文\t🎉\n");
  h.key(key::kDown, false, true);
  h.key(key::kDelete, false, true);
  h.key(key::kEnd, true);
  h.key(key::kInsert, false, true);
  EXPECT_EQ(text(), "# 中文\t🎉\ntick 1\n");
  h.key(key::kHome, true);
  h.key(key::kInsert, true);
  h.key('V', true);
  h.key('X', true);
  h.key(key::kLeft);
  h.key(key::kBackspace);
  EXPECT_EQ(text(), "# 中文\t\ntick 1\n");
  EXPECT_STREQ(clipboard::get(), "# 中文\t🎉\n");
}

TEST_F(ScriptEditor, AKeyMakesCommentsOfLinesAndBack) {
  edit("tick 1\n\n  # why\ntick 2\n");
  field().select({{0, 3}, {3, 0}});
  h.key(key::kSlash, true);
  EXPECT_EQ(text(), "# tick 1\n\n#   # why\ntick 2\n");
  h.key(key::kSlash, true);
  EXPECT_EQ(text(), "tick 1\n\n  # why\ntick 2\n");
}

TEST_F(ScriptEditor, ARightClickOffersCutAndPaste) {
  edit("tick 1\ntick 2\n");
  h.key(key::kDown, false, true);
  ASSERT_TRUE(h.right_click("script.text") && h.click("text.cut"));
  h.key(key::kDown);
  ASSERT_TRUE(h.right_click("script.text") && h.click("text.paste"));
  EXPECT_EQ(text(), "tick 2\ntick 1\n");
}

TEST_F(ScriptEditor, UndoGoesBackByWordsAndPauses) {
  edit("\ntick 1\n");
  h.type("# one t");
  h.type("wo");
  h.app().frame(2);
  h.type("fold");
  for (const std::string left : {"# one two", "# one ", "# ", ""}) {
    h.key('Z', true);
    EXPECT_EQ(text(), left + "\ntick 1\n");
  }
  h.key('Y', true);
  EXPECT_EQ(field().caret(), (TextPlace{0, 2}));
}

TEST_F(ScriptEditor, KeysOfOneSlowFrameKeepTheirOrder) {
  edit("\n");
  Keyboard keyboard;
  Pointer pointer;
  for (const char letter : std::string_view("#ab<c")) {
    const int code = letter == '<' ? key::kLeft : 'A';
    keyboard.add({.down = true, .code = code, .action = 1});
    if (letter == '<') continue;  // the arrow is still down when the next letter comes
    keyboard.add({.character = true, .value = static_cast<unsigned>(letter)});
    keyboard.add({.code = code});
  }
  for (int i = 0; i < 3; ++i) {
    give_input(keyboard, pointer, h.state());
    h.frame();
  }
  EXPECT_EQ(text(), "#acb\n");
}

TEST_F(ScriptEditor, LettersAreShortcutsOnlyAfterEscape) {
  edit("tick 3\ntick 4\ntick 5\n");
  ASSERT_TRUE(h.click("script:1"));
  h.settle();
  h.click_at(point(0, 0));
  for (const int code : {int{'T'}, key::kPageDown, key::kSpace}) h.key(code);
  EXPECT_EQ(h.session().position().at.millis, 3000U);
  h.key(key::kF10);
  h.settle();
  EXPECT_EQ(h.session().position().at.millis, 7000U);
  h.key(key::kEnter, true);
  h.key('P', true);
  h.type("x");
  EXPECT_EQ(h.state().dialog.path, "x");
  h.key(key::kEscape);
  EXPECT_EQ(h.state().dialog.open, Dialog::kNone);
  h.click_at(point(0, 0));
  h.key(key::kEscape);
  h.key('T');
  h.settle();
  EXPECT_EQ(h.session().position().at.millis, 8000U);
  EXPECT_EQ(text(), "tick 3\ntick 4\ntick 5\n");
}

TEST_F(ScriptEditor, TabPassesThroughUntilTheUserTypes) {
  open_in_editor(h, "tick 1\n");
  for (int i = 0; i < 30 && !editor_has_keys(h.app().gui()); ++i) h.key(key::kTab);
  h.key(key::kTab);
  EXPECT_FALSE(editor_has_keys(h.app().gui()));
  h.key(key::kTab, false, true);
  h.type("#");
  h.key(key::kTab);
  EXPECT_EQ(text(), "#\ttick 1\n");
}

TEST_F(ScriptEditor, AFailureShowsItsPartsAndCompletionMendsIt) {
  edit(wrong_belief());
  for (const char* words :
       {"value n3 x = 2", "and commit n3 >= 3", "x on n3", "expected", "not reached", "37.657"})
    EXPECT_TRUE(h.draws(words)) << words;
  field().select({{11, 7}, {11, 99}});
  h.type("result r2 = ref");
  for (const char* words : {"true at this line", "r2 is the write of line 8.", "not run yet"})
    EXPECT_TRUE(h.draws(words)) << words;
  h.key(key::kTab);
  EXPECT_EQ(field().line(11), "expect result r2 = refused stale-command");
  rerun();
  EXPECT_FALSE(h.draws("expected") || h.draws("not reached"));
  h.key(key::kEnter);
  h.type("crash ");
  ASSERT_TRUE(h.click("script.word:2"));
  h.type(" ");
  EXPECT_EQ(field().line(12), "crash n2 ");
  h.type("\nlin");
  EXPECT_TRUE(h.has("script.word:1"));
  h.type("k");
  EXPECT_FALSE(h.has("script.word:1")) << "the word is whole, although `links` begins with it";
}

TEST_F(ScriptEditor, CompletionReadsTheStoresAsTheyAreAtItsLine) {
  edit(wrong_belief());
  field().move_to({5, 99});
  h.type("\nexpect value n3 ");
  h.key(key::kTab);
  h.type(" = ");
  h.key(key::kTab);
  EXPECT_EQ(field().line(6), "expect value n3 x = 1");
  h.type("\n");
  rerun();
  h.type("expect log n1 = ");
  EXPECT_TRUE(h.draws("true at this line"));
}

TEST_F(ScriptEditor, AnErrorAppearsWhenTheCaretLeavesItsLine) {
  edit("tick 1\n");
  h.key(key::kEnd, true);
  h.type("heel # why");
  rerun();
  EXPECT_FALSE(h.has("script.use:2"));
  h.key(key::kUp);
  EXPECT_TRUE(h.draws("Use heal"));
  ASSERT_TRUE(h.click("script.use:2"));
  EXPECT_EQ(text(), "tick 1\nheal # why");
}

TEST_F(ScriptEditor, TheGutterAndTheBannersAct) {
  open_in_editor(h, wrong_belief());
  ASSERT_TRUE(h.click("script.stop:10"));
  EXPECT_TRUE(scripting().line(10).stop);
  scripting().carry_out({InScript::What::kTryWithout, 7});
  rerun();
  EXPECT_TRUE(h.draws("You are trying the run without line 7.") && h.draws("left out"));
  ASSERT_TRUE(h.click("script.back"));
  rerun();
  ASSERT_TRUE(h.click("script:9"));
  rerun();
  ASSERT_TRUE(scripting().insert({"crash n3"}));
  rerun();
  EXPECT_TRUE(h.draws("Line 10 is new."));
  ASSERT_TRUE(h.click("script.undo"));
  EXPECT_EQ(text(), wrong_belief());
}

TEST_F(ScriptEditor, ALongResultUsesTheRoomThatItsLineLeaves) {
  open_in_editor(h, "isolate n1\nisolate n3\nisolate n4\ntick 60\n");
  const std::string result = scripting().line(4).run->result.text();
  ASSERT_GT(h.app().gui().fonts->width_in(result, {.size = 13}), 98) << result;
  EXPECT_TRUE(h.draws(result));
}

TEST_F(ScriptEditor, ThePositionStaysInSightWhenTheWindowShrinks) {
  open_in_editor(h, wrong_belief());
  ImGui::GetIO().DisplaySize = {900, 540};
  h.state().own<StepState>().tab = StepTab::kScenario;
  h.frame(3);
  EXPECT_TRUE(h.has("script:12") && !h.has("script:3"));
}

TEST_F(ScriptEditor, ItKeepsTheKeysWhenItBecomesATab) {
  edit("tick 1\n");
  ImGui::GetIO().DisplaySize = {900, 540};
  h.frame(3);
  h.key(key::kF10);
  h.type("#");
  EXPECT_TRUE(text().starts_with("#tick")) << text();
  ASSERT_TRUE(h.click("step.tab:Result"));
  EXPECT_FALSE(h.has("script.text"));
}

TEST_F(ScriptEditor, ASlowRunCanBeCancelled) {
  edit("\n");
  h.type("tick 999999999");
  const float top = point(0, 0).y;
  for (int i = 0; i < 4; ++i) h.app().frame(0.4);
  EXPECT_EQ(point(0, 0).y, top) << "the banner moves no line";
  ASSERT_TRUE(h.click("script.cancel"));
  EXPECT_EQ(scripting().progress(), Scripting::Progress::kHeld);
  EXPECT_TRUE(h.has("script.run"));
}

TEST_F(ScriptEditor, ALongTextScrollsByKeysWheelAndBar) {
  std::string lines;
  for (int i = 1; i <= 500; ++i) lines += "# " + std::to_string(i) + "\n";
  edit(lines);
  h.key(key::kPageDown);
  EXPECT_TRUE(h.draws("# 25") && !h.draws("# 5"));
  h.key(key::kPageUp);
  EXPECT_EQ(field().caret(), TextPlace{});
  h.wheel("script.text", -10);
  EXPECT_TRUE(h.draws("# 40"));
  const auto bar = *h.app().gui().widgets.find("script.text.scroll");
  h.drag({bar.min.x + 3, bar.min.y + 100}, {bar.min.x + 3, bar.max.y + 50});
  EXPECT_TRUE(h.draws("# 500") && h.draws("# 490"));
  h.type("#");
  EXPECT_TRUE(h.draws("## 1")) << "the caret has stayed, and comes into sight";
}

TEST_F(ScriptEditor, ATraceListsItsFaults) {
  ASSERT_TRUE(h.app().open_file(in_source_tree("tests/ui/lab.jsonl")));
  h.frame();
  h.key('2', true);
  EXPECT_FALSE(h.has("script.text"));
  h.wheel("script:15", 20);
  EXPECT_TRUE(h.draws("The test splits the network"));
  ASSERT_TRUE(h.click("script:2"));
  h.settle();
  EXPECT_EQ(h.app().view().position.events, 5U);
  ASSERT_TRUE(h.click("script.stop:4"));
  EXPECT_TRUE(scripting().line(4).stop);
}

TEST_F(ScriptEditor, ANewScenarioTakesTheKeysAndItsExamplePasses) {
  open_in_editor(h, "");
  std::string example;
  for (const Fonts::Drawn& one : h.drawn()) {
    if (one.pane == "###script" && (!example.empty() || one.text.starts_with("until")))
      example += one.text + "\n";
  }
  h.type(example);
  rerun();
  ASSERT_EQ(scripting().outcome()->run.lines.size(), 4U);
  EXPECT_EQ(scripting().outcome()->run.verdict->exit, session::Exit::kOk);
}

TEST(ScriptPaneFits, WithAFailureAndAnError) {
  expect_fits_everywhere(
      [] { return started(); },
      [](Harness& h) {
        open_in_editor(h, "tick 1\nexpect value n3 x = a-rather-long-value and converged\n");
        h.app().part<Scripting>().type(h.app().part<Scripting>().text().size(), 0, "heel\n");
        h.state().own<StepState>().tab = StepTab::kScenario;
        return "###script";
      });
}

TEST(TextRows, TheCostDoesNotGrowWithTheText) {
  for (const char* part : {"put x 1\n", "put x 1 ", "xxxxxxxx", "中文。"}) {
    std::string whole;
    for (int i = 0; i < 100'000; ++i) whole += part;
    characters::PlainText text;
    text.follow(whole);
    std::size_t measured = 0;
    const auto width_of = [&measured](TextPlace) {
      ++measured;
      return 1.0F;
    };
    TextRows rows(text, {.width_of = width_of}, 0, 30);
    const TextRow* row = &rows.row_of(text.end());
    for (int i = 0; i < 100; ++i) {
      const TextRow* above = rows.next_to(*row, -1);
      ASSERT_EQ(rows.next_to(*above, 1), row);
      ASSERT_LE(above->x_of(above->last), 30);
      row = above;
    }
    EXPECT_LT(measured, 10'000U) << part;
  }
}

TEST(PlainText, RandomEditsKeepItsLinesAndCanBeUndone) {
  const std::string first = "one\r\n\xFF\x80 中\r\n\r\nlast";
  const std::vector<std::string> parts = {"a", " ", "\n", "文", "🎉", "\t", "x\r\ny\n"};
  std::mt19937 random(1);
  characters::PlainText text;
  text.follow(first);
  for (int i = 0; i < 500; ++i) {
    if (random() % 2 == 0) text.move_to({random() % 6, random() % 9}, random() % 4 == 0);
    if (random() % 3 == 0) text.erase(i % 2 == 0 ? 1 : -1, random() % 2 == 0);
    text.type(parts[random() % parts.size()]);
    std::string joined;
    for (std::size_t line = 0; line < text.paragraphs(); ++line)
      joined += std::string(text.line(line)) + "\n";
    std::string expected = text.text() + "\n";
    std::erase(expected, '\r');
    ASSERT_EQ(joined, expected);
  }
  for (int i = 0; i < 1000; ++i) text.undo();
  EXPECT_EQ(text.text(), first);
}

}  // namespace
}  // namespace ui
