// A hash of a text. The hash of two joined texts can be computed from their hashes, so an append
// takes the same time however long the value already is. Collisions are very unlikely.
#pragma once

#include <compare>
#include <cstdint>
#include <string_view>

namespace check {

struct Fingerprint {
  std::uint64_t first = 0, second = 0;  // both 0: no value; an empty text has another hash
  auto operator<=>(const Fingerprint&) const = default;
};

Fingerprint fingerprint_of(std::string_view text);
// Returns the fingerprint of `text` followed by `added`. `length` is the size of `added` in bytes.
Fingerprint joined(const Fingerprint& text, const Fingerprint& added, std::uint64_t length);

}  // namespace check
