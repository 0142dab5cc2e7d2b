#include "app/explaining/why/breaches.h"

#include <algorithm>
#include <set>

#include "app/checking/drawn/occurrence.h"
#include "app/checking/experiment/known_faults.h"
#include "app/checking/experiment/script.h"
#include "app/explaining/why/answer_parts.h"
#include "app/explaining/why/moment.h"
#include "app/simulation/session/own_program.h"

namespace why {
namespace {

constexpr std::size_t kMostMistakes = 3;

// A miss of liveness breaks no guarantee.
const check::Violation* first_violation(const session::Session& session) {
  for (const check::Violation& violation : session.violations()) {
    const bool past = violation.event <= session.position().events;
    if (past && violation.property != check::Property::kLiveness) return &violation;
  }
  return nullptr;
}

}  // namespace

void add_violation(const check::Violation& violation, sim::Position at, Answer& answer) {
  answer.breaches.push_back(phrase("this run violated {1} at tick {2}",
                                   check::property_name(violation.property),
                                   tick_text(violation.at)));
  answer.events.push_back(violation_event(violation, at));
}

Phrase violation_words(const check::Violation& violation) {
  return phrase("this run violated {1} at tick {2}: {3}", check::property_name(violation.property),
                tick_text(violation.at), violation.text);
}

Cause violation_event(const check::Violation& violation, sim::Position at) {
  return {at, 0, phrase("violation of {1}", check::property_name(violation.property))};
}

bool keeps_rules(const session::Session& session) {
  const auto commands = session.commands();
  return !session::program_of(session) && first_violation(session) == nullptr &&
         drawn::warning_about_start(session.cluster().config()).empty() &&
         std::none_of(commands.begin(), commands.end(), experiment::voids_guarantees);
}

bool has_principles(const session::Session& session) {
  const auto is_mistake = [](const session::RecordedCommand& one) {
    return one.as<sim::SetMistake>() != nullptr;
  };
  const auto commands = session.commands();
  return !session::program_of(session) &&
         std::none_of(commands.begin(), commands.end(), is_mistake);
}

void add_breaches(const session::Session& session, const std::optional<raft::MistakeSet>& acting,
                  Answer& answer) {
  const check::Violation* first = first_violation(session);
  // A local read can violate linearizability without any mistake.
  const bool unrelated = first != nullptr && first->property == check::Property::kLinearizability;
  if (first != nullptr) add_violation(*first, {first->at, first->event}, answer);
  std::set<raft::Mistake> named;
  for (const session::RecordedCommand& command : session.commands()) {
    const Result<sim::Command>& parsed = command.parsed();
    const auto mistake = parsed ? experiment::mistake_of(*parsed) : std::nullopt;
    if (!mistake || (acting && !acting->has(*mistake))) continue;
    if (named.size() == kMostMistakes || !named.insert(*mistake).second) continue;
    const bool came_later = first != nullptr && command.at.events >= first->event;
    const Phrase clause = phrase("the mistake {1} was switched on at tick {2}",
                                 raft::mistake_name(*mistake), tick_text(command.at.at));
    answer.breaches.push_back(unrelated || came_later ? phrase("besides, {1}", clause) : clause);
    answer.events.push_back(
        {{command.at.at, command.at.events + 1}, 0, Phrase::as_is(command.line)});
  }
}

}  // namespace why
