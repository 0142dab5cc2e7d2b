// Says in one sentence what happens in a point, with its nodes and values.
#pragma once

#include "app/support/words/phrase.h"
#include "app/teaching/story/points/point.h"

namespace story {

words::Phrase sentence_of(const Point& point);

}  // namespace story
