// A flat hash map from 64-bit keys (not 0) to 32-bit values, for many millions of entries.
#pragma once

#include <cstdint>
#include <vector>

namespace explore {

// A hash function: inputs that differ in a few bits give very different results.
constexpr std::uint64_t mixed(std::uint64_t value) {
  value ^= value >> 32;
  value *= 0xd6e8feb86659fd93u;
  value ^= value >> 32;
  value *= 0xd6e8feb86659fd93u;
  return value ^ value >> 32;
}

class NumberMap {
 public:
  static constexpr std::uint32_t kNone = UINT32_MAX;

  std::uint32_t find(std::uint64_t key) const {
    if (keys_.empty()) return kNone;
    for (std::size_t i = mixed(key) & mask();; i = (i + 1) & mask()) {
      if (keys_[i] == key) return values_[i];
      if (keys_[i] == 0) return kNone;
    }
  }
  // REQUIRES: the key is not in the map.
  void insert(std::uint64_t key, std::uint32_t value) {
    if (keys_.empty() || 3 * ++size_ > 2 * keys_.size()) grow();
    put(key, value);
  }
  std::uint64_t bytes() const { return keys_.size() * 12; }

 private:
  std::size_t mask() const { return keys_.size() - 1; }
  void put(std::uint64_t key, std::uint32_t value) {
    std::size_t i = mixed(key) & mask();
    while (keys_[i] != 0) i = (i + 1) & mask();
    keys_[i] = key;
    values_[i] = value;
  }
  void grow() {
    const std::vector<std::uint64_t> keys = std::move(keys_);
    const std::vector<std::uint32_t> values = std::move(values_);
    keys_.assign(keys.empty() ? 1024 : 2 * keys.size(), 0);
    values_.assign(keys_.size(), 0);
    for (std::size_t i = 0; i < keys.size(); ++i) {
      if (keys[i] != 0) put(keys[i], values[i]);
    }
  }

  std::vector<std::uint64_t> keys_;
  std::vector<std::uint32_t> values_;
  std::size_t size_ = 0;
};

}  // namespace explore
