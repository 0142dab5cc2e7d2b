#include "app/support/characters/meant.h"

#include <algorithm>
#include <array>

#include "app/support/characters/unicode.h"

namespace characters {
namespace {

// Marks a text for translation. The lexer translates it when it quotes it.
constexpr const char* tr_later(const char* english) { return english; }

constexpr std::array<Meant, 50> kOthers = {{
    {0x00A0, tr_later("a no-break space"), " "},
    {0x00AB, tr_later("an angle quote"), "\""},
    {0x00AD, tr_later("a soft hyphen"), ""},
    {0x00B4, tr_later("an accent"), "'"},
    {0x00BB, tr_later("an angle quote"), "\""},
    {0x00D7, tr_later("a sign for times"), "x"},
    {0x061C, tr_later("a mark of direction"), ""},
    {0x200B, tr_later("a zero-width space"), ""},
    {0x200E, tr_later("a mark of direction"), ""},
    {0x200F, tr_later("a mark of direction"), ""},
    {0x2010, tr_later("a hyphen"), "-"},
    {0x2011, tr_later("a no-break hyphen"), "-"},
    {0x2012, tr_later("a dash"), "-"},
    {0x2013, tr_later("a dash"), "-"},
    {0x2014, tr_later("a dash"), "-"},
    {0x2015, tr_later("a dash"), "-"},
    {0x2018, tr_later("a curly quote"), "'"},
    {0x2019, tr_later("a curly quote"), "'"},
    {0x201A, tr_later("a low quote"), "'"},
    {0x201B, tr_later("a curly quote"), "'"},
    {0x201C, tr_later("a curly quote"), "\""},
    {0x201D, tr_later("a curly quote"), "\""},
    {0x201E, tr_later("a low quote"), "\""},
    {0x201F, tr_later("a curly quote"), "\""},
    {0x2026, tr_later("an ellipsis"), ".."},
    {0x202F, tr_later("a narrow no-break space"), " "},
    {0x2032, tr_later("a prime"), "'"},
    {0x2033, tr_later("a double prime"), "\""},
    {0x2039, tr_later("an angle quote"), "'"},
    {0x203A, tr_later("an angle quote"), "'"},
    {0x2060, tr_later("a word joiner"), ""},
    {0x2190, tr_later("an arrow"), "<-"},
    {0x2192, tr_later("an arrow"), "->"},
    {0x21D2, tr_later("an arrow"), "->"},
    {0x2212, tr_later("a minus sign"), "-"},
    {0x2260, tr_later("a sign for unequal"), "!="},
    {0x2264, tr_later("a sign for at most"), "<="},
    {0x2265, tr_later("a sign for at least"), ">="},
    {0x3000, tr_later("a full-width space"), " "},
    {0x3001, tr_later("a Chinese comma"), ","},
    {0x3002, tr_later("a Chinese full stop"), "."},
    {0x300C, tr_later("a corner quote"), "\""},
    {0x300D, tr_later("a corner quote"), "\""},
    {0x300E, tr_later("a corner quote"), "\""},
    {0x300F, tr_later("a corner quote"), "\""},
    {0x3010, tr_later("a Chinese bracket"), "["},
    {0x3011, tr_later("a Chinese bracket"), "]"},
    {0x301D, tr_later("a full-width quote"), "\""},
    {0x301E, tr_later("a full-width quote"), "\""},
    {0xFEFF, tr_later("a byte order mark"), ""},
}};

struct Quote {
  char kind = 0;  // the ASCII quote, " or ', or 0 if there is no quote
  std::size_t bytes = 0;
};

Quote quote_at(std::string_view text) {
  if (text.empty()) return {};
  if (text[0] == '"' || text[0] == '\'') return {text[0], 1};
  const Character character = character_at(text, 0);
  const std::string_view meant = meant_by(character.code).ascii;
  if (meant != "\"" && meant != "'") return {};
  return {meant[0], character.bytes};
}

}  // namespace

Meant meant_by(char32_t code) {
  constexpr std::string_view kPrinted =
      "!\"#$%&'()*+,-./"
      "0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`abcdefghijklmnopqrstuvwxyz{"
      "|}~";
  if (code < 0xA0) return {};
  if (code >= 0xFF01 && code <= 0xFF5E) {
    return {code, tr_later("a full-width character"), kPrinted.substr(code - 0xFF01, 1)};
  }
  // These codes are spaces of various widths.
  if (code >= 0x2000 && code <= 0x200A) return {code, tr_later("a wide space"), " "};
  for (const Meant& other : kOthers) {
    if (other.code == code) return other;
  }
  return {};
}

bool shows_nothing(char32_t code) {
  const Meant meant = meant_by(code);
  return code >= 0x80 && (is_unseen(code) || (!meant.name.empty() && meant.ascii.empty()));
}

bool shows_no_difference(char32_t code) {
  constexpr char32_t kFullWidthSpace = 0x3000;
  const Meant meant = meant_by(code);
  return !meant.name.empty() && code != kFullWidthSpace &&
         (meant.ascii.empty() || meant.ascii == " ");
}

std::string named(const Meant& character) {
  std::string number = unicode_escape(character.code).substr(2);
  for (char& digit : number) {
    if (digit >= 'a') digit = static_cast<char>(digit - 'a' + 'A');
  }
  std::string out(character.name);
  if (character.ascii != " " && !character.ascii.empty()) {
    out += ' ';
    append_utf8(out, character.code);
  }
  return out + " (U+" + number + ")";
}

std::string first_meant_otherwise(std::string_view line) {
  std::size_t column = 1;
  for (std::size_t at = 0; at < line.size(); ++column) {
    const Meant meant = meant_by(character_at(line, at).code);
    if (!meant.name.empty()) return "column " + std::to_string(column) + " has " + named(meant);
    at += bytes_at(line, at).size();
  }
  return {};
}

std::string explained(std::string message) {
  if (message.find("(U+") != std::string::npos) return message;
  const std::string_view text = message;
  constexpr std::string_view kBehind = " ,;.:)";
  for (std::size_t begin = text.find(" '"); begin != std::string_view::npos;) {
    std::size_t end = text.find('\'', begin + 2);
    // Skip apostrophes inside a word.
    while (end != std::string_view::npos && end + 1 < text.size() &&
           kBehind.find(text[end + 1]) == std::string_view::npos) {
      end = text.find('\'', end + 1);
    }
    if (end == std::string_view::npos) break;
    // Our messages shorten long quotations with "…". Do not report that as a look-alike.
    constexpr std::string_view kMore = "…";
    const bool cut = text.substr(0, end).ends_with(kMore);
    for (std::size_t at = begin + 2; at < (cut ? end - kMore.size() : end);) {
      const Meant meant = meant_by(character_at(text, at).code);
      if (!meant.name.empty()) return message + "; it has " + named(meant);
      at += bytes_at(text, at).size();
    }
    begin = text.find(" '", end);
  }
  return message;
}

std::string as_meant(std::string_view word) {
  std::string out;
  for (std::size_t at = 0; at < word.size();) {
    const Meant meant = meant_by(character_at(word, at).code);
    const std::string_view bytes = bytes_at(word, at);
    out += meant.name.empty() ? bytes : meant.ascii;
    at += bytes.size();
  }
  return in_small_letters(out);
}

bool take_label(std::string_view& text, std::string_view label) {
  if (text.size() <= label.size() || in_small_letters(text.substr(0, label.size())) != label)
    return false;
  const std::string_view colon = bytes_at(text, label.size());
  if (as_meant(colon) != ":") return false;
  text.remove_prefix(label.size() + colon.size());
  return true;
}

std::string_view shown_part(std::string_view text) {
  std::size_t begin = text.size(), end = 0;
  for (std::size_t at = 0; at < text.size();) {
    const char32_t code = character_at(text, at).code;
    const std::size_t next = at + bytes_at(text, at).size();
    const bool blank = text[at] == ' ' || (text[at] >= '\t' && text[at] <= '\r') ||
                       meant_by(code).ascii == " " || shows_nothing(code);
    if (!blank) {
      begin = std::min(begin, at);
      end = next;
    }
    at = next;
  }
  return begin < end ? text.substr(begin, end - begin) : std::string_view();
}

std::string with_plain_blanks(std::string_view text) {
  const auto is_ascii = [](char c) { return static_cast<unsigned char>(c) < 0x80; };
  if (std::all_of(text.begin(), text.end(), is_ascii)) return std::string(text);
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view bytes = bytes_at(text, at);
    out += meant_by(character_at(text, at).code).ascii == " " ? " " : bytes;
    at += bytes.size();
  }
  return out;
}

std::string_view take_quoted(std::string_view& text) {
  const Quote begin = quote_at(text);
  for (std::size_t at = begin.bytes; begin.kind != 0 && at < text.size(); ++at) {
    const Quote end = quote_at(text.substr(at));
    if (end.kind != begin.kind) continue;
    const std::string_view inside = text.substr(begin.bytes, at - begin.bytes);
    text.remove_prefix(at + end.bytes);
    return inside;
  }
  return {};
}

std::string_view unquoted(std::string_view text) {
  const bool straight = text.size() >= 2 && (text.front() == '"' || text.front() == '\'') &&
                        text.front() == text.back();
  if (straight) return text.substr(1, text.size() - 2);
  std::string_view rest = text;
  const std::string_view inside = take_quoted(rest);
  return rest.empty() ? inside : text;
}

}  // namespace characters
