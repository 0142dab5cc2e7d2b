#include "app/support/characters/line_breaks.h"

#include <algorithm>
#include <utility>

#include "app/support/characters/unicode.h"

namespace characters {
namespace {

bool is_wide(char32_t code) {
  return (code >= 0x1100 && code <= 0x115F) || (code >= 0x2E80 && code <= 0xA4CF) ||
         (code >= 0xAC00 && code <= 0xD7A3) || (code >= 0xF900 && code <= 0xFAFF) ||
         (code >= 0xFE30 && code <= 0xFE6F) || (code >= 0xFF00 && code <= 0xFF60) ||
         (code >= 0xFFE0 && code <= 0xFFE6) || (code >= 0x20000 && code <= 0x3FFFD);
}

// True for punctuation that must not begin a line.
bool closes(char32_t code) {
  constexpr std::u32string_view kClosing = U"、。，．！？）：；」』】》〉…”’";
  return kClosing.find(code) != std::u32string_view::npos;
}

// True for punctuation that must not end a line.
bool opens(char32_t code) {
  constexpr std::u32string_view kOpening = U"（「『【《〈“‘";
  return kOpening.find(code) != std::u32string_view::npos;
}

// REQUIRES: neither text is empty.
bool breaks_between(std::string_view before, std::string_view after) {
  std::size_t last = before.size() - 1;
  while (last > 0 && (static_cast<unsigned char>(before[last]) & 0xC0) == 0x80) --last;
  return may_break_between(character_at(before, last).code, character_at(after, 0).code);
}

// Returns the number of bytes up to the first blank, or up to where a line may break.
std::size_t piece_length(std::string_view text) {
  std::size_t length = 0;
  while (length < text.size() && text[length] != ' ' && text[length] != '\t' &&
         text[length] != '\n') {
    if (length > 0 && breaks_between(text.substr(0, length), text.substr(length))) break;
    length += bytes_at(text, length).size();
  }
  return length;
}

}  // namespace

bool may_break_between(char32_t previous, char32_t next) {
  if (previous == ' ' || previous == '\t') return true;
  return (is_wide(next) || is_wide(previous)) && !closes(next) && !opens(previous);
}

std::size_t columns_of(std::string_view text) {
  std::size_t columns = 0;
  while (!text.empty()) {
    columns += is_wide(character_at(text, 0).code) ? 2 : 1;
    text.remove_prefix(bytes_at(text, 0).size());
  }
  return columns;
}

void Paragraph::begin_piece(std::string text) {
  const bool glued = !pieces_.empty() && !pieces_.back().ends_line && !text.empty() &&
                     !pieces_.back().text.empty() && !breaks_between(pieces_.back().text, text);
  pieces_.push_back({.text = std::move(text), .run = runs_, .glued = glued});
}

void Paragraph::add(std::string_view text, const WidthOf& width_of) {
  const float blank = width_of(" ");
  while (!text.empty()) {
    const std::size_t length = piece_length(text);
    if (length > 0) {
      begin_piece(std::string(text.substr(0, length)));
      pieces_.back().width = width_of(pieces_.back().text);
      blank_ = blank;
    } else if (!pieces_.empty() && text.front() == '\n') {
      pieces_.back().ends_line = true;
    } else if (!pieces_.empty()) {
      pieces_.back().text += ' ';
      pieces_.back().blanks += blank_;
    }
    text.remove_prefix(std::max<std::size_t>(length, 1));
  }
  ++runs_;
}

void Paragraph::add_whole(std::string text, float width, float blank) {
  blank_ = blank;
  begin_piece(std::move(text));
  pieces_.back().width = width;
  ++runs_;
}

// Returns the index after the last piece of the line that begins with the piece `first`.
std::size_t Paragraph::end_of_line(std::size_t first, float room) const {
  std::size_t last_break = first;
  float used = 0;
  for (std::size_t i = first; i < pieces_.size(); ++i) {
    const Piece& piece = pieces_[i];
    if (!piece.glued) last_break = i;
    // Glued pieces come apart only if they fill a whole line.
    if (i > first && used + piece.width > room) return last_break > first ? last_break : i;
    if (piece.ends_line) return i + 1;
    used += piece.width + piece.blanks;
  }
  return pieces_.size();
}

std::vector<Paragraph::Line> Paragraph::lines(float room) const {
  std::vector<Line> lines;
  for (std::size_t first = 0; first < pieces_.size(); first += lines.back().size())
    lines.emplace_back(pieces_.data() + first, end_of_line(first, room) - first);
  return lines;
}

std::vector<std::string> lines_with_blanks(std::string_view text, float room,
                                           const WidthOf& width_of) {
  std::string flat(text);
  std::replace(flat.begin(), flat.end(), '\n', ' ');
  Paragraph paragraph;
  paragraph.add(flat, width_of);
  std::vector<std::string> lines;
  for (const Paragraph::Line line : paragraph.lines(room)) {
    std::string& joined = lines.emplace_back();
    for (const Paragraph::Piece& piece : line) joined += piece.text;
  }
  return lines;
}

std::vector<std::string> wrapped(std::string_view text, float room, const WidthOf& width_of) {
  std::vector<std::string> lines = lines_with_blanks(text, room, width_of);
  for (std::string& line : lines) line.erase(line.find_last_not_of(' ') + 1);
  return lines;
}

}  // namespace characters
