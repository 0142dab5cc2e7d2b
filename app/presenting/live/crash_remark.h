// Explains why a crash has lowered a number in the picture.
#pragma once

#include "app/presenting/news.h"
#include "app/support/words/phrase.h"

namespace presenting {

// Returns an empty phrase unless the news is a crash that has set a commit index back.
words::Phrase crash_remark(const News& news);

}  // namespace presenting
