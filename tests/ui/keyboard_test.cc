// What is typed faster than frames come.
#include "app/front_ends/window/platform/keyboard.h"
#include "app/front_ends/window/shell/actions.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "app/front_ends/window/platform/composing.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

void press(Keyboard& keyboard, int code, char character = 0) {
  keyboard.add({.down = true, .code = code});
  if (character != 0)
    keyboard.add({.character = true, .value = static_cast<unsigned char>(character)});
  keyboard.add({.down = false, .code = code});
}

void type(Keyboard& keyboard, const std::string& text) {
  for (const char c : text) press(keyboard, c >= 'a' && c <= 'z' ? c - 32 : c, c);
}

// Frames until all is handed on, and then some.
void play(Harness& h, Keyboard& keyboard) {
  for (int rest = 5; rest > 0; rest -= keyboard.waiting() ? 0 : 1) {
    keyboard.feed(h.state(), ImGui::GetIO().WantTextInput, give);
    h.frame();
  }
}

TEST(Keyboard, WhatIsTypedBehindEnterIsTheNextLine) {
  Harness h(with_leader());
  ASSERT_TRUE(h.click("console"));
  Keyboard keyboard;
  for (const char* line : {"tick", "put apple 7", "get apple"}) {
    type(keyboard, line);
    press(keyboard, key::kEnter);
  }
  type(keyboard, "crash");
  play(h, keyboard);
  EXPECT_EQ(h.state().console.history,
            (std::vector<std::string>{"tick", "put apple 7", "get apple"}));
  EXPECT_EQ(h.state().console.text, "crash");
  EXPECT_EQ(h.state().console.error, "");
}

TEST(Keyboard, AShortcutIsNoText) {
  Harness h(with_leader());
  Keyboard keyboard;
  press(keyboard, key::kSlash, '/');
  type(keyboard, "put x 1");
  play(h, keyboard);
  EXPECT_EQ(h.state().console.text, "put x 1");
}

// Whoever opens the console on a slow machine may hold the slash for longer than a moment.
TEST(Keyboard, AShortcutThatIsHeldWritesNothingIntoWhatItOpens) {
  Harness h(with_leader());
  Keyboard keyboard;
  for (const int action : {1, 2, 2}) {
    keyboard.add({.down = true, .code = key::kSlash, .scancode = 61, .action = action});
    keyboard.add({.character = true, .value = '/'});
    play(h, keyboard);
  }
  keyboard.add({.down = false, .code = key::kSlash, .scancode = 61});
  for (const int action : {1, 2}) {
    keyboard.add({.down = true, .code = 'A', .scancode = 38, .action = action});
    keyboard.add({.character = true, .value = 'a'});
    play(h, keyboard);
  }
  EXPECT_EQ(h.state().console.text, "aa");
}

// What an input method composes comes without any key.
TEST(Keyboard, TextBehindAShortcutWithControlIsWhole) {
  constexpr int kControl = key::kFirstModifier + 1;
  Harness h(with_leader());
  Keyboard keyboard;
  keyboard.add({.down = true, .code = kControl});
  keyboard.add({.down = true, .code = 'P', .mods = mod::kControl});
  keyboard.add({.down = false, .code = 'P'});
  keyboard.add({.down = false, .code = kControl});
  for (const unsigned value : {0x4F60u, 0x597Du}) keyboard.add({.character = true, .value = value});
  play(h, keyboard);
  EXPECT_EQ(h.state().dialog.path, "你好");
}

// Frames may be as long as it takes a key to repeat: Enter that stays down would be pressed anew in
// each, and ask for the field anew.
TEST(Keyboard, WhatIsLetGoDoesNotWaitForAField) {
  Keyboard keyboard;
  UiState state;
  keyboard.add({.down = true, .code = key::kEnter});
  keyboard.add({.down = true, .code = key::kEnter, .action = 2});
  keyboard.add({.down = false, .code = key::kEnter});
  press(keyboard, 'X', 'x');
  std::vector<Keyboard::Event> taken;
  const auto feed = [&] {
    taken.clear();
    keyboard.feed(state, true, [&](const Keyboard::Event& event) { taken.push_back(event); });
  };
  feed();
  ASSERT_EQ(taken.size(), 1u);
  EXPECT_TRUE(taken[0].down);
  state.console.focus = true;
  feed();
  ASSERT_EQ(taken.size(), 1u);
  EXPECT_EQ(taken[0].code, key::kEnter);
  EXPECT_FALSE(taken[0].down);
  feed();
  EXPECT_TRUE(taken.empty());
  state.console.focus = false;
  for (int frame = 0; frame < 3 && taken.empty(); ++frame) feed();
  ASSERT_FALSE(taken.empty());
  EXPECT_EQ(taken[0].code, 'X');
}

