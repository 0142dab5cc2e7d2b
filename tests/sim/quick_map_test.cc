#include "app/simulation/cluster/quick_map.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

#include "raft/rng.h"

namespace sim {
namespace {

TEST(QuickMap, BehavesLikeAMapThroughCopiesAndErasures) {
  using Quick = QuickMap<std::uint64_t, std::uint64_t, std::identity, 4>;
  Quick quick;
  std::map<std::uint64_t, std::uint64_t> plain;
  raft::Rng rng(7);
  for (std::uint64_t step = 0; step < 5000; ++step) {
    const std::uint64_t key = rng.below(12);
    ASSERT_EQ(quick.contains(key), plain.contains(key)) << step;
    const std::uint64_t what = rng.below(4);
    if (what == 0) {
      quick[key] = plain[key] = step;
    } else if (what == 1) {
      quick.add(key, std::uint64_t{step});
      plain.try_emplace(key, step);
    } else if (what == 2 && plain.erase(key) > 0) {
      quick.erase(quick.find(key));
    } else if (what == 3) {
      Quick copy = quick;
      copy[key] = 0;  // this must not reach the original
      if (rng.below(2) == 0) continue;
      plain[key] = 0;
      quick = std::move(copy);
    }
    ASSERT_TRUE(std::equal(quick.begin(), quick.end(), plain.begin(), plain.end())) << step;
  }
}

}  // namespace
}  // namespace sim
