// A hash of a text. The hash of two joined texts can be computed from their hashes, so the time for
// an append does not depend on the length of the old value. Collisions are very unlikely.
#pragma once

#include <compare>
#include <cstdint>
#include <string_view>

namespace check {

struct Fingerprint {
  // Both are 0 for an absent value. The empty text has a different hash.
  std::uint64_t first = 0, second = 0;
  auto operator<=>(const Fingerprint&) const = default;
};

Fingerprint fingerprint_of(std::string_view text);
// Returns the fingerprint of `text` followed by `added`. `length` is the size of `added` in bytes.
Fingerprint joined(const Fingerprint& text, const Fingerprint& added, std::uint64_t length);

}  // namespace check
