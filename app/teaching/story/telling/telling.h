// The title and the text of a drafted step. Every sentence comes from the run.
#pragma once

#include <cstdint>
#include <string>

#include "app/support/words/phrase.h"
#include "app/teaching/story/played/passage.h"

namespace story {

// What the last sentence of a text lets a reader foresee.
enum class Hint : std::uint8_t { kCommits, kElections, kWhyItWaits };

struct Told {
  words::Phrase title{};
  words::Phrase deeds{};     // the commands before the title's event
  words::Phrase others{};    // later commands, and other requests if the title is about a request
  words::Phrase reason{};    // explains the title
  words::Phrase discreet{};  // the reason without what may answer a question
  Hint hint = Hint::kCommits;
  std::string focus{};    // as in a `focus` block
  bool quiet = false;     // nothing new happens, so the title only says how things stand
  words::Phrase notes{};  // for the lecturer

  words::Phrase text(bool is_discreet = false) const;
};
// Tells the weightiest point of the span that the last picture still shows, why it happens, and all
// commands. Moves the session. Errors: those of Session::seek().
Result<Told> tell(Played& played, const Span& span);

// Tells a command without its outcome: "The leader n3 crashes."
words::Phrase deed_words(const Passage& passage, const Headline& command);
// The same, but elections that start together get one sentence. It stands for the first of their
// commands, and the others get none.
words::Phrase joint_deed_words(const Passage& passage, const Headline& command);

}  // namespace story
