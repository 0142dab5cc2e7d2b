#include "app/explaining/explain/network_words.h"

#include <algorithm>

#include "app/explaining/explain/obstacle_words.h"

namespace explain {

words::Phrase obstacle_in_network(const sim::ClusterView& view,
                                  const analysis::Obstacle& obstacle) {
  const bool is_slow = obstacle.kind == analysis::Obstacle::Kind::kSlowLink;
  const auto is_alike = [is_slow](const sim::LinkView& link) {
    return link.from.client != 0 || link.to.client != 0 ||
           (is_slow ? link.quality.delay.high > sim::kHealthyDelay
                    : link.quality.loss.numerator > 0);
  };
  if ((!is_slow && obstacle.kind != analysis::Obstacle::Kind::kLossy) ||
      !std::all_of(view.links.begin(), view.links.end(), is_alike))
    return obstacle_words(obstacle);
  return is_slow ? words::phrase("all links are slow")
                 : words::phrase("all links lose some messages");
}

}  // namespace explain
