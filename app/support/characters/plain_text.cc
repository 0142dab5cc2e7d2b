#include "app/support/characters/plain_text.h"

#include <algorithm>
#include <utility>

#include "app/support/characters/unicode.h"

namespace characters {

std::string_view PlainText::line(std::size_t number) const {
  const std::string_view rest = std::string_view(now_.text).substr(starts_[number]);
  if (number + 1 == starts_.size()) return rest;
  std::size_t size = starts_[number + 1] - starts_[number] - 1;
  if (size > 0 && rest[size - 1] == '\r') --size;
  return rest.substr(0, size);
}

char32_t PlainText::sign_at(TextPlace place) const {
  const Character one = character_at(now_.text, offset_of(place));
  return one.bytes == 0 ? U'\uFFFD' : one.code;
}

bool PlainText::is_between_letters(TextPlace place) const {
  const std::size_t offset = offset_of(place);
  if ((static_cast<unsigned char>(now_.text[offset]) & 0xC0U) != 0x80U) return true;
  for (std::size_t back = 1; back <= std::min<std::size_t>(place.letter, 3); ++back) {
    if (character_at(now_.text, offset - back).bytes > back) return false;
  }
  return true;
}

TextPlace PlainText::place_of(std::size_t offset) const {
  const auto start = std::upper_bound(starts_.begin(), starts_.end(), offset) - 1;
  return within({static_cast<std::size_t>(start - starts_.begin()), offset - *start});
}

std::string PlainText::selected_words() const {
  const auto [from, to] = selection();
  return now_.text.substr(offset_of(from), offset_of(to) - offset_of(from));
}

void PlainText::set_caret(TextPlace place, bool select) {
  now_.caret = place;
  if (!select) now_.anchor = place;
}

void PlainText::splice(std::size_t from, std::size_t to, std::string_view text) {
  std::vector<std::size_t> added;
  for (std::size_t at = text.find('\n'); at != std::string_view::npos; at = text.find('\n', at + 1))
    added.push_back(from + at + 1);
  const auto later = starts_.erase(std::upper_bound(starts_.begin(), starts_.end(), from),
                                   std::upper_bound(starts_.begin(), starts_.end(), to));
  for (auto start = later; start != starts_.end(); ++start)
    *start = *start - to + from + text.size();
  starts_.insert(later, added.begin(), added.end());
  now_.text.replace(from, to - from, text);
  ++revision_;
}

void PlainText::change(const TextChange& change) {
  if (text().compare(change.from, change.to - change.from, change.text) == 0)
    return move_to(place_of(change.to));
  if (!owner.change) history_.add(now_, change.joins, text().size());
  splice(change.from, change.to, change.text);
  now_.caret = now_.anchor = place_of(change.from + change.text.size());
  if (owner.change) owner.change(change);
}

void PlainText::type(std::string_view typed) {
  const std::string_view line_end = now_.text[length(0)] == '\r' ? "\r\n" : "\n";
  std::string added;
  for (std::size_t i = 0; i < typed.size(); ++i) {
    if (typed[i] != '\n' && typed[i] != '\r') {
      added += typed[i];
    } else if (!typed.substr(i).starts_with("\r\n")) {
      added += line_end;
    }
  }
  const auto [from, to] = selection();
  change(
      {offset_of(from), offset_of(to), std::move(added), joins_undo_step(Stroke::kTyping, typed)});
}

void PlainText::erase_to(TextPlace place, int /*by*/, Stroke stroke) {
  const std::size_t one = offset_of(anchor()), other = offset_of(place);
  change({std::min(one, other), std::max(one, other), "", joins_undo_step(stroke)});
}

TextRange PlainText::follow(std::string_view text) {
  const std::string_view old = now_.text;
  if (text == old) return {caret(), caret()};
  const std::size_t shorter = std::min(old.size(), text.size());
  std::size_t head = 0, tail = 0;
  while (head < shorter && old[head] == text[head]) ++head;
  while (head + tail < shorter && old[old.size() - 1 - tail] == text[text.size() - 1 - tail])
    ++tail;
  const std::size_t old_end = old.size() - tail, new_end = text.size() - tail;
  const std::size_t old_caret = offset_of(caret()), old_anchor = offset_of(anchor());
  splice(head, old_end, text.substr(head, new_end - head));
  const auto moved = [&](TextPlace place, std::size_t offset) {
    if (offset > head && offset >= old_end) return place_of(offset - old_end + new_end);
    return std::min(within(place), place_of(new_end));
  };
  select({moved(anchor(), old_anchor), moved(caret(), old_caret)});
  history_ = {};
  return {place_of(head), place_of(new_end)};
}

void PlainText::find_lines() {
  starts_ = {0};
  splice(0, 0, std::exchange(now_.text, {}));
}

void PlainText::undo() {
  if (owner.undo) return owner.undo();
  if (history_.undo(now_)) find_lines();
}

void PlainText::redo() {
  if (owner.redo) return owner.redo();
  if (history_.redo(now_)) find_lines();
}

}  // namespace characters
