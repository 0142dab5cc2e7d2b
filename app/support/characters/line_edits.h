// What a programmer's editor does with whole lines. Each function acts on the lines that the
// selection touches, or else on the caret's line, and is one step of undo.
#pragma once

#include <cstddef>
#include <string_view>

#include "app/support/characters/plain_text.h"

namespace characters {

// The paragraphs from `first` to `last`, both included.
struct LineSpan {
  std::size_t first = 0, last = 0;
};
// A selection that ends at the start of a line does not touch that line.
LineSpan selected_lines(const EditableText& text);

// Both go up if `by` is negative, and else down. The selection goes along.
// move_lines() returns false if there is no line to pass.
bool move_lines(PlainText& text, int by);
void duplicate_lines(PlainText& text, int by);
void delete_lines(PlainText& text);
// Puts "# " before the lines. If all are comments already, it takes their signs away.
void toggle_comments(PlainText& text);
// Puts `line` above the caret's line, and leaves the caret with its words.
void insert_line_above(EditableText& text, std::string_view line);

}  // namespace characters
