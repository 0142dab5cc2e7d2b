// The words for an obstacle in a headline, which describes the whole picture.
#pragma once

#include "app/simulation/analysis/reach.h"
#include "app/support/words/phrase.h"

namespace explain {

// Works like obstacle_words(), but names no single link if all links are as slow or as lossy.
words::Phrase obstacle_in_network(const sim::ClusterView& view, const analysis::Obstacle& obstacle);

}  // namespace explain
