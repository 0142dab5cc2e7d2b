#include "app/simulation/analysis/facts.h"

#include <algorithm>
#include <iterator>

namespace analysis {

const Fact* find_fact(const std::deque<Fact>& facts, std::uint64_t id) {
  if (facts.empty() || id < facts.front().id) return nullptr;
  // The ids are nearly always consecutive, so try the direct position before searching.
  const std::uint64_t place = id - facts.front().id;
  if (place < facts.size() && facts[static_cast<std::size_t>(place)].id == id)
    return &facts[static_cast<std::size_t>(place)];
  const Fact& found = *std::prev(fact_after(facts, id));
  return found.id == id ? &found : nullptr;
}

std::deque<Fact>::const_iterator fact_after(const std::deque<Fact>& facts, std::uint64_t id) {
  return std::upper_bound(facts.begin(), facts.end(), id,
                          [](std::uint64_t wanted, const Fact& fact) { return wanted < fact.id; });
}

const Fact* arrival_before(const std::deque<Fact>& facts, std::uint64_t id) {
  constexpr int kLongestChain = 6;
  const Fact* fact = find_fact(facts, id);
  for (int links = 0; fact != nullptr && links < kLongestChain; ++links) {
    if (fact->kind == FactKind::kReceive) return fact;
    fact = fact->cause < fact->id ? find_fact(facts, fact->cause) : nullptr;
  }
  return nullptr;
}

}  // namespace analysis
