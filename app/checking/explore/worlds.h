// Many worlds in little memory, for the worlds that wait to be expanded.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "app/checking/explore/world.h"

namespace explore {

// A list of worlds (cluster states), packed into 32-bit words. Unused fields take no space.
class Worlds {
 public:
  Worlds() = default;
  explicit Worlds(const Bounds& bounds) : nodes_(bounds.nodes), reads_(bounds.reads > 0) {}

  std::size_t count() const { return count_; }
  std::size_t end() const { return words_.size(); }
  std::uint64_t bytes() const { return words_.capacity() * 4; }
  void shrink() { words_.shrink_to_fit(); }

  void add(const World& world) {
    const auto both = [this](std::uint64_t value) {
      words_.push_back(static_cast<std::uint32_t>(value));
      words_.push_back(static_cast<std::uint32_t>(value >> 32));
    };
    words_.insert(words_.end(), world.members.begin(),
                  world.members.begin() + static_cast<std::ptrdiff_t>(nodes_));
    both(world.applied);
    both(world.commits);
    words_.push_back(world.leaders | world.compactions);  // bits 0-3 of `leaders` are unused
    if (reads_) {
      words_.push_back(packed({world.reads, 0, world.answered, 0}) |
                       std::uint32_t{world.answered_before} << 16);
    }
    words_.push_back(packed({world.crashes, world.duplicates, world.changes, world.transfers}) |
                     std::uint32_t{world.messages} << 16 | std::uint32_t{world.writes} << 24 |
                     std::uint32_t{world.campaigns} << 28);
    words_.insert(words_.end(), world.in_flight.begin(), world.in_flight.begin() + world.messages);
    ++count_;
  }
  // Copies one world from another list.
  void add(const Worlds& other, std::size_t from, std::size_t end) {
    words_.insert(words_.end(), other.words_.begin() + static_cast<std::ptrdiff_t>(from),
                  other.words_.begin() + static_cast<std::ptrdiff_t>(end));
    ++count_;
  }
  // Reads the world that starts at `at`, and moves `at` to the next.
  void read(std::size_t& at, World& out) const {
    const auto both = [&] {
      at += 2;
      return words_[at - 2] | std::uint64_t{words_[at - 1]} << 32;
    };
    for (std::uint64_t i = 0; i < nodes_; ++i) out.members[i] = words_[at++];
    out.applied = both();
    out.commits = both();
    out.leaders = words_[at++];
    out.compactions = out.leaders & 0xF;
    out.leaders -= out.compactions;
    if (reads_) {
      const std::uint32_t reads = words_[at++];
      out.reads = reads & 0xF;
      out.answered = reads >> 8 & 0xF;
      out.answered_before = static_cast<std::uint16_t>(reads >> 16);
    }
    const std::uint32_t counts = words_[at++];
    out.crashes = counts & 0xF;
    out.duplicates = counts >> 4 & 0xF;
    out.changes = counts >> 8 & 0xF;
    out.transfers = counts >> 12 & 0xF;
    out.messages = counts >> 16 & 0xFF;
    out.writes = counts >> 24 & 0xF;
    out.campaigns = static_cast<std::uint8_t>(counts >> 28);
    for (std::uint16_t i = 0; i < out.messages; ++i) out.in_flight[i] = words_[at++];
  }

 private:
  // Packs the numbers into four bits each, lowest first.
  static std::uint32_t packed(const std::array<std::uint8_t, 4>& numbers) {
    std::uint32_t out = 0;
    for (std::size_t i = 0; i < numbers.size(); ++i) out |= std::uint32_t{numbers[i]} << (4 * i);
    return out;
  }

  std::uint64_t nodes_ = 0;
  bool reads_ = false;
  std::size_t count_ = 0;
  std::vector<std::uint32_t> words_;
};

}  // namespace explore
