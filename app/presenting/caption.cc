#include "app/presenting/caption.h"

#include <cstddef>

#include "app/explaining/explain/answers.h"
#include "app/explaining/explain/headline.h"
#include "app/explaining/explain/plain_words.h"
#include "app/explaining/explain/run_words.h"
#include "app/teaching/lesson/walkthrough.h"

namespace presenting {
namespace {

using words::phrase;

// Says so if the headline is about a read that got a stale value.
void tell_stale_read(session::Session& session, scene::Told& told) {
  // Continue only if `told` describes the end of a request. All other narrated events have a `why`.
  if (told.what.empty() || !told.why.empty()) return;
  const auto answer = explain::newest_answer(session.view().requests, session.history_known());
  if (!answer || answer->verdict != explain::AnswerVerdict::kStale) return;
  const sim::RequestView& request =
      session.view().requests[static_cast<std::size_t>(answer->request - 1)];
  if (request.return_event != told.event || !sim::is_read(request.request.operation)) return;
  told.what = phrase("{1}, which is out of date", told.what);
  told.why = phrase("a client had seen a newer value before this read began");
}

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

words::Narration fact_words(const sim::Fact& fact, const Secrets& secrets) {
  const words::Phrase instead = instead_of_secret(fact, secrets);
  return instead.empty() ? explain::plain_words(fact) : words::Narration{instead, {}, "", {}};
}

words::Narration headline_of(const sim::Fact& fact, const sim::Requests& requests,
                             const Secrets& secrets) {
  const words::Phrase instead = instead_of_secret(fact, secrets);
  return instead.empty() ? explain::headline_words(fact, requests)
                         : words::Narration{instead, {}, "", {}};
}

scene::Told caption_of(session::Session& session, const Secrets& secrets) {
  const auto words_of = [&](const sim::Fact& fact) {
    return headline_of(fact, session.view().requests, secrets);
  };
  const auto hides = [&](const sim::Fact& fact) { return secrets.covers.hides(fact); };
  scene::Told told = secrets.covers.any() ? explain::narration(session.facts(), words_of, hides)
                                          : explain::narration(session.facts(), words_of);
  const auto network = explain::network_told(session.milestones(), session.position(), told.event);
  if (network && !in_hidden_block(network->event, secrets)) return *network;
  if (!secrets.covers.hides(lesson::Coverable::kClients)) tell_stale_read(session, told);
  return told;
}

}  // namespace presenting
