#include "app/support/characters/editable_text.h"

#include <algorithm>
#include <cctype>

#include "app/support/characters/unicode.h"

namespace characters {
namespace {

bool is_in_word(char32_t sign) {
  constexpr std::u32string_view kMarks = U"“”‘’…–—、。，！？：；（）";
  if (sign < 0x80) return std::isalnum(static_cast<int>(sign)) != 0 || sign == '_';
  return !is_blank_sign(sign) && kMarks.find(sign) == std::u32string_view::npos;
}

}  // namespace

bool is_blank_sign(char32_t sign) {
  constexpr std::u32string_view kBlanks = U" \t\n\u00A0\u1680\u202F\u205F\u3000";
  return kBlanks.find(sign) != std::u32string_view::npos || (sign >= 0x2000 && sign <= 0x200A);
}

bool begins_undo_step(char32_t previous, char32_t next) {
  // Chinese has no blanks, so its punctuation ends a step.
  const bool ended = is_blank_sign(previous) || (previous > 0x3000 && !is_in_word(previous));
  return next == '\n' || (ended && !is_blank_sign(next));
}

bool EditableText::joins_undo_step(Stroke stroke, std::string_view typed) {
  const bool goes_on = std::exchange(last_stroke_, stroke) == stroke && stroke != Stroke::kOther;
  const bool begins = !typed.empty() && begins_undo_step(last_typed_, character_at(typed, 0).code);
  for (std::size_t at = 0; at < typed.size(); at += bytes_at(typed, at).size())
    last_typed_ = character_at(typed, at).code;
  return goes_on && !begins;
}

void EditableText::move_to(TextPlace place, bool select) {
  set_caret(within(place), select);
  end_undo_step();
}

void EditableText::erase(int by, bool word) {
  if (selects()) return erase_to(caret(), by, Stroke::kOther);
  const TextPlace place = beside(by, word), first = std::min(place, caret());
  // A held key erases many words. Each of them is undone by itself.
  if (first.letter == length(first.paragraph) || is_blank_sign(sign_at(first))) end_undo_step();
  erase_to(place, by, word ? Stroke::kOther : Stroke::kErasing);
}

TextPlace EditableText::within(TextPlace place) const {
  place.paragraph = std::min(place.paragraph, paragraphs() - 1);
  place.letter = std::min(place.letter, length(place.paragraph));
  while (!is_between_letters(place)) --place.letter;
  return place;
}

TextPlace EditableText::next_to(TextPlace place, int by) const {
  const std::size_t paragraph = place.paragraph;
  if (by < 0 && place.letter == 0)
    return paragraph == 0 ? place : TextPlace{paragraph - 1, length(paragraph - 1)};
  if (by < 0) return within({paragraph, place.letter - 1});
  if (place.letter == length(paragraph))
    return place == end() ? place : TextPlace{paragraph + 1, 0};
  ++place.letter;
  while (!is_between_letters(place)) ++place.letter;
  return place;
}

TextPlace EditableText::skipped(TextPlace place, int by, bool in_word) const {
  const std::size_t last = by < 0 ? 0 : length(place.paragraph);
  while (place.letter != last) {
    const TextPlace next = next_to(place, by);
    if (is_in_word(sign_at(by < 0 ? next : place)) != in_word) break;
    place = next;
  }
  return place;
}

TextPlace EditableText::beside(int by, bool word) const {
  const TextPlace next = next_to(caret(), by);
  if (!word || next.paragraph != caret().paragraph) return next;
  return skipped(skipped(caret(), by, false), by, true);
}

TextRange EditableText::word_at(TextPlace place) const {
  return {skipped(place, -1, true), skipped(place, 1, true)};
}

TextRange EditableText::selection() const {
  return {std::min(caret(), anchor()), std::max(caret(), anchor())};
}

void EditableText::select(TextRange range) {
  move_to(range.first);
  move_to(range.second, true);
}

}  // namespace characters