// A click shorter than a frame is down in one and up in the next.
TEST(Keyboard, AClickWaitsForTheFrameAfterTheKeysBeforeIt) {
  Keyboard queue;
  Keyboard::Event letter;
  letter.character = true;
  letter.value = 'a';
  queue.add(letter);
  queue.add_click(true);
  const UiState state;
  std::string frames;
  for (int frame = 0; frame < 2; ++frame) {
    queue.feed(state, true, [&frames](const Keyboard::Event& event) {
      frames += event.click ? "click" : "key";
    });
    frames += ";";
  }
  EXPECT_EQ(frames, "key;click;");
}

TEST(Keyboard, AKeyBehindAClickIsAboutWhatItChose) {
  Harness h(with_leader());
  h.frame();
  const auto place = h.app().gui().widgets.find("node:n2");
  ASSERT_TRUE(place);
  Keyboard keyboard;
  keyboard.add_click(true);
  press(keyboard, 'C', 'c');
  ImGuiIO& io = ImGui::GetIO();
  imgui::add_pointer({(place->min.x + place->max.x) / 2, (place->min.y + place->max.y) / 2});
  for (int frame = 0; frame < 6; ++frame) {
    imgui::add_button(0, frame == 0);
    keyboard.feed(h.state(), io.WantTextInput, give);
    h.frame();
  }
  EXPECT_EQ(h.view().node({2})->state, sim::NodeState::kDown);
}

TEST(Keyboard, ControlASelectsAllHoweverFastControlIsLetGo) {
  constexpr int kControl = key::kFirstModifier + 1;
  for (const bool together : {true, false}) {
    Harness h(with_leader());
    Keyboard keyboard;
    ASSERT_TRUE(h.click("console"));
    type(keyboard, "crash n1");
    play(h, keyboard);
    keyboard.add({.down = true, .code = kControl});
    if (!together) play(h, keyboard);
    keyboard.add({.down = true, .code = 'A', .mods = mod::kControl});
    keyboard.add({.down = false, .code = kControl, .mods = mod::kControl});
    keyboard.add({.down = false, .code = 'A'});
    play(h, keyboard);
    type(keyboard, "x");
    play(h, keyboard);
    EXPECT_EQ(h.state().console.text, "x") << together;
  }
}

// An input method gives keys back late, so one from before Ctrl went down may follow the A.
TEST(Keyboard, ALateKeyDoesNotTakeControlAwayFromA) {
  Harness h(with_leader());
  Keyboard keyboard;
  ASSERT_TRUE(h.click("console"));
  type(keyboard, "crash n1");
  play(h, keyboard);
  keyboard.add({.down = true, .code = 'A', .mods = mod::kControl});
  keyboard.add({.down = false, .code = 'X'});
  keyboard.add({.down = false, .code = 'A'});
  play(h, keyboard);
  type(keyboard, "y");
  play(h, keyboard);
  EXPECT_EQ(h.state().console.text, "y");
}

// What keys of some layouts print without Shift, by their place on a US keyboard.
const std::map<int, std::string> kFrench = {{'Q', "a"}, {'A', "q"},        {'W', "z"}, {'Z', "w"},
                                            {';', "m"}, {'M', ","},        {'1', "&"}, {'6', "-"},
                                            {'/', "!"}, {'2', "\xC3\xA9"}, {'S', "s"}};
const std::map<int, std::string> kGerman = {{'Y', "z"}, {'Z', "y"}, {']', "+"},
                                            {'/', "-"}, {'A', "a"}, {'-', "\xC3\x9F"}};
const std::map<int, std::string> kDvorak = {{'Q', "'"}, {'X', "q"}, {'W', ","},
                                            {'[', "/"}, {'-', "["}, {'S', "o"}};
const std::map<int, std::string> kRussian = {{'Q', "\xD0\xB9"}, {'A', "\xD1\x84"}, {'/', "."}};

int meant(const std::map<int, std::string>& layout, int place) {
  const auto found = layout.find(place);
  const std::string prints = found == layout.end() ? "" : found->second;
  const bool latin = std::any_of(layout.begin(), layout.end(), [](const auto& one) {
    return one.second.size() == 1 && one.second[0] >= 'a' && one.second[0] <= 'z';
  });
  return meant_key(place, {.sign = prints.size() == 1 ? prints[0] : '\0', .latin = latin});
}

