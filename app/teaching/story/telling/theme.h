// Says what a run is about, and what a class should take from it.
#pragma once

#include <utility>

#include "app/support/words/phrase.h"
#include "app/teaching/story/played/played.h"

namespace story {

struct Theme {
  words::Phrase title{}, question{};  // they do not tell how the run ends
  words::Phrase answer{}, because{};  // empty if it is about a mistake
};

// Moves the session. Errors: those of Session::seek().
Result<Theme> theme_of(Played& played);
// Returns the rule that a lost disk shows, and its reason.
std::pair<words::Phrase, words::Phrase> disk_moral();

}  // namespace story
