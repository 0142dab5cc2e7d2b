// The codes of keys, on desktops and in browsers.
#pragma once

namespace ui {

// Key codes are GLFW's, which are ASCII for letters and digits.
namespace key {
inline constexpr int kSpace = 32, kSlash = 47, k0 = 48, k1 = 49, k9 = 57, kMinus = 45, kEqual = 61;
inline constexpr int kPeriod = 46;
inline constexpr int kEscape = 256, kEnter = 257, kTab = 258, kBackspace = 259, kInsert = 260,
                     kDelete = 261;
inline constexpr int kRight = 262, kLeft = 263, kDown = 264, kUp = 265, kPageUp = 266,
                     kPageDown = 267;
inline constexpr int kHome = 268, kEnd = 269, kF1 = 290, kF2 = 291, kF3 = 292, kF4 = 293, kF5 = 294,
                     kF6 = 295, kF7 = 296, kF9 = 298, kF10 = 299, kF11 = 300;
inline constexpr int kFirstModifier = 340, kLastModifier = 347;
}  // namespace key

// The bits of Keyboard::Event::mods, with GLFW's values.
namespace mod {
inline constexpr int kShift = 1, kControl = 2, kAlt = 4, kSuper = 8;
}

// Returns true if the key with this code was pressed or repeated in this frame.
bool key_pressed(int code, bool repeat = true);

}  // namespace ui
