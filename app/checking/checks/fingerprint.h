// Texts as numbers that can be joined without the texts: the state of a key to which a hundred
// thousand pieces were appended costs as much as an empty one. Two texts that differ have the same
// numbers as good as never.
#pragma once

#include <compare>
#include <cstdint>
#include <string_view>

namespace check {

struct Fingerprint {
  std::uint64_t first = 0, second = 0;  // 0, 0: there is no text, not even an empty one
  auto operator<=>(const Fingerprint&) const = default;
};

Fingerprint fingerprint_of(std::string_view text);
// Of the text with another behind it, which has `length` bytes.
Fingerprint joined(const Fingerprint& text, const Fingerprint& added, std::uint64_t length);

}  // namespace check
