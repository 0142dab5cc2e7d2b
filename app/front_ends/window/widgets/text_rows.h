// Wraps a text into rows. It wraps only near the places that it is asked about, so its cost does
// not depend on the text's size.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <vector>

#include "app/support/characters/editable_text.h"

namespace ui {

using characters::TextPlace;
using characters::TextRange;

inline constexpr float kTextRow = 19;

// How much room the parts of a text take. Only `width_of` is required.
struct TextLook {
  std::function<float(TextPlace)> width_of{};  // of a letter; for a tab, of a blank
  float row = kTextRow;
  float gap = 0;      // below each paragraph
  float hanging = 0;  // the further indent of a paragraph's later rows
  std::function<float(std::size_t paragraph)> indent{};
  std::function<float(std::size_t paragraph)> room_below{};  // for something that the caller draws
  // True if a row that is too long should rather end here than at a later blank.
  std::function<bool(TextPlace)> prefers_break{};
};

struct TextRow {
  struct Edge {
    std::size_t letter = 0;
    float x = 0;
  };
  std::size_t paragraph = 0;
  std::vector<Edge> edges{};  // before each letter, and after the last
  std::size_t last = 0;       // where End puts the caret: before the blank at a wrap
  bool ends_paragraph = false;
  float height = 0;  // with the room below it

  TextPlace begin() const { return {paragraph, edges.front().letter}; }
  TextPlace end() const { return {paragraph, edges.back().letter}; }
  // A letter of another row gets the nearer end.
  float x_of(std::size_t letter) const;
  TextPlace place_at(float x) const;
};

class TextRows {
 public:
  TextRows(const characters::EditableText& text, TextLook look, float left, float width);

  const TextLook& look() const { return look_; }
  // Rows are valid until the text changes. The place at a wrap belongs to the lower row.
  const TextRow& row_of(TextPlace place);
  // Returns the row above (`by` < 0) or below, or null if there is none.
  const TextRow* next_to(const TextRow& row, int by);

 private:
  std::size_t start_of_block(std::size_t paragraph, std::size_t block) const;
  TextRow wrap_row(TextPlace first, std::size_t end) const;

  const characters::EditableText& text_;
  TextLook look_;
  float left_, right_;
  std::uint64_t revision_;
  // A very long paragraph is wrapped in blocks, each of which begins a row.
  std::map<TextPlace, std::vector<TextRow>> blocks_;
};

}  // namespace ui
