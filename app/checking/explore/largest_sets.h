// Keeps sets of small numbers under keys. Of the sets of one key, it keeps only those that no other
// includes. The table is split into parts, so that several threads can add at once if no two of
// them use the same part.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

namespace explore {

// A set with a bit for each number. Missing words count as zeros.
using Bits = std::span<const std::uint32_t>;

class LargestSets {
 public:
  static std::size_t part_of(std::uint64_t key) { return key >> 58; }

  // Prefetches the memory that a question about this key reads first.
  void prepare(std::uint64_t key) const;
  // True if a set of this key includes `set`.
  bool includes(std::uint64_t key, Bits set) const;
  // True if `set` itself is kept.
  bool has(std::uint64_t key, Bits set) const;
  // Adds `set`, and drops the sets that it includes. REQUIRES: key != 0, and !includes(key, set).
  void add(std::uint64_t key, Bits set);
  std::uint64_t bytes() const;

 private:
  // The sets of one key, in one block of memory: a word with their count and width, then the sets.
  class Family {
   public:
    Family() = default;
    // Copies the sets of `old` that `set` does not include, and adds `set`.
    Family(const Family& old, Bits set);
    std::size_t count() const { return words_ == nullptr ? 0 : words_[0] >> kWidthBits; }
    Bits operator[](std::size_t i) const { return {&words_[1 + i * width()], width()}; }
    std::uint64_t bytes() const { return words_ == nullptr ? 0 : 12 + 4 * count() * width(); }

   private:
    static constexpr unsigned kWidthBits = 12;
    std::size_t width() const { return words_ == nullptr ? 0 : words_[0] % (1u << kWidthBits); }
    std::unique_ptr<std::uint32_t[]> words_;
  };
  struct Place {
    std::uint64_t key = 0;  // 0: free
    Family sets;
  };
  struct Part {
    std::vector<Place> places = std::vector<Place>(16);
    std::uint64_t keys = 0;
    std::uint64_t bytes = 0;  // of the families

    std::size_t first(std::uint64_t key) const {
      return (key >> 16 & 0xFFFFFFFF) * places.size() >> 32;
    }
    // Returns the place of the key, or else the free place where it belongs.
    std::size_t find(std::uint64_t key) const;
    void grow();
  };
  const Family& sets_of(std::uint64_t key) const;

  std::array<Part, 64> parts_;
};

}  // namespace explore
