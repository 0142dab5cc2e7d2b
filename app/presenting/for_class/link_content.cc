// Finds the links between nodes that are slow or lossy.
#include "app/presenting/for_class/content_parts.h"

namespace presenting {

void add_troubled_links(const sim::ClusterView& view, picture::Content& content) {
  for (const sim::LinkView& link : view.links) {
    const picture::TroubledLink troubled{.from = link.from.node,
                                         .to = link.to.node,
                                         .lossy = link.quality.loss.numerator > 0,
                                         .slow = link.quality.delay.high > sim::kHealthyDelay};
    if (!link.cut && (troubled.lossy || troubled.slow) && troubled.from != troubled.to &&
        content.node(troubled.from) != nullptr && content.node(troubled.to) != nullptr)
      content.troubled_links.push_back(troubled);
  }
}

}  // namespace presenting
