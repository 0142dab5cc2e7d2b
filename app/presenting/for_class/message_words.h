// Gives a message its word: "vote?", "entry 5", "has 5", "not the leader". The pictures and the lists
// of messages all take it from here.
#pragma once

#include "app/pictures/signs/content.h"
#include "app/simulation/cluster/view.h"

namespace presenting {

// Returns the message without its place. It is a dot if it neither asks nor refuses, and tells its
// receiver nothing new. With `even_routine`, such a message has a word, too.
picture::Message worded_message(const sim::ClusterView& view, const sim::MessageView& message,
                                bool even_routine);
// The same for a message of which only the fact of its sending, arrival or loss is left.
picture::Message worded_message(const sim::Fact& fact, bool even_routine);

// What a client hears if its request is carried out: "done", or the value that it has asked for.
// `output` and `rows` are those of sim::RequestView.
words::Phrase answer_words(const sim::Request& request, const std::optional<std::string>& output,
                           std::size_t rows);
// Why a node turns a client away, such as "not the leader".
words::Phrase refusal_words(kv::ErrorKind error);

}  // namespace presenting
