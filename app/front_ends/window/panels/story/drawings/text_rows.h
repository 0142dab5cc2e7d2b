// Wraps a styled text into rows, and converts between points and places in the text.
#pragma once

#include <cstddef>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "app/pictures/scene/glyphs.h"
#include "app/pictures/scene/theme.h"
#include "app/teaching/story/text_editor.h"

namespace ui::drawing {

inline constexpr float kTextRow = 19;

scene::Style style_of_letter(const story::LetterStyle& letter, const scene::Theme& theme);

struct TextRow {
  story::TextPlace begin{};
  float y = 0;
  std::vector<float> edges{};  // the x before each letter, and after the last
  // The last place at which a click puts the caret. The place after a wrap belongs to the next row.
  std::size_t last = 0;

  std::size_t end() const { return begin.letter + edges.size() - 1; }
  float x_of(std::size_t letter) const { return edges[letter - begin.letter]; }
  story::TextPlace place_at(float x) const;
};

class TextRows {
 public:
  // `room` gives the corner and the width. REQUIRES: the text has a paragraph.
  TextRows(const story::StyledText& text, const scene::Box& room, const scene::Pen& pen);

  const std::vector<TextRow>& rows() const { return rows_; }
  float bottom() const { return rows_.back().y + kTextRow; }
  std::size_t row_of(story::TextPlace place) const;
  story::TextPlace place_at(scene::Point point) const;

 private:
  std::vector<TextRow> rows_;
};

}  // namespace ui::drawing
