// What cards and slides say about a point.
#pragma once

#include <utility>

#include "app/support/words/phrase.h"
#include "app/teaching/story/points/point.h"

namespace story {

struct PointWords {
  words::Phrase title{};     // of the card: "A read returns a stale value"
  words::Phrase sentence{};  // "n1 answers x=1 after the write x=3 has succeeded."
  words::Phrase name{};      // for the tape: "stale read". It is singular, and fits after "The"
  // For the first slide. They do not say how the run ends.
  words::Phrase topic{}, question{};
  // For the slide that shows the point: a rule of Raft as a headline, and its reason.
  words::Phrase moral{}, because{};
  words::Phrase deck_title{};  // "Raft:" and the topic
};
PointWords words_of(const Point& point);

// Returns the rule that a lost disk shows, and its reason.
std::pair<words::Phrase, words::Phrase> disk_moral();

}  // namespace story
