// Finds and replaces words in a text. No sign of the search text has a special meaning, and A to Z
// also match a to z. Matches do not overlap.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/characters/plain_text.h"

namespace characters {

class TextSearch {
 public:
  // Searches again if the text or `sought` has changed. Call it before the other functions, and
  // always with the same text. REQUIRES: `sought` has no line end.
  void follow(const PlainText& text, std::string_view sought);

  // In the order of the text.
  const std::vector<TextRange>& matches() const { return matches_; }
  std::span<const TextRange> matches_in(std::size_t paragraph) const;
  // Returns the index of the match that is selected, if any.
  std::optional<std::size_t> selected(const PlainText& text) const;
  // Selects the first match from `place` on, or the last one before it if `by` is negative. At an
  // end of the text, it goes on at the other end.
  void select_from(PlainText& text, TextPlace place, int by) const;
  // Replaces all matches in one step of undo. Returns false, and changes nothing, if the text would
  // grow beyond `most_bytes`.
  bool replace_all(PlainText& text, std::string_view with, std::uint64_t most_bytes) const;

 private:
  std::size_t first_from(TextPlace place) const;

  std::string sought_;
  std::uint64_t revision_ = 0;
  std::vector<TextRange> matches_;
};

}  // namespace characters
