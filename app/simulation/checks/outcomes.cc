#include "app/simulation/checks/outcomes.h"

#include <string>

#include "app/simulation/cluster/earlier_requests.h"
#include "kv/command.h"
#include "kv/server.h"

namespace check {

using words::phrase;

namespace {

// Returns true if the request was refused before it reached any log. A "stale-command" refusal does
// not count, because an earlier try of that request may have taken effect. The entry of a
// "too-large" append is applied, but changes nothing.
bool is_final_refusal(const sim::Ending& ending) {
  return ending.outcome == sim::Outcome::kDropped ||
         (ending.outcome == sim::Outcome::kRefused &&
          ending.refusal != kv::ErrorKind::kStaleCommand &&
          ending.refusal != kv::ErrorKind::kTooLarge);
}

std::string request_name(std::uint64_t id) { return "r" + std::to_string(id); }

words::Phrase ends_with(std::uint64_t id, const sim::Ending& ending) {
  return phrase("request {1} ends with '{2}'", request_name(id), sim::ending_text(ending));
}

}  // namespace

void OutcomeChecks::on_fact(const sim::Fact& fact, Findings& findings) {
  if (fact.kind == sim::FactKind::kRequest) {
    requested(fact, findings);
  } else if (fact.kind == sim::FactKind::kApply) {
    applied(fact, findings);
  } else if (fact.kind == sim::FactKind::kReceive && fact.from.client != 0) {
    ++unanswered_[{fact.to.node, fact.from.client}];
  } else if (fact.kind == sim::FactKind::kSend && fact.to.client != 0) {
    if (--unanswered_[{fact.from.node, fact.to.client}] >= 0) return;
    unanswered_[{fact.from.node, fact.to.client}] = 0;
    const std::string client = "c" + std::to_string(fact.to.client);
    findings.add(Property::kOneOutcome, fact,
                 phrase("{1} answers {2} more often than it was asked", fact.from.node, client), {},
                 {fact.from.node});
  }
}

void OutcomeChecks::requested(const sim::Fact& fact, Findings& findings) {
  Request& request = requests_.at(fact.message);
  if (request.client == 0) {
    request.client = fact.client;
    request.sequence = sim::earlier_requests(fact) + ++calls_[fact.client];
    by_sequence_[fact.client].at(request.sequence) = fact.message;
    return;
  }
  const auto* ending = std::get_if<sim::Ending>(&fact.detail);
  if (ending == nullptr) return;
  const std::string who = request_name(fact.message);
  if (request.ending) {
    findings.add(Property::kOneOutcome, fact,
                 phrase("request {1} ended with '{2}' and then with '{3}'", who,
                        sim::ending_text(*request.ending), sim::ending_text(*ending)),
                 note_of(request.ending_source, ends_with(fact.message, *request.ending)), {});
    return;
  }
  request.ending = *ending;
  request.ending_source = source_of(fact);
  if (!is_final_refusal(*ending)) return;
  const Source* effect = effects_[request.client].find(request.sequence);
  if (effect == nullptr) return;
  findings.add(Property::kOneOutcome, fact,
               phrase("request {1} was refused, yet it has taken effect", who),
               note_of(*effect, phrase("request {1} takes effect on {2}", who, effect->node)),
               {effect->node});
}

void OutcomeChecks::applied(const sim::Fact& fact, Findings& findings) {
  for (const raft::EntryPtr& entry : fact.entries) {
    if (entry->index <= seen_) continue;
    seen_ = entry->index;
    if (entry->data.empty() || entry->type != raft::EntryType::kNormal) continue;
    const auto command = kv::decode(entry->data);
    if (!command || command->client == 0) continue;
    Source& effect = effects_[command->client].at(command->sequence);
    if (effect.fact != 0) continue;
    effect = source_of(fact);
    const std::uint64_t* id = by_sequence_[command->client].find(command->sequence);
    const Request* request = id == nullptr ? nullptr : requests_.find(*id);
    if (request == nullptr || !request->ending || !is_final_refusal(*request->ending)) continue;
    findings.add(Property::kOneOutcome, fact,
                 phrase("request {1} takes effect with entry {2}, though it was refused",
                        request_name(*id), entry->index),
                 note_of(request->ending_source, ends_with(*id, *request->ending)), {fact.node});
  }
}

}  // namespace check
