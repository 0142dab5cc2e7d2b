#include "app/support/characters/text_search.h"

#include <algorithm>

#include "app/support/characters/unicode.h"

namespace characters {
namespace {

std::size_t byte_of(const PlainText& text, TextPlace place) {
  return static_cast<std::size_t>(text.line(place.paragraph).data() - text.text().data()) +
         place.letter;
}

}  // namespace

void TextSearch::follow(const PlainText& text, std::string_view sought) {
  if (sought == sought_ && text.revision() == revision_) return;
  sought_ = sought;
  revision_ = text.revision();
  matches_.clear();
  if (sought.empty()) return;
  const std::string whole = in_small_letters(text.text()), part = in_small_letters(sought);
  std::size_t paragraph = 0;
  for (std::size_t at = whole.find(part); at != std::string::npos;
       at = whole.find(part, at + part.size())) {
    while (paragraph + 1 < text.paragraphs() && byte_of(text, {paragraph + 1, 0}) <= at)
      ++paragraph;
    const std::size_t letter = at - byte_of(text, {paragraph, 0});
    matches_.push_back({{paragraph, letter}, {paragraph, letter + part.size()}});
  }
}

std::size_t TextSearch::first_from(TextPlace place) const {
  const auto found = std::lower_bound(matches_.begin(), matches_.end(), TextRange{place, place});
  return static_cast<std::size_t>(found - matches_.begin());
}

std::span<const TextRange> TextSearch::matches_in(std::size_t paragraph) const {
  const std::size_t first = first_from({paragraph, 0});
  return {matches_.data() + first, first_from({paragraph + 1, 0}) - first};
}

std::optional<std::size_t> TextSearch::selected(const PlainText& text) const {
  const std::size_t index = first_from(text.selection().first);
  if (index == matches_.size() || matches_[index] != text.selection()) return std::nullopt;
  return index;
}

void TextSearch::select_from(PlainText& text, TextPlace place, int by) const {
  const std::size_t count = matches_.size();
  if (count > 0) text.select(matches_[(first_from(place) + (by < 0 ? count - 1 : 0)) % count]);
}

bool TextSearch::replace_all(PlainText& text, std::string_view with,
                             std::uint64_t most_bytes) const {
  if (matches_.empty()) return true;
  const std::uint64_t count = matches_.size();
  if (text.text().size() - count * sought_.size() + count * with.size() > most_bytes) return false;
  std::string changed;
  std::size_t done = byte_of(text, matches_.front().first);
  for (const auto& [from, to] : matches_) {
    changed.append(text.text(), done, byte_of(text, from) - done).append(with);
    done = byte_of(text, to);
  }
  const TextPlace caret = text.selection().first;
  text.select({matches_.front().first, matches_.back().second});
  text.type(changed);
  text.move_to(caret);
  return true;
}

}  // namespace characters
