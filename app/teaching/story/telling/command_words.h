// Tells what a command asks for, in words that need no knowledge of the scenario language.
#pragma once

#include <string>

#include "app/support/words/phrase.h"
#include "app/teaching/lesson/outline/shortened.h"

namespace story {

struct CommandWords {
  words::Phrase title{}, sentence{};
  words::Phrase meaning{};  // explains a mistake or an option
};

// `line` is a command as scenario::print() writes it. A command may have no effect, so the sentence
// never claims one. Requests and changes of the links are only quoted: the run tells them better.
CommandWords command_words(const std::string& line);

}  // namespace story
