// A Mac's keys and its trackpad.
#include <gtest/gtest.h>

#include "app/front_ends/web/input.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/front_ends/window/widgets/key_names.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

class MacKeys : public testing::Test {
 protected:
  void SetUp() override { set_mac_keyboard(true); }
  void TearDown() override { set_mac_keyboard(false); }

  void press(int code, int mods) {
    keyboard.add({.down = true, .code = code, .scancode = 1, .mods = mods});
    keyboard.add({.code = code, .scancode = 1});
    for (int i = 0; i < 5; ++i) {
      keyboard.feed(h.state(), false, give);
      h.frame();
    }
  }

  Harness h{with_leader(), 1280, 720};
  Keyboard keyboard;
};

TEST_F(MacKeys, CommandJBeginsAndEndsFullScreen) {
  for (const bool full : {true, false, true}) {
    press('J', mod::kControl);
    EXPECT_EQ(h.state().shown.has(Show::kDemo), full);
  }
  press(key::kF11, 0);
  EXPECT_FALSE(h.state().shown.has(Show::kDemo)) << "F11 works where the Mac passes it on";
  EXPECT_TRUE(web::is_ours(web::key_event("j", "KeyJ", true, web::kControl), false));
  set_mac_keyboard(false);
  press('J', mod::kControl);
  EXPECT_FALSE(h.state().shown.has(Show::kDemo));
}

TEST_F(MacKeys, MenusAndNoticesNameThem) {
  EXPECT_EQ(key_of(info(action::kDemo)), "⌘J");
  EXPECT_EQ(key_of(info(action::kSave)), "⌘S");
  EXPECT_EQ(shortcut_name("Ctrl+H"), "Ctrl+H");
  h.app().commands().run({"crash n2"});
  h.app().perform(action::kUndo);
  EXPECT_NE(h.state().notice.find("[⌘Y: back]"), std::string::npos) << h.state().notice;
}

TEST_F(MacKeys, NoSentenceHasAKeyOfOtherSystemsBuiltIn) {
  for (const words::TrEntry& entry : words::tr_table()) {
    for (const char* name : {"Ctrl+", "F11"})
      EXPECT_EQ(entry.english.find(name), std::string::npos)
          << "use shortcut_name(): " << entry.english;
  }
}

// A slow swipe down the list, as long as two notches of a wheel.
void swipe(Harness& h, const std::string& widget) {
  ASSERT_TRUE(h.hover(widget)) << widget;
  for (int i = 0; i < 16; ++i) {
    imgui::add_wheel({0, -0.125F});
    h.frame();
  }
  h.frame();
}

TEST(Trackpad, ScrollsADialogsListAsFarAsAWheel) {
  Harness h(with_leader(), 1280, 720);
  h.app().perform(action::kPalette);
  h.frame(3);
  swipe(h, "dialog.more");
  EXPECT_EQ(h.state().dialog.first, 6);
  imgui::add_wheel({0, -0.25F});
  h.frame();
  h.wheel("dialog.more", 1);
  EXPECT_EQ(h.state().dialog.first, 3) << "the rest does not count against the other direction";
}

TEST(Trackpad, ScrollsTheRequestsAsFarAsAWheel) {
  Harness h(with_leader(), 1280, 720);
  for (int i = 0; i < 20; ++i) h.app().commands().run({"put x 1"});
  open_requests(h.state());
  h.frame(3);
  swipe(h, "requests.older");
  EXPECT_EQ(h.state().own<WatchState>().history.newer, 2U);
}

TEST(Trackpad, ScrollsTheEditorsCompletionsAsFarAsAWheel) {
  Harness h(started(), 1280, 720);
  ASSERT_TRUE(h.app().part<Scripting>().open({.text = "tick 1\n", .file = "a.scenario"}));
  h.app().part<Scripting>().finish();
  h.state().shown.open(Show::kStep);
  h.frame(3);
  ASSERT_TRUE(h.click("script.text"));
  h.key(key::kEnd, true);
  h.type("expect ");
  swipe(h, "script.word:1");
  EXPECT_FALSE(h.has("script.word:2"));
  EXPECT_TRUE(h.has("script.word:3"));
}

}  // namespace
}  // namespace ui
