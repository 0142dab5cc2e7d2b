#include "app/checking/explore/largest_sets.h"

#include <algorithm>
#include <utility>

#include "raft/assert.h"

namespace explore {
namespace {

bool is_within(Bits set, Bits other) {
  for (std::size_t i = 0; i < set.size(); ++i) {
    if ((set[i] & ~(i < other.size() ? other[i] : 0)) != 0) return false;
  }
  return true;
}

}  // namespace

LargestSets::Family::Family(const Family& old, Bits set) {
  const std::size_t wide = std::max(old.width(), set.size());
  std::size_t sets = 1;
  for (std::size_t i = 0; i < old.count(); ++i) sets += is_within(old[i], set) ? 0U : 1U;
  RAFT_ASSERT(wide >> kWidthBits == 0 && sets >> (32 - kWidthBits) == 0);
  words_ = std::make_unique<std::uint32_t[]>(1 + sets * wide);
  words_[0] = static_cast<std::uint32_t>(sets << kWidthBits | wide);
  std::uint32_t* to = words_.get() + 1;
  std::copy_n(set.data(), set.size(), to);
  for (std::size_t i = 0; i < old.count(); ++i) {
    if (is_within(old[i], set)) continue;
    to += wide;
    std::copy_n(old[i].data(), old.width(), to);
  }
}

std::size_t LargestSets::Part::find(std::uint64_t key) const {
  std::size_t i = first(key);
  while (places[i].key != key && places[i].key != 0) i = i + 1 == places.size() ? 0 : i + 1;
  return i;
}

void LargestSets::Part::grow() {
  std::vector<Place> before = std::exchange(places, std::vector<Place>(places.size() * 3 / 2));
  for (Place& place : before) {
    const std::uint64_t key = place.key;
    if (key != 0) places[find(key)] = std::move(place);
  }
}

const LargestSets::Family& LargestSets::sets_of(std::uint64_t key) const {
  const Part& part = parts_[part_of(key)];
  return part.places[part.find(key)].sets;
}

void LargestSets::prepare(std::uint64_t key) const {
  const Part& part = parts_[part_of(key)];
  __builtin_prefetch(&part.places[part.first(key)]);
}

bool LargestSets::includes(std::uint64_t key, Bits set) const {
  const Family& sets = sets_of(key);
  for (std::size_t i = 0; i < sets.count(); ++i) {
    if (is_within(set, sets[i])) return true;
  }
  return false;
}

bool LargestSets::has(std::uint64_t key, Bits set) const {
  const Family& sets = sets_of(key);
  for (std::size_t i = 0; i < sets.count(); ++i) {
    if (is_within(set, sets[i]) && is_within(sets[i], set)) return true;
  }
  return false;
}

void LargestSets::add(std::uint64_t key, Bits set) {
  Part& part = parts_[part_of(key)];
  // Keep the table at most four fifths full.
  if (5 * (part.keys + 1) > 4 * part.places.size()) part.grow();
  Place& place = part.places[part.find(key)];
  if (place.key == 0) ++part.keys;
  part.bytes -= place.sets.bytes();
  place = {key, Family(place.sets, set)};
  part.bytes += place.sets.bytes();
}

std::uint64_t LargestSets::bytes() const {
  std::uint64_t sum = 0;
  for (const Part& part : parts_) sum += part.places.size() * sizeof(Place) + part.bytes;
  return sum;
}

}  // namespace explore
