// Errors that can be shown in any language. Such an Error has its English message, like any other,
// and also keeps the phrase from which the message was made.
#pragma once

#include <string>

#include "app/support/words/phrase.h"
#include "raft/result.h"

namespace words {

// `brief` is for a narrow column, such as "n2 is halted" without the reason. It may be left out.
Error error_of(Code code, const Phrase& sentence);
Error error_of(Code code, const Phrase& sentence, const Phrase& brief);
// Returns an error with the code kInvalidArgument.
Error invalid(const Phrase& sentence);
// Puts a place such as "run.scenario:3:1" before the message. The phrases stay without the place.
Error at_place(const std::string& place, Error error);

// Returns the error's sentence. For an error that was made from a string, that is its message.
Phrase sentence_of(const Error& error);
// Returns the whole message, with its sentence in the user's language.
std::string text_of(const Error& error);
// Returns an empty phrase if the error has no brief form.
Phrase brief_of(const Error& error);

}  // namespace words
