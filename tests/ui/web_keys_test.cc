// What the window in a browser makes of its KeyboardEvents.
#include <gtest/gtest.h>

#include "app/front_ends/web/input.h"
#include "app/front_ends/window/common/actions.h"

namespace web {
namespace {

int code(std::string_view prints, std::string_view place, int mods = 0) {
  return key_event(prints, place, true, mods).code;
}

TEST(WebKeys, AreWhatTheyPrint) {
  EXPECT_EQ(code("a", "KeyQ"), 'A') << "French";
  EXPECT_EQ(code("z", "KeyY", kControl), 'Z') << "German";
  EXPECT_EQ(code("/", "Digit7", kShift), ui::key::kSlash) << "German";
  EXPECT_EQ(code("ß", "Minus"), 0) << "German: no minus";
  EXPECT_EQ(code("6", "Digit6", kShift), '6') << "French";
  EXPECT_EQ(code("-", "Digit6"), ui::key::kMinus) << "French";
  EXPECT_EQ(code("à", "Digit0", kControl), '0') << "French";
  EXPECT_EQ(code("?", "Slash", kShift), ui::key::kSlash) << "US";
  EXPECT_EQ(code("ı", "KeyI"), 'I') << "Turkish";
  EXPECT_EQ(code("Escape", "CapsLock"), ui::key::kEscape);
  EXPECT_EQ(code("4", "Numpad4"), '4');
  EXPECT_EQ(code("ArrowLeft", "Numpad4"), ui::key::kLeft);
  EXPECT_EQ(code("Enter", "NumpadEnter"), ui::key::kEnter);
}

TEST(WebKeys, StandWhereAUsKeyboardHasThemIfNoKeyPrintsLatin) {
  EXPECT_EQ(code("р", "KeyH"), 'H') << "Russian";
  EXPECT_EQ(code("Enter", "Enter"), ui::key::kEnter);
  EXPECT_EQ(code(".", "Slash"), ui::key::kSlash) << "Russian";
  EXPECT_EQ(code("h", "KeyH"), 'H');
  EXPECT_EQ(code(".", "Slash"), '.') << "Latin again";
  EXPECT_EQ(code(":", "Period"), '.') << "a remote, with a French layout";
}

TEST(WebKeys, LeaveToTheBrowserWhatIsItsOwn) {
  const auto ours = [](std::string_view prints, std::string_view place, int mods, bool typing) {
    return is_ours(key_event(prints, place, true, mods), typing);
  };
  EXPECT_FALSE(ours("v", "KeyV", kControl, true)) << "it tells what is pasted";
  EXPECT_FALSE(ours("м", "KeyV", kControl, true)) << "on a Russian keyboard, too";
  EXPECT_FALSE(ours("Insert", "Insert", kShift, true));
  EXPECT_TRUE(ours("c", "KeyC", kControl, true));
  EXPECT_TRUE(ours("ArrowLeft", "ArrowLeft", kControl, true)) << "to the word before";
  EXPECT_FALSE(ours("F5", "F5", kControl, true));
  EXPECT_FALSE(ours("F5", "F5", 0, false));
  EXPECT_TRUE(is_ours(key_event("F5", "F5", true, kShift), false, true))
      << "a remote, in a lecture";
  EXPECT_TRUE(is_ours(key_event(".", "Period", true, 0), false, true));
  for (const auto& event : {key_event("F5", "F5", true, 0), key_event("f", "KeyF", true, kControl),
                            key_event("ArrowUp", "ArrowUp", true, kAlt)}) {
    EXPECT_TRUE(is_ours(event, true, false, true)) << "in Step: " << event.code;
    EXPECT_FALSE(is_ours(event, false)) << event.code;
  }
  EXPECT_FALSE(ours("r", "KeyR", kControl, false)) << "loads the page anew";
  EXPECT_TRUE(ours("r", "KeyR", 0, false));
  key_event("a", "KeyA", true, 0);  // Latin again, for the other tests
}

}  // namespace
}  // namespace web