TEST(Keyboard, AShortcutIsTheLetterThatTheKeyPrints) {
  EXPECT_EQ(meant(kFrench, 'Q'), 'A');
  EXPECT_EQ(meant(kFrench, 'A'), 'Q');
  EXPECT_EQ(meant(kFrench, 'W'), 'Z');
  EXPECT_EQ(meant(kFrench, ';'), 'M');
  EXPECT_EQ(meant(kFrench, 'M'), ',') << "Ctrl+, and not Ctrl+M";
  EXPECT_EQ(meant(kFrench, '1'), '1') << "figures need Shift there";
  EXPECT_EQ(meant(kFrench, '2'), '2');
  EXPECT_EQ(meant(kGerman, 'Z'), 'Y');
  EXPECT_EQ(meant(kGerman, ']'), key::kEqual);
  EXPECT_EQ(meant(kGerman, '/'), key::kMinus);
  EXPECT_EQ(meant(kDvorak, 'Q'), 0) << "it prints a sign, and q is elsewhere";
  EXPECT_EQ(meant(kDvorak, 'X'), 'Q');
  EXPECT_EQ(meant(kDvorak, '['), key::kSlash);
  EXPECT_EQ(meant(kRussian, 'Q'), 'Q') << "no key prints q";
  EXPECT_EQ(meant(kRussian, '/'), key::kSlash) << "it prints a full stop";
  EXPECT_EQ(meant_key('Q', {.sign = '/', .latin = false}), 'Q') << "on a Hebrew one";
  EXPECT_EQ(meant(kFrench, key::kF1), key::kF1);
  EXPECT_EQ(meant(kFrench, key::kEnter), key::kEnter);
}

TEST(Keyboard, ASignIsMeantWhereverItStands) {
  EXPECT_EQ(meant_key('7', {.sign = '/'}), key::kSlash) << "Shift+7 on a German keyboard";
  EXPECT_EQ(meant_key('-', {.sign = '?'}), 0) << "Shift+ß there";
  EXPECT_EQ(meant_key('-', {}), 0) << "ß";
  EXPECT_EQ(meant_key('=', {}), 0) << "an accent there";
  EXPECT_EQ(meant_key('6', {.sign = '-'}), key::kMinus) << "on a French one";
  EXPECT_EQ(meant_key('6', {.sign = '6'}), '6') << "with Shift";
  EXPECT_EQ(meant_key('1', {.sign = '+'}), key::kEqual)
      << "on a Czech one, and Shift+1 on a Swiss one";
  EXPECT_EQ(meant_key('/', {.sign = '?'}), key::kSlash) << "Shift+/ on a US one";
  EXPECT_EQ(meant_key('-', {.sign = '_'}), key::kMinus);
  constexpr int kKeypad4 = 324, kCapsLock = 280;
  EXPECT_EQ(meant_key(kKeypad4, {.sign = '4'}), '4');
  EXPECT_EQ(meant_key(kKeypad4, {.named = key::kLeft}), key::kLeft) << "without Num Lock";
  EXPECT_EQ(meant_key(kCapsLock, {.named = key::kEscape}), key::kEscape)
      << "as some people have it";
}

// A German slash is Shift+7: it opens the console, and what comes up again is the same key, with
// Shift or without.
TEST(Keyboard, ASignThatIsToldBehindItsKeyNamesIt) {
  Harness h(with_leader());
  Keyboard keyboard;
  keyboard.add({.down = true, .code = '7', .scancode = 16});
  keyboard.name_last('/');
  keyboard.add({.character = true, .value = '/'});
  keyboard.add({.down = false, .code = '7', .scancode = 16});
  std::vector<int> codes;
  while (keyboard.waiting()) {
    keyboard.feed(h.state(), false, [&](const Keyboard::Event& event) {
      if (!event.character) codes.push_back(event.code);
    });
  }
  EXPECT_EQ(codes, (std::vector<int>{key::kSlash, key::kSlash}));
}

