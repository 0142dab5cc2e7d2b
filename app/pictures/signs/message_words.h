// Gives a message its word: "vote?", "entry 5", "has 5", "not the leader". The pictures and the
// lists of messages all take it from here.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "app/pictures/signs/content.h"
#include "app/simulation/cluster/view.h"

namespace picture {

inline constexpr std::size_t kShortText = 16;
// Returns the text if it is short enough for a token, a cell or a laptop, or else "".
std::string if_short(std::string text, std::size_t most_columns = kShortText);

// Returns the message without its place, and without the command of its entry. It is a dot if it
// neither asks nor refuses, and tells its receiver nothing new. With `even_routine`, such a message
// has a word, too.
Message worded_message(const sim::ClusterView& view, const sim::MessageView& message,
                       bool even_routine);
// The same without the run, which only the words of a client's request and answer need.
Message worded_message(const sim::MessageView& message);
// The same for a message of which only the fact of its sending, arrival or loss is left.
Message worded_message(const sim::Fact& fact, bool even_routine);

// What a client hears if its request is carried out: "done", or the value that it has asked for.
// `output` and `rows` are those of sim::RequestView.
words::Phrase answer_words(const sim::Request& request, const std::optional<std::string>& output,
                           std::size_t rows);
// Why a node turns a client away, such as "not the leader". `request` is null if it is not known.
words::Phrase refusal_words(kv::ErrorKind error, const sim::Request* request = nullptr);

}  // namespace picture
