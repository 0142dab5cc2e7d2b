#include "app/support/files/utf16.h"

#include <utf8/unchecked.h>

#include <iterator>

namespace files {

Encoding encoding_of(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE")) return Encoding::kLittleEndian;
  return bytes.starts_with("\xFE\xFF") ? Encoding::kBigEndian : Encoding::kBytes;
}

std::string decoded(std::string bytes) {
  const Encoding encoding = encoding_of(bytes);
  if (encoding == Encoding::kBytes) return bytes;
  // The library trusts the first half of a pair, but turns a lone second half into invalid UTF-8.
  constexpr char16_t kFirstHalf = 0xD800, kSecondHalf = 0xDC00, kHalfBits = 0xFC00;
  const std::size_t high = encoding == Encoding::kLittleEndian ? 1 : 0;
  const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(bytes[at]); };
  std::u16string units;
  for (std::size_t i = 0; i + 1 < bytes.size(); i += 2)
    units += static_cast<char16_t>(byte(i + high) << 8 | byte(i + 1 - high));
  for (std::size_t i = 0; i < units.size(); ++i) {
    if ((units[i] & kHalfBits) == kFirstHalf && (units[i + 1] & kHalfBits) != kSecondHalf)
      units[i] = kSecondHalf;
  }
  if (bytes.size() % 2 != 0) units += kSecondHalf;
  std::string text;
  utf8::unchecked::utf16to8(units.begin(), units.end(), std::back_inserter(text));
  return text;
}

std::string encoded(std::string_view text, Encoding encoding) {
  if (encoding == Encoding::kBytes) return std::string(text);
  std::string valid, bytes;
  utf8::unchecked::replace_invalid(text.begin(), text.end(), std::back_inserter(valid));
  std::u16string units;
  utf8::unchecked::utf8to16(valid.begin(), valid.end(), std::back_inserter(units));
  const int first = encoding == Encoding::kLittleEndian ? 0 : 8;
  for (const char16_t unit : units)
    bytes += {static_cast<char>(unit >> first), static_cast<char>(unit >> (8 - first))};
  return bytes;
}

}  // namespace files
