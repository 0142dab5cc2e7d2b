#include <algorithm>

#include "app/checking/drawn/occurrence.h"
#include "app/teaching/exercises/makers.h"

namespace exercises {

drawn::Drawing forked_logs(raft::Rng& rng, std::uint64_t level) {
  struct Size {
    std::size_t least_nodes, most_nodes, entries, terms;
  };
  constexpr std::array<Size, 3> kSizes = {{{3, 4, 5, 4}, {4, 5, 6, 5}, {5, 7, 8, 7}}};
  const Size size = kSizes[static_cast<std::size_t>(level - 1)];
  // Each term's leader builds on a beginning of an earlier log, and mostly on a long one.
  std::vector<drawn::Log> branches{{}};
  const std::size_t terms = size.terms - pick(rng, 2);
  for (std::uint64_t term = 1; term <= terms; ++term) {
    if (term > 1 && rng.chance(1, 6)) continue;
    drawn::Log log =
        branches[branches.size() - 1 - pick(rng, std::min<std::size_t>(branches.size(), 2))];
    log.resize(std::min(log.size() - pick(rng, std::min<std::size_t>(log.size() + 1, 3)),
                        size.entries - 1));
    log.resize(std::min(log.size() + 1 + pick(rng, 3), size.entries), {term});
    branches.push_back(std::move(log));
  }
  std::vector<drawn::Log> logs(size.least_nodes +
                               pick(rng, size.most_nodes - size.least_nodes + 1));
  for (drawn::Log& log : logs) {
    log = branches[1 + pick(rng, branches.size() - 1)];
    if (rng.chance(1, 2))
      log.resize(log.size() - pick(rng, std::min<std::size_t>(log.size() + 1, 3)));
  }
  return drawn::with_logs(logs);
}

std::optional<drawn::Drawing> occurring_logs(raft::Rng& rng, std::uint64_t level) {
  drawn::Drawing drawing = forked_logs(rng, level);
  if (!drawn::surely_occurs(drawing)) return std::nullopt;
  return drawing;
}

}  // namespace exercises
