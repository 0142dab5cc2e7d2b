#include "app/presenting/caption.h"

#include <string>

#include "app/explaining/explain/answers.h"
#include "app/explaining/explain/plain_words.h"
#include "app/explaining/explain/run_words.h"
#include "app/teaching/lesson/walkthrough.h"

namespace presenting {
namespace {

using words::phrase;

// If the event was a client's read, adds the value to the sentence.
void tell_answer(session::Session& session, scene::Told& told) {
  // Continue only if `told` describes the end of a request. All other narrated events have a `why`.
  if (told.what.empty() || !told.why.empty()) return;
  const auto answer = explain::newest_answer(session.view().requests, session.history_known());
  if (!answer || answer->value.empty()) return;
  const sim::RequestView& request =
      session.view().requests[static_cast<std::size_t>(answer->request - 1)];
  if (request.return_event != told.event || !sim::is_read(request.request.operation)) return;
  const std::string client = "c" + std::to_string(answer->client),
                    heard = answer->key + " = " + answer->value;
  const bool stale = answer->verdict == explain::AnswerVerdict::kStale;
  told.what = stale ? phrase("{1} hears {2}, an old value", client, heard)
                    : phrase("{1} hears {2}", client, heard);
  if (stale) told.why = answer->reason;
}

}  // namespace

bool in_hidden_block(std::uint64_t event, const Secrets& secrets) {
  return secrets.unfinished != nullptr && secrets.unfinished->is_hidden(event);
}

words::Narration fact_words(const sim::Fact& fact, const Secrets& secrets) {
  if (fact.kind == sim::FactKind::kCommand && in_hidden_block(fact.event, secrets))
    return {phrase("The lesson reveals this at its end"), {}, "", {}};
  if (secrets.covers.hides(fact)) return {phrase("Hidden until you answer"), {}, "", {}};
  return explain::plain_words(fact);
}

scene::Told caption_of(session::Session& session, const Secrets& secrets) {
  const auto words_of = [&](const sim::Fact& fact) { return fact_words(fact, secrets); };
  const auto hides = [&](const sim::Fact& fact) { return secrets.covers.hides(fact); };
  scene::Told told = secrets.covers.any() ? explain::narration(session.facts(), words_of, hides)
                                          : explain::narration(session.facts(), words_of);
  const auto network = explain::network_told(session.milestones(), session.position(), told.event);
  if (network && !in_hidden_block(network->event, secrets)) return *network;
  if (!secrets.covers.hides(lesson::Coverable::kClients)) tell_answer(session, told);
  return told;
}

}  // namespace presenting
