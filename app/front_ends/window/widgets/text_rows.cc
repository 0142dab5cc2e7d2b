#include "app/front_ends/window/widgets/text_rows.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/support/characters/line_breaks.h"

namespace ui {
namespace {

constexpr std::size_t kWrappedBlock = 2048;

}  // namespace

float TextRow::x_of(std::size_t letter) const {
  return std::partition_point(edges.begin(), edges.end() - 1,
                              [letter](const Edge& edge) { return edge.letter < letter; })
      ->x;
}

TextPlace TextRow::place_at(float x) const {
  std::size_t i = 0;
  while (edges[i].letter < last && x > (edges[i].x + edges[i + 1].x) / 2) ++i;
  return {paragraph, edges[i].letter};
}

TextRows::TextRows(const characters::EditableText& text, TextLook look, float left, float width)
    : text_(text),
      look_(std::move(look)),
      left_(left),
      right_(left + width),
      revision_(text.revision()) {}

std::size_t TextRows::start_of_block(std::size_t paragraph, std::size_t block) const {
  constexpr std::size_t kLongestWord = 40;
  const TextPlace latest = text_.within({paragraph, block * kWrappedBlock});
  if (block == 0 || latest.letter == text_.length(paragraph)) return latest.letter;
  for (TextPlace at = latest; latest.letter - at.letter < kLongestWord;) {
    at = text_.next_to(at, -1);
    if (text_.sign_at(at) == ' ') return at.letter + 1;
  }
  return latest.letter;
}

TextRow TextRows::wrap_row(TextPlace first, std::size_t end) const {
  constexpr float kBlanksInTab = 4;
  const float indent = look_.indent ? look_.indent(first.paragraph) : 0;
  TextRow row{first.paragraph,
              {{first.letter, left_ + indent + (first.letter > 0 ? look_.hanging : 0)}}};
  std::size_t allowed = 0, preferred = 0;  // how many edges the row keeps if it breaks there
  char32_t previous = 0;
  for (TextPlace at = first; at.letter < end && previous != '\n';) {
    const char32_t sign = text_.sign_at(at);
    const float x = row.edges.back().x;
    float width = look_.width_of(at);
    if (sign == '\t')
      width +=
          width * (kBlanksInTab - 1 - std::fmod(std::round((x - left_) / width), kBlanksInTab));
    if (at != first && sign > ' ' && characters::may_break_between(previous, sign)) {
      allowed = row.edges.size();
      if (look_.prefers_break && look_.prefers_break(at)) preferred = allowed;
    }
    // One blank may hang over the edge.
    if (at != first && x + (sign == ' ' ? 0 : width) > right_) {
      if (allowed != 0) row.edges.resize(preferred != 0 ? preferred : allowed);
      break;
    }
    previous = sign;
    at = text_.next_to(at, 1);
    row.edges.push_back({at.letter, x + width});
  }
  row.last = row.end().letter;
  row.ends_paragraph = row.last == text_.length(row.paragraph);
  row.height = look_.row;
  if (row.ends_paragraph) {
    row.height += look_.gap + (look_.room_below ? look_.room_below(row.paragraph) : 0);
  } else if (text_.sign_at(text_.next_to(row.end(), -1)) <= ' ') {
    --row.last;
  }
  return row;
}

const TextRow& TextRows::row_of(TextPlace place) {
  if (std::exchange(revision_, text_.revision()) != text_.revision()) blocks_.clear();
  place = text_.within(place);
  const std::size_t paragraph = place.paragraph, length = text_.length(paragraph);
  // The end of a paragraph is in the row of its last letter.
  const std::size_t letter = std::min(place.letter, std::max<std::size_t>(length, 1) - 1);
  std::size_t block = letter / kWrappedBlock;
  if (length > 0 && start_of_block(paragraph, block + 1) <= letter) ++block;
  const TextPlace first{paragraph, start_of_block(paragraph, block)};
  std::vector<TextRow>& rows = blocks_[first];
  if (rows.empty()) {
    const std::size_t end = start_of_block(paragraph, block + 1);
    rows.push_back(wrap_row(first, end));
    while (rows.back().end().letter < end) rows.push_back(wrap_row(rows.back().end(), end));
  }
  return *std::partition_point(rows.begin(), rows.end() - 1,
                               [letter](const TextRow& row) { return row.end().letter <= letter; });
}

const TextRow* TextRows::next_to(const TextRow& row, int by) {
  if (by < 0) return row.begin() == TextPlace{} ? nullptr : &row_of(text_.next_to(row.begin(), -1));
  if (!row.ends_paragraph) return &row_of(row.end());
  return row.paragraph + 1 == text_.paragraphs() ? nullptr : &row_of({row.paragraph + 1, 0});
}

}  // namespace ui
