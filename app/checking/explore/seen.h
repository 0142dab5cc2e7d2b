// The set of fingerprints (never 0) of all worlds that a search has seen. It is split into parts,
// so that several threads can add at once if no two of them use the same part.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

namespace explore {

class Seen {
 public:
  static constexpr std::size_t kParts = 64;
  static std::size_t part_of(std::uint64_t fingerprint) { return fingerprint >> 58; }

  bool has(std::uint64_t fingerprint) const {
    const Part& part = parts_[part_of(fingerprint)];
    return !part.places.empty() && part.places[part.find(fingerprint)] != 0;
  }
  // Prefetches the memory that has() will read for this fingerprint.
  void prepare(std::uint64_t fingerprint) const {
    const Part& part = parts_[part_of(fingerprint)];
    if (!part.places.empty()) __builtin_prefetch(&part.places[part.first(fingerprint)]);
  }
  // Returns false if the fingerprint was already in the set.
  bool add(std::uint64_t fingerprint) {
    Part& part = parts_[part_of(fingerprint)];
    // Keep the table at most four fifths full.
    if (5 * (part.size + 1) > 4 * part.places.size()) part.grow();
    const std::size_t i = part.find(fingerprint);
    if (part.places[i] != 0) return false;
    part.places[i] = fingerprint;
    ++part.size;
    return true;
  }
  std::uint64_t size() const {
    std::uint64_t sum = 0;
    for (const Part& part : parts_) sum += part.size;
    return sum;
  }
  std::uint64_t bytes() const {
    std::uint64_t sum = 0;
    for (const Part& part : parts_) sum += part.places.size() * 8;
    return sum;
  }

 private:
  struct Part {
    std::vector<std::uint64_t> places;  // 0: free
    std::size_t size = 0;

    // Returns the first slot to probe. The table's size is not a power of two, so the hash is
    // scaled to that size instead of masked.
    std::size_t first(std::uint64_t fingerprint) const {
      return static_cast<std::size_t>((fingerprint & UINT32_MAX) * places.size() >> 32);
    }
    // Returns the place of the fingerprint, or else the free place where it belongs.
    std::size_t find(std::uint64_t fingerprint) const {
      std::size_t i = first(fingerprint);
      while (places[i] != fingerprint && places[i] != 0) i = i + 1 == places.size() ? 0 : i + 1;
      return i;
    }
    void grow() {
      const std::vector<std::uint64_t> before = std::move(places);
      places.assign(before.empty() ? 64 : before.size() + before.size() / 2, 0);
      for (const std::uint64_t fingerprint : before) {
        if (fingerprint != 0) places[find(fingerprint)] = fingerprint;
      }
    }
  };
  std::array<Part, kParts> parts_;
};

}  // namespace explore
