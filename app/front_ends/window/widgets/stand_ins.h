// What a text field cannot hold, and what stands there for it. Debian's ImGui has sixteen bits for
// a character: of emoji, of rare Chinese characters and of bytes that are no UTF-8 (names of files
// may have them) it would make U+FFFD, and the bytes were lost as soon as somebody clicked the
// field. So each gets a character that nobody types, and what comes out of the field has the same
// bytes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace ui {

// Stand-ins lie where the scripts Yi, Lisu and Vai do, for which the window has no letters. ImGui
// takes no private characters from a keyboard. They mean the same for as long as the program runs.
inline constexpr std::uint32_t kFirstStandIn = 0xA000, kEndStandIn = 0xA640;

// There are stand-ins for 1,600 different characters; `whole` says whether they sufficed: else the
// field must not be written to.
struct FieldText {
  std::string text;
  bool whole = true;
};
FieldText for_field(std::string_view text);
std::string from_field(std::string_view shown);
// The same for text that is drawn, which leaves half of them to the fields: U+FFFD for the rest.
std::string for_drawing(std::string_view text);
// Whether for_drawing() would change nothing, as far as a quick look tells.
bool draws_as_it_is(std::string_view text);

// What it stands for in hexadecimal digits: 01F389, or E9 for a byte that is no character.
std::string stand_in_code(std::uint32_t stand_in);

// The same of one character that was typed.
std::uint32_t for_field(std::uint32_t typed);

}  // namespace ui
