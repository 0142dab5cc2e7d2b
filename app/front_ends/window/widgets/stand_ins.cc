#include "app/front_ends/window/widgets/stand_ins.h"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "app/support/characters/unicode.h"

namespace ui {
namespace {

constexpr std::uint32_t kLargest = 0xFFFF, kUnknown = 0xFFFD;

std::string utf8(char32_t code) {
  std::string out;
  characters::append_utf8(out, code);
  return out;
}

bool is_stand_in(char32_t code) { return code >= kFirstStandIn && code < kEndStandIn; }

struct Table {
  std::vector<std::string> bytes;  // the original bytes of each stand-in
  std::map<std::string, std::uint32_t, std::less<>> codes;
};

// The table is global, because a stand-in may be copied from one field to another.
Table& table() {
  static Table one;
  return one;
}

std::optional<std::uint32_t> stand_in(std::string_view bytes, std::uint32_t end = kEndStandIn) {
  Table& all = table();
  if (const auto known = all.codes.find(bytes); known != all.codes.end()) return known->second;
  const auto code = kFirstStandIn + static_cast<std::uint32_t>(all.bytes.size());
  if (code >= end) return std::nullopt;
  all.bytes.emplace_back(bytes);
  all.codes.emplace(bytes, code);
  return code;
}

FieldText with_stand_ins(std::string_view text, std::uint32_t end) {
  FieldText out;
  out.text.reserve(text.size());
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view bytes = characters::bytes_at(text, at);
    const characters::Character character = characters::character_at(text, at);
    at += bytes.size();
    if (character.bytes != 0 && character.code <= kLargest && !is_stand_in(character.code)) {
      out.text += bytes;
      continue;
    }
    const auto code = stand_in(bytes, end);
    out.text += utf8(code.value_or(kUnknown));
    out.whole = out.whole && code;
  }
  return out;
}

}  // namespace

FieldText for_field(std::string_view text) { return with_stand_ins(text, kEndStandIn); }

std::string for_drawing(std::string_view text) {
  return with_stand_ins(text, (kFirstStandIn + kEndStandIn) / 2).text;
}

bool draws_as_it_is(std::string_view text) {
  constexpr unsigned char kStandIns = 0xEA, kFourBytes = 0xF0;  // UTF-8 lead bytes
  return std::none_of(text.begin(), text.end(), [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte == kStandIns || byte >= kFourBytes;
  });
}

std::string stand_in_code(std::uint32_t stand_in) {
  const std::size_t place = stand_in - kFirstStandIn;
  if (place >= table().bytes.size()) return "";
  const std::string& bytes = table().bytes[place];
  const characters::Character character = characters::character_at(bytes, 0);
  const bool whole = character.bytes != 0;
  const char32_t code = whole ? character.code : static_cast<unsigned char>(bytes[0]);
  const std::size_t digits = !whole ? 2 : code <= kLargest ? 4 : 6;
  std::string out;
  for (std::size_t i = digits; i-- > 0;) out += "0123456789ABCDEF"[code >> (4 * i) & 0xF];
  return out;
}

std::string from_field(std::string_view shown) {
  std::string out;
  out.reserve(shown.size());
  for (std::size_t at = 0; at < shown.size();) {
    const std::string_view bytes = characters::bytes_at(shown, at);
    const char32_t code = characters::character_at(shown, at).code;
    at += bytes.size();
    const std::size_t place = is_stand_in(code) ? code - kFirstStandIn : std::string::npos;
    out += place < table().bytes.size() ? std::string_view(table().bytes[place]) : bytes;
  }
  return out;
}

std::uint32_t for_field(std::uint32_t typed) {
  if (typed <= kLargest && !is_stand_in(typed)) return typed;
  return stand_in(utf8(typed)).value_or(0);
}

}  // namespace ui
