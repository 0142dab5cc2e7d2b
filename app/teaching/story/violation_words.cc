#include "app/teaching/story/violation_words.h"

#include "app/teaching/story/telling.h"
#include "app/teaching/story/wording.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

Phrase property_title(const Headline& violation) {
  return Phrase::of_key(std::string(check::words_of(violation.property).title));
}

Phrase staleness_words(const sim::RequestView& newer) {
  if (!sim::is_read(newer.request.operation))
    return phrase("The read is stale: “{1}” had succeeded before it began.", request_name(newer));
  return phrase("The read is stale: {1} had read a newer value before it began.",
                client_name(newer.client));
}

}  // namespace

bool is_stale_read(const Passage& passage, const Headline& violation) {
  return violation.newer != 0 &&
         passage.request_of(violation)->request.operation == sim::Operation::kGet;
}

Phrase violation_title(const Passage& passage, const Headline& violation) {
  if (!is_stale_read(passage, violation))
    return phrase("“{1}” is violated", property_title(violation));
  return phrase("“{1}” returns a stale value", request_name(*passage.request_of(violation)));
}

Phrase violation_words(const Passage& passage, const Headline& violation) {
  const sim::RequestView* request = passage.request_of(violation);
  if (request == nullptr)
    return phrase("“{1}” is violated: {2}.", property_title(violation), violation.fact.text);
  Phrase text = outcome_words(*request);
  if (is_stale_read(passage, violation)) {
    const auto newer = static_cast<std::size_t>(violation.newer - 1);
    text = then(text, staleness_words(passage.after.view.requests[newer]));
  } else {
    text = then(text, phrase("No order of the requests explains this answer."));
  }
  if (request->request.read == sim::ReadMode::kLocal) {
    text = then(text, phrase("{1} has answered from its own store, without asking a majority.",
                             request->answered));
  }
  return then(text, phrase("This violates linearizability."));
}

}  // namespace story
