// The parser's messages are English strings. These functions turn the common ones into phrases that
// zh.txt translates. Any other message stays as it is.
#pragma once

#include <string_view>

#include "app/support/words/phrase.h"

namespace script {

// Takes what the parser has expected, such as "a client, such as c1".
words::Phrase expectation_words(std::string_view english);
// Takes a whole message.
words::Phrase parser_message_words(std::string_view english);

}  // namespace script
