#include "app/simulation/scenario/text.h"

#include <algorithm>
#include <array>

#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"

namespace scenario {
namespace {

// True for keywords that the parser accepts in the same places as a value. Such values need quotes.
bool is_reserved(std::string_view text) {
  static constexpr std::array<std::string_view, 9> kReserved = {
      "absent", "and", "as", "false", "for", "or", "true", "via", "within"};
  return std::find(kReserved.begin(), kReserved.end(), text) != kReserved.end();
}

bool reads_back_bare(std::string_view text) {
  if (text.empty() || text.front() == '#' || is_reserved(text)) return false;
  for (std::size_t at = 0; at < text.size();) {
    if (std::string_view(" \"\\{}()").find(text[at]) != std::string_view::npos) return false;
    const characters::Character character = characters::character_at(text, at);
    if (character.bytes == 0 || stands_in_quotes(character.code)) return false;
    at += character.bytes;
  }
  return true;
}

// Puts the text in quotes, and writes the characters that `escaped` selects as \xHH.
std::string quoted_with(std::string_view text, bool (*escaped)(char32_t)) {
  std::string out = "\"";
  for (std::size_t at = 0; at < text.size();) {
    const char c = text[at];
    const characters::Character character = characters::character_at(text, at);
    if (c == '"' || c == '\\') {
      out += '\\';
      out += c;
    } else if (c == '\n') {
      out += "\\n";
    } else if (c == '\t') {
      out += "\\t";
    } else if (character.bytes == 0) {
      out += characters::byte_escape(c);
    } else if (escaped(character.code)) {
      for (const char byte : text.substr(at, character.bytes)) out += characters::byte_escape(byte);
    } else {
      out += text.substr(at, character.bytes);
    }
    at += std::max<std::size_t>(character.bytes, 1);
  }
  out += '"';
  return out;
}

// Escapes the invisible characters, except those in `kept`.
std::string printable_but(std::string_view text, std::string_view kept) {
  std::string out;
  std::size_t begin = 0;  // the first byte that is not copied to `out` yet
  for (std::size_t at = 0; at < text.size();) {
    const auto byte = static_cast<unsigned char>(text[at]);
    if (byte >= 0x20 && byte < 0x7F) {
      ++at;
      continue;
    }
    const characters::Character character = characters::character_at(text, at);
    const bool seen = character.bytes != 0 && !characters::is_unseen(character.code);
    if (seen || kept.find(text[at]) != std::string_view::npos) {
      at += character.bytes;
      continue;
    }
    out += text.substr(begin, at - begin);
    const bool as_code = character.bytes > 1 || byte == 0x7F;
    out += as_code ? characters::unicode_escape(character.code) : characters::byte_escape(text[at]);
    at += std::max<std::size_t>(character.bytes, 1);
    begin = at;
  }
  out += text.substr(begin);
  return out;
}

}  // namespace

bool stands_in_quotes(char32_t code) {
  if (characters::is_unseen(code)) return true;
  const characters::Meant meant = characters::meant_by(code);
  if (meant.name.empty()) return false;
  if (meant.ascii.empty()) return true;
  const char c = meant.ascii.front();
  const bool letter = (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
  return c == ' ' || c == '"' || c == '\'' || meant.ascii == "-" || (letter && code >= 0xFF01);
}

std::string in_quotes(std::string_view text) { return quoted_with(text, characters::is_unseen); }

std::string printable(std::string_view text) { return printable_but(text, ""); }

std::string printable_lines(std::string_view text) { return printable_but(text, "\n\t"); }

std::string printed_value(std::string_view text) {
  if (reads_back_bare(text)) return std::string(text);
  return quoted_with(text, [](char32_t code) {
    return characters::is_unseen(code) || characters::shows_no_difference(code);
  });
}

}  // namespace scenario
