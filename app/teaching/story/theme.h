// Says what a run is about, without telling how it ends.
#pragma once

#include "app/support/words/phrase.h"
#include "app/teaching/story/played.h"

namespace story {

struct Theme {
  words::Phrase title{}, question{};
};

// Moves the session. Errors: those of Session::seek().
Result<Theme> theme_of(Played& played);

}  // namespace story
