#include "app/presenting/caption.h"

#include "app/explaining/explain/answers.h"
#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/run_words.h"
#include "app/teaching/lesson/walkthrough.h"

namespace presenting {
namespace {

using words::phrase;

// Returns an empty phrase unless the fact is a secret.
words::Phrase instead_of_secret(const sim::Fact& fact, const Secrets& secrets) {
  if (fact.kind == sim::FactKind::kCommand && in_hidden_block(fact.event, secrets))
    return phrase("The lesson reveals this at its end");
  return secrets.covers.hides(fact) ? phrase("Hidden until you answer") : words::Phrase();
}

}  // namespace

bool in_hidden_block(std::uint64_t event, const Secrets& secrets) {
  return secrets.unfinished != nullptr && secrets.unfinished->is_hidden(event);
}

words::Narration fact_words(const sim::Fact& fact, const sim::Requests& requests,
                            const Secrets& secrets) {
  const words::Phrase instead = instead_of_secret(fact, secrets);
  return instead.empty() ? words::narrate(fact, words::request_of(fact, requests))
                         : words::Narration{instead, {}, "", {}};
}

words::Narration headline_of(const sim::Fact& fact, const sim::Requests& requests,
                             const Secrets& secrets) {
  const words::Phrase instead = instead_of_secret(fact, secrets);
  return instead.empty() ? words::headline_of(fact, words::request_of(fact, requests))
                         : words::Narration{instead, {}, "", {}};
}

void add_verdict_on_read(session::Session& session, const sim::Fact& ending, scene::Told& told) {
  const sim::RequestView* request = words::request_of(ending, session.view().requests);
  if (request == nullptr || request->return_event != ending.event ||
      !sim::is_read(request->request.operation))
    return;
  const auto answer = explain::newest_answer(session.view().requests, session.history_known());
  if (!answer || answer->request != request->id ||
      answer->verdict != explain::AnswerVerdict::kStale)
    return;
  told.what = phrase("{1}, which is out of date", told.what);
  told.why = phrase("a client had seen a newer value before this read began");
}

scene::Told caption_of(session::Session& session, const Secrets& secrets) {
  const sim::Fact* latest = nullptr;
  const auto words_of = [&](const sim::Fact& fact) {
    latest = &fact;
    return headline_of(fact, session.view().requests, secrets);
  };
  const auto hides = [&](const sim::Fact& fact) { return secrets.covers.hides(fact); };
  scene::Told told = secrets.covers.any() ? explain::narration(session.facts(), words_of, hides)
                                          : explain::narration(session.facts(), words_of);
  const auto network = explain::network_told(session.milestones(), session.position(), told.event);
  if (network && !in_hidden_block(network->event, secrets)) return *network;
  if (latest != nullptr && !secrets.covers.hides(lesson::Coverable::kClients))
    add_verdict_on_read(session, *latest, told);
  return told;
}

}  // namespace presenting
