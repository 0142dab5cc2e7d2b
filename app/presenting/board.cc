#include "app/presenting/board.h"

#include <numeric>

namespace presenting {

bool set_shares(std::vector<picture::Option>& options, const std::vector<std::uint64_t>& votes,
                std::optional<float> picture::Option::*share) {
  const std::uint64_t all = std::accumulate(votes.begin(), votes.end(), std::uint64_t{0});
  if (all == 0 || votes.size() != options.size()) return false;
  for (std::size_t i = 0; i < votes.size(); ++i)
    options[i].*share = static_cast<float>(votes[i]) / static_cast<float>(all);
  return true;
}

}  // namespace presenting
