#include "app/simulation/checks/fingerprint.h"

namespace check {
namespace {

// A fingerprint is a polynomial modulo a prime. Its coefficients are a leading 1 and then the bytes
// of the text (Karp and Rabin 1987).
constexpr std::uint64_t kPrime = (std::uint64_t{1} << 61) - 1;
constexpr std::uint64_t kFirstBase = 0x1B873593CC9E2D51u;
constexpr std::uint64_t kSecondBase = 0x0E6546B64F1BBCDCu;

constexpr std::uint64_t reduced(std::uint64_t value) {
  value = (value >> 61) + (value & kPrime);
  return value >= kPrime ? value - kPrime : value;
}

// Returns a * b modulo the prime. It splits a and b into halves, because the product has 122 bits.
// REQUIRES: both are below the prime.
constexpr std::uint64_t product(std::uint64_t a, std::uint64_t b) {
  constexpr std::uint64_t kLow31 = (std::uint64_t{1} << 31) - 1;
  constexpr std::uint64_t kLow30 = (std::uint64_t{1} << 30) - 1;
  const std::uint64_t a_high = a >> 31, a_low = a & kLow31;
  const std::uint64_t b_high = b >> 31, b_low = b & kLow31;
  const std::uint64_t middle = a_low * b_high + a_high * b_low;
  return reduced(2 * a_high * b_high + (middle >> 30) + ((middle & kLow30) << 31) + a_low * b_low);
}

constexpr std::uint64_t power(std::uint64_t base, std::uint64_t exponent) {
  std::uint64_t out = 1;
  for (; exponent > 0; exponent /= 2) {
    if (exponent % 2 == 1) out = product(out, base);
    base = product(base, base);
  }
  return out;
}

constexpr std::uint64_t joined_one(std::uint64_t text, std::uint64_t added, std::uint64_t shift) {
  return reduced(product(text, shift) + added + kPrime - shift);
}

}  // namespace

Fingerprint fingerprint_of(std::string_view text) {
  Fingerprint out{1, 1};
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    out.first = reduced(product(out.first, kFirstBase) + byte);
    out.second = reduced(product(out.second, kSecondBase) + byte);
  }
  return out;
}

Fingerprint joined(const Fingerprint& text, const Fingerprint& added, std::uint64_t length) {
  return {joined_one(text.first, added.first, power(kFirstBase, length)),
          joined_one(text.second, added.second, power(kSecondBase, length))};
}

}  // namespace check