TEST(Keyboard, WhatComesUpIsWhatWentDown) {
  Harness h(with_leader());
  h.state().selected = {};
  Keyboard keyboard;
  keyboard.add({.down = true, .code = key::kSlash, .scancode = 16});
  keyboard.add({.character = true, .value = '/'});
  keyboard.add({.down = false, .code = '7', .scancode = 16});
  type(keyboard, "put x 1");
  play(h, keyboard);
  EXPECT_EQ(h.state().console.text, "put x 1");
  EXPECT_FALSE(ImGui::IsKeyDown(imgui::key_of(key::kSlash)));
  EXPECT_FALSE(ImGui::IsKeyDown(imgui::key_of('7')));
}

// By then an input method must have the keyboard.
TEST(Keyboard, TellsThatTextWillFollow) {
  Harness h(with_leader());
  Keyboard keyboard;
  press(keyboard, 'C', 'c');
  EXPECT_FALSE(keyboard.leads_to_text());
  press(keyboard, key::kSlash, '/');
  EXPECT_TRUE(keyboard.leads_to_text());
  play(h, keyboard);
  EXPECT_FALSE(keyboard.leads_to_text());
}

TEST(Keyboard, AltAndALetterAreNoShortcut) {
  Harness h(with_leader());
  ASSERT_TRUE(h.click("node:n2"));
  Keyboard keyboard;
  for (const int mods : {mod::kAlt, mod::kSuper}) {
    keyboard.add({.down = true, .code = 'C', .scancode = 54, .mods = mods});
    keyboard.add({.down = false, .code = 'C', .scancode = 54});
    play(h, keyboard);
    EXPECT_EQ(h.view().node({2})->state, sim::NodeState::kUp);
  }
  keyboard.add({.down = true, .code = 'C', .scancode = 54, .mods = mod::kShift});
  keyboard.add({.down = false, .code = 'C', .scancode = 54});
  play(h, keyboard);
  EXPECT_EQ(h.view().node({2})->state, sim::NodeState::kDown);
}

TEST(Keyboard, ControlShiftZTakesBackWhatControlZDid) {
  Harness h(with_leader());
  for (const char* line : {"crash n1", "crash n2"}) {
    ASSERT_TRUE(h.click("console"));
    h.type(line);
    h.key(key::kEnter);
    h.frame();  // Keyboard would hold Esc back, too, until the field has the keyboard again
    h.key(key::kEscape);
  }
  h.key('Z', true);
  ASSERT_EQ(h.view().node({2})->state, sim::NodeState::kUp);
  h.key('Z', true, true);
  EXPECT_EQ(h.view().node({1})->state, sim::NodeState::kDown);
  EXPECT_EQ(h.view().node({2})->state, sim::NodeState::kDown);
}

// Keys that reach the window behind an input method that composes with some of them.
struct Composed {
  std::vector<Keyboard::Event> got;
  Composing composing{[this](const Keyboard::Event& event) { got.push_back(event); }};
  std::uint64_t time = 1000;
  // Returns its time.
  std::uint64_t press(int code, bool taken, int action = 1, int mods = 0) {
    composing.key({.down = true, .code = code, .scancode = code, .action = action, .mods = mods},
                  taken, ++time);
    return time;
  }
  void release(int code, bool taken, int mods = 0) {
    composing.key({.down = false, .code = code, .scancode = code, .mods = mods}, taken, ++time);
  }
};

TEST(Keyboard, WhatAnInputMethodTakesDoesNotReachTheWindow) {
  Composed c;
  for (const int key : {int{'N'}, int{'I'}, key::kBackspace, key::kLeft, key::kEnter}) {
    c.press(key, true);
    c.release(key, true);
  }
  EXPECT_TRUE(c.got.empty());
  // With nothing more to compose it gives Enter back, after the key has come up.
  const std::uint64_t enter = c.press(key::kEnter, true);
  c.release(key::kEnter, true);
  c.composing.given_back(key::kEnter, enter);
  ASSERT_EQ(c.got.size(), 2u);
  EXPECT_TRUE(c.got[0].down);
  EXPECT_EQ(c.got[0].code, key::kEnter);
  EXPECT_FALSE(c.got[1].down);
}

// Backspace that is held takes the composed letters first, and then those of the field.
TEST(Keyboard, AKeyHeldBeyondACompositionIsPressedThen) {
  Composed c;
  c.press(key::kBackspace, true);
  c.composing.given_back(key::kBackspace, c.press(key::kBackspace, true, 2));
  c.composing.given_back(key::kBackspace, c.press(key::kBackspace, true, 2));
  c.release(key::kBackspace, true);
  ASSERT_EQ(c.got.size(), 3u);
  EXPECT_EQ(c.got[0].action, 1) << "a repetition alone would press nothing";
  EXPECT_EQ(c.got[1].action, 2);
  EXPECT_FALSE(c.got[2].down);
}

