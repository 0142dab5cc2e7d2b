// The title and the text of a drafted step. Every sentence comes from the run.
#pragma once

#include <string>

#include "app/support/words/phrase.h"
#include "app/teaching/story/moment.h"
#include "app/teaching/story/played.h"

namespace story {

struct Told {
  std::string title{}, text{};
};
// Tells what happens in the span, and how things stand at its end. The title names something that
// the last picture still shows. Moves the session. Errors: those of Session::seek().
Result<Told> tell(Played& played, const Span& span);

// Tells a headline without its outcome: "The leader n3 crashes."
words::Phrase deed_words(const Played& played, const Headline& headline, const Moment& after);
// Returns "color=red" for a put, and "entry 5" for what has no short name.
words::Phrase entry_name(const raft::Entry& entry);
// Returns "put color=red", shortened.
std::string request_name(const sim::RequestView& request);
// Return "n1, n2 and n3" and "n1, n2 or n3".
words::Phrase all_of(const std::vector<raft::NodeId>& nodes);
words::Phrase one_of(const std::vector<raft::NodeId>& nodes);
// Puts sentences one after the other.
words::Phrase then(const words::Phrase& first, const words::Phrase& second);

}  // namespace story
