// Fits a headline into the class picture.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/explaining/explain/situation.h"
#include "app/pictures/signs/content.h"
#include "app/simulation/cluster/view.h"

namespace presenting {

class Deck;

inline picture::Clock clock_of(const sim::ClusterView& view, bool runs) {
  return {view.position.at.millis / 1000, runs};
}

// Returns the headline with as many of its sentences as fit beside the content's counts.
picture::Words words_for_class(const explain::Headline& headline,
                               const std::vector<std::string>& names,
                               const picture::Content& content);

// Changes the words of a press for its run-up. A question or a claim is about the picture at the
// end of the run-up, and the run gives an answer before the words do.
void hold_back_words(const Deck& deck, std::size_t press, picture::Words& words);

}  // namespace presenting
