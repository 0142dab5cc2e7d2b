// People often draw only the logs that matter, such as those of a leader and one follower. Such
// logs may need the votes of nodes that are not drawn.
#pragma once

#include "app/checking/drawn/drawing.h"

namespace drawn {

// Adds nodes until the logs can occur. Their logs are empty, or else copies of the most up-to-date
// one. Returns nullopt if that does not help within the limit on nodes.
std::optional<Drawing> larger_cluster(const Drawing& drawing);
// Says which nodes `larger` has added.
words::Phrase larger_cluster_words(const Drawing& drawing, const Drawing& larger);

}  // namespace drawn
