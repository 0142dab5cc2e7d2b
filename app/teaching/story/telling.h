// The title and the text of a drafted step. Every sentence comes from the run.
#pragma once

#include "app/support/words/phrase.h"
#include "app/teaching/story/passage.h"

namespace story {

struct Told {
  words::Phrase title{}, text{};
};
// Tells what happens in the span, and how things stand at its end. The title names something that
// the last picture still shows. Moves the session. Errors: those of Session::seek().
Result<Told> tell(Played& played, const Span& span);

// Tells a headline without its outcome: "The leader n3 crashes."
words::Phrase deed_words(const Passage& passage, const Headline& headline);
// Tells how a request has ended, or that it has not.
words::Phrase outcome_words(const sim::RequestView& request);

}  // namespace story
