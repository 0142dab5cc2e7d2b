// Many worlds in little memory, for the worlds that wait to be expanded.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "app/checking/explore/world.h"

namespace explore {

// A list of worlds (cluster states). Each number takes a byte for each seven bits that it needs.
class Worlds {
 public:
  Worlds() = default;
  explicit Worlds(const Bounds& bounds) : nodes_(bounds.nodes) {}

  std::size_t count() const { return count_; }
  std::size_t end() const { return bytes_.size(); }
  std::uint64_t bytes() const { return bytes_.capacity(); }
  void shrink() { bytes_.shrink_to_fit(); }

  void add(const World& world) {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init): only the written bytes are read
    std::array<std::uint8_t, 2 * sizeof(World)> packed;
    std::uint8_t* to = packed.data();
    const auto put = [&to](std::uint64_t value) {
      for (; value >= kMore; value >>= 7) *to++ = static_cast<std::uint8_t>(value | kMore);
      *to++ = static_cast<std::uint8_t>(value);
    };
    std::uint64_t counts = 0;
    for (std::size_t i = 0; i < kCounts.size(); ++i) {
      counts |= std::uint64_t{world.*kCounts[i]} << (4 * i);
    }
    put(counts);
    each_number(world, put);
    bytes_.insert(bytes_.end(), packed.data(), to);
    ++count_;
  }
  // Copies one world from another list.
  void add(const Worlds& other, std::size_t from, std::size_t end) {
    bytes_.insert(bytes_.end(), other.bytes_.data() + from, other.bytes_.data() + end);
    ++count_;
  }
  // Reads the world that starts at `at`, and moves `at` to the next.
  void read(std::size_t& at, World& out) const {
    const std::uint8_t* from = bytes_.data() + at;
    const auto get = [&from]<class Number>(Number& number) {
      std::uint64_t value = 0;
      unsigned shift = 0;
      for (; *from >= kMore; shift += 7) value |= (*from++ - kMore) << shift;
      number = static_cast<Number>(value | std::uint64_t{*from++} << shift);
    };
    std::uint64_t counts = 0;
    get(counts);
    for (std::size_t i = 0; i < kCounts.size(); ++i) out.*kCounts[i] = counts >> (4 * i) & 0xF;
    each_number(out, get);
    at = static_cast<std::size_t>(from - bytes_.data());
  }

 private:
  static constexpr std::uint64_t kMore = 0x80;  // the bit that says that another byte follows
  // These share one number, with four bits each. Those that are mostly 0 come last.
  static constexpr std::array kCounts = {&World::crashes,   &World::answered,    &World::campaigns,
                                         &World::writes,    &World::duplicates,  &World::changes,
                                         &World::transfers, &World::compactions, &World::reads};

  // Visits all other fields of a world that are in use.
  template <class AnyWorld, class Visit>
  void each_number(AnyWorld& world, const Visit& visit) const {
    for (std::uint64_t i = 0; i < nodes_; ++i) visit(world.members[i]);
    visit(world.applied);
    visit(world.commits);
    visit(world.leaders);
    visit(world.answered_before);
    visit(world.messages);
    for (std::uint16_t i = 0; i < world.messages; ++i) visit(world.in_flight[i]);
  }

  std::uint64_t nodes_ = 0;
  std::size_t count_ = 0;
  std::vector<std::uint8_t> bytes_;
};

}  // namespace explore
