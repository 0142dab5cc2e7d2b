// The title and the text of a drafted step. They are the wall's words for the decision that the
// step shows (presenting/news.h), and for the situation that it leaves.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/support/words/phrase.h"
#include "app/teaching/lesson/outline/turns.h"

namespace story {

struct Told {
  words::Phrase title{};
  words::Phrase deeds{};     // what has happened, if the title says something else
  words::Phrase reason{};    // explains the title
  words::Phrase standing{};  // how the cluster stands now, which may answer a question
  words::Phrase around{};    // the commands before and after the title's event
  std::string focus{};       // as in a `focus` block
  std::uint64_t event = 0;   // that the title tells; 0: it only says how things stand
  words::Phrase notes{};     // for the lecturer

  words::Phrase text(bool is_discreet = false) const;
};
// Tells the decision of this event, and all commands of the span. Without an event, it takes the
// latest decision that the last picture still shows. Moves the session. Errors: those of
// Session::seek().
Result<Told> tell(Played& played, const Span& span, std::optional<std::uint64_t> event = {});

// Tells a command without its outcome: "n3 crashes."
words::Phrase deed_words(const Played& played, const Decided& command);

}  // namespace story
