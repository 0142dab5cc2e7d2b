// Text as a teacher edits it: paragraphs of letters, each with its style. It holds no Markdown.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/characters/editable_text.h"
#include "app/teaching/lesson/markdown.h"

namespace story {

struct LetterStyle {
  bool strong = false, emphasis = false, code = false;
  std::string link{};  // the address; empty: no link
  bool operator==(const LetterStyle&) const = default;
};

struct Letter {
  char32_t sign = 0;
  LetterStyle style{};
  bool operator==(const Letter&) const = default;
};
using Letters = std::vector<Letter>;

enum class ListKind : std::uint8_t { kNone, kBullets, kNumbers };

struct StyledParagraph {
  Letters letters{};
  ListKind list = ListKind::kNone;
  std::size_t depth = 0;    // how many other lists enclose the item
  std::uint64_t first = 1;  // its number, if it begins a numbered list
  // Which paragraph of the file it was read from. None if it is new.
  std::optional<std::size_t> origin{};
  bool operator==(const StyledParagraph&) const = default;
};
using StyledText = std::vector<StyledParagraph>;

using characters::is_blank_sign;

Letters letters_of(const lesson::Text& text);
lesson::Text spans_of(const Letters& letters);
std::string plain_of(const Letters& letters);
// Returns a line for each paragraph.
std::string plain_of(const StyledText& text);
// Returns a paragraph for each line. Tabs become blanks, and control characters are left out.
StyledText unstyled(std::string_view text);
// Drops what a file cannot hold: empty paragraphs, and blanks at the ends of the others.
StyledText tidied(StyledText text);
// Returns "•", "3." or an empty text for each paragraph.
std::vector<std::string> markers_of(const StyledText& text);

}  // namespace story
