// Finds the links between nodes that are slow, lossy or fast.
#include <algorithm>
#include "app/presenting/for_class/content_parts.h"

namespace presenting {

void add_troubled_links(const sim::ClusterView& view, const Subject& subject,
                        picture::Content& content) {
  sim::Duration slowest;  // of the links' least delays
  for (const sim::LinkView& link : view.links) slowest = std::max(slowest, link.quality.delay.low);
  for (const sim::LinkView& link : view.links) {
    const picture::TroubledLink troubled{
        .from = link.from.node,
        .to = link.to.node,
        .lossy = link.quality.loss.numerator > 0,
        .slow = link.quality.delay.high > sim::kHealthyDelay,
        .fast = subject.fast_links && link.quality.delay.high < slowest};
    if (!link.cut && (troubled.lossy || troubled.slow || troubled.fast) &&
        troubled.from != troubled.to && content.node(troubled.from) != nullptr &&
        content.node(troubled.to) != nullptr)
      content.troubled_links.push_back(troubled);
  }
}

}  // namespace presenting
