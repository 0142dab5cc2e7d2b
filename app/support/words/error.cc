#include "app/support/words/error.h"

#include <memory>

struct ErrorWording {
  words::Phrase sentence, brief;
};

namespace words {

Error error_of(Code code, const Phrase& sentence) { return error_of(code, sentence, {}); }

Error error_of(Code code, const Phrase& sentence, const Phrase& brief) {
  return {code, sentence.english(), std::make_shared<ErrorWording>(ErrorWording{sentence, brief})};
}

Error invalid(const Phrase& sentence) { return error_of(Code::kInvalidArgument, sentence); }

Error at_place(const std::string& place, Error error) {
  if (!error.wording) error = error_of(error.code, sentence_of(error));
  error.message.insert(0, place + ": ");
  return error;
}

Phrase sentence_of(const Error& error) {
  return error.wording ? error.wording->sentence : Phrase::as_is(error.message);
}

std::string text_of(const Error& error) {
  const Phrase sentence = sentence_of(error);
  const std::string english = sentence.english();
  std::string message = error.message;
  const std::size_t at = message.rfind(english);
  return at == std::string::npos ? message : message.replace(at, english.size(), sentence.text());
}

Phrase brief_of(const Error& error) { return error.wording ? error.wording->brief : Phrase(); }

}  // namespace words
