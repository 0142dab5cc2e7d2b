// Replaces characters that a text field cannot hold with stand-ins, and restores them afterwards.
// Debian's ImGui has 16-bit characters. It would turn emoji, rare Chinese characters and invalid
// UTF-8 (possible in file names) into U+FFFD as soon as the user clicks the field. A stand-in is a
// character that nobody types, so the original bytes survive.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace ui {

// Stand-ins use the code points of the Yi, Lisu and Vai scripts, which the window's fonts lack. The
// private use area would not work, because ImGui rejects it as keyboard input. A stand-in keeps its
// meaning until the program exits.
inline constexpr std::uint32_t kFirstStandIn = 0xA000, kEndStandIn = 0xA640;

// There are 1,600 stand-ins. `whole` is false if they ran out; the field must then be read-only.
struct FieldText {
  std::string text;
  bool whole = true;
};
FieldText for_field(std::string_view text);
std::string from_field(std::string_view shown);
// Like for_field(), but for text that is only drawn. It uses at most half of the stand-ins, and
// U+FFFD after that.
std::string for_drawing(std::string_view text);
// A quick check that for_drawing() would change nothing.
bool draws_as_it_is(std::string_view text);

// Returns the original character in hexadecimal, such as 01F389, or E9 for an invalid byte.
std::string stand_in_code(std::uint32_t stand_in);

// Like for_field() above, but for one typed character.
std::uint32_t for_field(std::uint32_t typed);

}  // namespace ui
