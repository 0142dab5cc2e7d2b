#include "app/front_ends/window/panels/story/drawings/text_rows.h"

#include <algorithm>
#include <string>
#include <utility>

#include "app/support/characters/line_breaks.h"
#include "app/support/characters/unicode.h"

namespace ui::drawing {
namespace {

// Returns, for each letter, whether a row may begin with it.
std::vector<bool> breaks_in(const story::Letters& letters) {
  std::vector<bool> breaks;
  while (breaks.size() < letters.size() && letters[breaks.size()].sign <= ' ')
    breaks.push_back(false);
  // Without room, each word gets a line.
  for (const std::string& word : characters::lines_with_blanks(
           story::plain_of(letters), 0, [](std::string_view) { return 1.0F; })) {
    for (std::size_t at = 0; at < word.size(); at += characters::bytes_at(word, at).size())
      breaks.push_back(at == 0);
  }
  breaks.resize(letters.size());
  return breaks;
}

// Returns the letter after the last one of the row that begins with `first`.
std::size_t end_of_row(const story::Letters& letters, const std::vector<float>& widths,
                       const std::vector<bool>& breaks, std::size_t first, float room) {
  std::size_t last_break = first;
  for (std::size_t i = first; i < letters.size(); ++i) {
    if (letters[i].sign == '\n') return i + 1;
    if (breaks[i]) last_break = i;
    // One blank may hang over the edge.
    const bool hangs = letters[i].sign == ' ' && room >= 0;
    room -= widths[i];
    if (room < 0 && !hangs && i > first) return last_break > first ? last_break : i;
  }
  return letters.size();
}

}  // namespace

scene::Style style_of_letter(const story::LetterStyle& letter, const scene::Theme& theme) {
  return {.size = letter.code ? 13.0F : 14.0F,
          .color = theme.ink,
          .face = letter.code ? scene::Face::kMono : scene::Face::kSans,
          .weight = letter.strong ? 700 : 400};
}

story::TextPlace TextRow::place_at(float x) const {
  std::size_t letter = begin.letter;
  while (letter < last && x > (x_of(letter) + x_of(letter + 1)) / 2) ++letter;
  return {begin.paragraph, letter};
}

TextRows::TextRows(const story::StyledText& text, const scene::Box& room, const scene::Pen& pen) {
  constexpr float kIndent = 24, kGap = 7;
  float y = room.y;
  for (std::size_t paragraph = 0; paragraph < text.size(); ++paragraph) {
    const story::Letters& letters = text[paragraph].letters;
    const bool item = text[paragraph].list != story::ListKind::kNone;
    const float indent = item ? kIndent * static_cast<float>(text[paragraph].depth + 1) : 0;
    std::vector<float> widths;
    for (const story::Letter& letter : letters) {
      std::string sign;
      characters::append_utf8(sign, std::max(letter.sign, U' '));
      widths.push_back(pen.list.width(sign, style_of_letter(letter.style, pen.t)));
    }
    const std::vector<bool> breaks = breaks_in(letters);
    std::size_t first = 0;
    do {
      const std::size_t end = end_of_row(letters, widths, breaks, first, room.w - indent);
      const bool wrapped_at_blank = end < letters.size() && letters[end - 1].sign <= ' ';
      TextRow row{{paragraph, first}, y, {room.x + indent}, wrapped_at_blank ? end - 1 : end};
      for (; first < end; ++first) row.edges.push_back(row.edges.back() + widths[first]);
      rows_.push_back(std::move(row));
      y += kTextRow;
    } while (first < letters.size());
    y += kGap;
  }
}

std::size_t TextRows::row_of(story::TextPlace place) const {
  std::size_t row = 0;
  while (row + 1 < rows_.size() && rows_[row + 1].begin <= place) ++row;
  return row;
}

story::TextPlace TextRows::place_at(scene::Point point) const {
  std::size_t row = 0;
  while (row + 1 < rows_.size() && rows_[row + 1].y <= point.y) ++row;
  return rows_[row].place_at(point.x);
}

}  // namespace ui::drawing
