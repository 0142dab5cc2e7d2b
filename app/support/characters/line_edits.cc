#include "app/support/characters/line_edits.h"

#include <algorithm>
#include <string>

namespace characters {
namespace {

// Without the end of the last line.
std::string words_of_lines(const PlainText& text, LineSpan lines) {
  std::string words(text.line(lines.first));
  for (std::size_t i = lines.first + 1; i <= lines.last; ++i) (words += '\n') += text.line(i);
  return words;
}

void replace_lines(PlainText& text, LineSpan lines, std::string_view with) {
  text.select({{lines.first, 0}, {lines.last, text.length(lines.last)}});
  text.type(with);
}

// Selects the same letters as `old`, now that the line `was` has become the line `now`.
void select_moved(EditableText& text, TextRange old, std::size_t was, std::size_t now) {
  for (TextPlace* place : {&old.first, &old.second})
    place->paragraph = place->paragraph + now - was;
  text.select({std::min(old.first, text.end()), std::min(old.second, text.end())});
}

}  // namespace

LineSpan selected_lines(const EditableText& text) {
  const auto [from, to] = text.selection();
  return {from.paragraph, to.paragraph - (to.letter == 0 && from < to ? 1 : 0)};
}

bool move_lines(PlainText& text, int by) {
  const auto [first, last] = selected_lines(text);
  // The empty paragraph after the last line end is no line.
  const std::size_t count = text.paragraphs() - (text.end().letter == 0 ? 1 : 0);
  if (by < 0 ? first == 0 || last >= count : last + 1 >= count) return false;
  const TextRange old{text.anchor(), text.caret()};
  const std::string moved = words_of_lines(text, {first, last});
  const std::string passed(text.line(by < 0 ? first - 1 : last + 1));
  if (by < 0) replace_lines(text, {first - 1, last}, moved + "\n" + passed);
  if (by > 0) replace_lines(text, {first, last + 1}, passed + "\n" + moved);
  select_moved(text, old, first, by < 0 ? first - 1 : first + 1);
  return true;
}

void duplicate_lines(PlainText& text, int by) {
  const auto [first, last] = selected_lines(text);
  const TextRange old{text.anchor(), text.caret()};
  text.move_to({last, text.length(last)});
  text.type("\n" + words_of_lines(text, {first, last}));
  select_moved(text, old, first, by < 0 ? first : last + 1);
}

void delete_lines(PlainText& text) {
  const auto [first, last] = selected_lines(text);
  const std::size_t letter = text.caret().letter;
  const bool ends_text = last + 1 == text.paragraphs();
  text.select({ends_text ? text.next_to({first, 0}, -1) : TextPlace{first, 0},
               text.next_to({last, text.length(last)}, 1)});
  text.type("");
  text.move_to({first, letter});
}

void toggle_comments(PlainText& text) {
  const auto [first, last] = selected_lines(text);
  const bool selects = text.selects();
  std::string with, without;
  bool all_comments = true;
  for (std::size_t i = first; i <= last; ++i) {
    std::string line = std::string(text.line(i)) + (i < last ? "\n" : "");
    const std::size_t sign = line.find_first_not_of(" \t\n");
    with += sign == std::string::npos ? line : "# " + line;
    if (sign != std::string::npos) {
      all_comments = all_comments && line[sign] == '#';
      line.erase(sign, line[sign + 1] == ' ' ? 2 : 1);
    }
    without += line;
  }
  replace_lines(text, {first, last}, all_comments ? without : with);
  text.select({selects ? TextPlace{first, 0} : text.caret(), text.caret()});
}

void insert_line_above(EditableText& text, std::string_view line) {
  const TextPlace caret = text.caret();
  text.move_to({caret.paragraph, 0});
  text.type(line);
  text.move_to({text.caret().paragraph, caret.letter});
}

}  // namespace characters
