// Tells a violation, which is the climax of a draft. All functions take a headline of that kind.
#pragma once

#include "app/support/words/phrase.h"
#include "app/teaching/story/passage.h"

namespace story {

words::Phrase violation_title(const Passage& passage, const Headline& violation);
words::Phrase violation_words(const Passage& passage, const Headline& violation);
// True if a get has returned a value that an earlier request shows to be out of date.
bool is_stale_read(const Passage& passage, const Headline& violation);

}  // namespace story
