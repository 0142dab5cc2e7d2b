#include "app/simulation/cluster/digest.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <bit>
#include <cstring>

namespace sim {

struct DigestBuilder::Hash {
  XXH3_state_t state;
};

// The buffer stays uninitialised, because clearing it would take longer than most digests do.
// NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init)
DigestBuilder::DigestBuilder() {}
DigestBuilder::~DigestBuilder() = default;

void DigestBuilder::flush() {
  if (!hash_) {
    hash_.reset(new Hash);  // NOLINT(modernize-make-unique): make_unique would zero the state
    XXH3_INITSTATE(&hash_->state);
    XXH3_128bits_reset(&hash_->state);
  }
  XXH3_128bits_update(&hash_->state, buffer_.data(), used_);
  used_ = 0;
}

void DigestBuilder::number(std::uint64_t value) {
  if (used_ + 8 > buffer_.size()) flush();
  if constexpr (std::endian::native == std::endian::little) {
    std::memcpy(buffer_.data() + used_, &value, 8);
    used_ += 8;
  } else {
    for (unsigned shift = 0; shift < 64; shift += 8) {
      buffer_[used_++] = static_cast<unsigned char>(value >> shift);
    }
  }
}

void DigestBuilder::text(std::string_view bytes) {
  number(bytes.size());
  if (bytes.empty()) return;  // its data() may be null, which memcpy() forbids
  if (bytes.size() <= buffer_.size() - used_) {
    std::memcpy(buffer_.data() + used_, bytes.data(), bytes.size());
    used_ += bytes.size();
    return;
  }
  flush();
  XXH3_128bits_update(&hash_->state, bytes.data(), bytes.size());
}

Digest DigestBuilder::finish() {
  // Input that fits in the buffer needs no streaming hash. The digest is the same.
  if (!hash_) {
    const XXH128_hash_t hash = XXH3_128bits(buffer_.data(), used_);
    return {hash.high64, hash.low64};
  }
  flush();
  const XXH128_hash_t hash = XXH3_128bits_digest(&hash_->state);
  return {hash.high64, hash.low64};
}

std::string Digest::text() const {
  constexpr std::string_view kDigits = "0123456789abcdef";
  std::string out;
  for (const std::uint64_t half : {high, low}) {
    for (unsigned shift = 64; shift > 0; shift -= 4) out += kDigits[(half >> (shift - 4)) & 0xF];
  }
  return out;
}

}  // namespace sim