// A method that is slower than the key repeats has taken some more before it gives one back.
TEST(Keyboard, AKeyHeldWhileItsRepetitionsComeBackLateIsHeld) {
  Composed c;
  c.press(key::kBackspace, true);
  const std::uint64_t second = c.press(key::kBackspace, true, 2);
  const std::uint64_t third = c.press(key::kBackspace, true, 2);
  const std::uint64_t fourth = c.press(key::kBackspace, true, 2);
  c.composing.given_back(key::kBackspace, second);
  c.composing.given_back(key::kBackspace, third);
  c.release(key::kBackspace, true);
  c.composing.given_back(key::kBackspace, fourth);
  ASSERT_EQ(c.got.size(), 3u);
  EXPECT_EQ(c.got[0].action, 1);
  EXPECT_FALSE(c.got[2].down);
}

// Two taps are two, however late they come.
TEST(Keyboard, TwoTapsThatComeBackLateAreTwo) {
  Composed c;
  const std::uint64_t first = c.press(key::kLeft, true);
  c.release(key::kLeft, true);
  const std::uint64_t second = c.press(key::kLeft, true);
  c.release(key::kLeft, true);
  c.composing.given_back(key::kLeft, first);
  c.composing.given_back(key::kLeft, second);
  ASSERT_EQ(c.got.size(), 4u);
  EXPECT_FALSE(c.got[1].down);
  EXPECT_TRUE(c.got[2].down);
}

// All four have come in before the method, another program, gives the first of them back.
TEST(Keyboard, ControlALetGoBeforeItIsGivenBackIsControlA) {
  constexpr int kControl = key::kFirstModifier + 1;
  Harness h(with_leader());
  Keyboard keyboard;
  ASSERT_TRUE(h.click("console"));
  type(keyboard, "crash n1");
  play(h, keyboard);
  Composed c;
  const std::uint64_t control = c.press(kControl, true);
  const std::uint64_t letter = c.press('A', true, 1, mod::kControl);
  c.release('A', true, mod::kControl);
  c.release(kControl, true, mod::kControl);
  c.composing.given_back(kControl, control);
  c.composing.given_back('A', letter);
  for (const Keyboard::Event& event : c.got) keyboard.add(event);
  keyboard.add({.character = true, .value = 'x'});  // composed text comes without a key
  play(h, keyboard);
  EXPECT_EQ(h.state().console.text, "x");
}

TEST(Keyboard, ControlThatIsHeldIsNotPressedAgain) {
  constexpr int kControl = key::kFirstModifier + 5;  // the right one
  Composed c;
  c.press(kControl, false);
  c.press('A', false, 1, mod::kControl);
  c.release('A', false);
  c.release(kControl, false);
  EXPECT_EQ(c.got.size(), 4u);
}

}  // namespace
// Each key stands before the words for it, on the screen at once or as one scrolls.
void see_all_keys(float width, float height, int pages, Show mode = Show::kWatch) {
  Harness h(with_leader(), width, height);
  h.state().shown.open(mode);
  h.app().perform(action::kKeys);
  std::set<std::pair<std::string, std::string>> seen;
  for (int page = 0; page < pages; ++page) {
    h.frame(2);
    const std::vector<Fonts::Drawn> drawn = h.drawn();
    for (std::size_t i = 1; i < drawn.size(); ++i) {
      if (drawn[i].bottom < height) seen.emplace(drawn[i - 1].text, drawn[i].text);
    }
    h.key(key::kPageDown);
  }
  for (const ActionInfo& row : action_table()) {
    // Only a lecture lists the keys of a remote; remote_test.cc looks for them.
    if (row.keys.empty() || row.scope == KeyScope::kRemote) continue;
    if ((row.scope == KeyScope::kStepping) != (mode == Show::kStep)) continue;
    EXPECT_TRUE(std::any_of(seen.begin(), seen.end(),
                            [&row](const auto& line) {
                              return line.first == key_of(row) &&
                                     row.label.starts_with(line.second);
                            }))
        << row.label << " at " << width;
  }
}

TEST(KeysDialog, ShowsAllOfThem) {
  see_all_keys(1024, 768, 1);
  see_all_keys(1024, 768, 1, Show::kStep);
  see_all_keys(800, 540, 3);
}

}  // namespace ui
