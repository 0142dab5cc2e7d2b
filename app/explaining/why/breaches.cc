#include "app/explaining/why/breaches.h"

#include <algorithm>
#include <set>

#include "app/checking/drawn/occurrence.h"
#include "app/explaining/explain/trace_run.h"
#include "app/explaining/why/moment.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/own_program.h"

namespace why {
namespace {

constexpr std::size_t kMostMistakes = 3;

std::optional<sim::SetMistake> mistake_in(const std::string& line) {
  if (!line.starts_with("mistake ")) return std::nullopt;
  const auto command = scenario::parse_command(line);
  const auto* set = command ? std::get_if<sim::SetMistake>(&*command) : nullptr;
  return set != nullptr && set->on ? std::optional(*set) : std::nullopt;
}

// True if the command makes a disk lose what it has confirmed.
bool loses_data(const std::string& line) {
  if (!line.starts_with("crash ") && !line.starts_with("disk ")) return false;
  const auto command = scenario::parse_command(line);
  if (!command) return false;
  if (const auto* crash = std::get_if<sim::Crash>(&*command))
    return crash->lose == sim::Lose::kDisk;
  const auto* fault = std::get_if<sim::DiskFault>(&*command);
  return fault != nullptr && fault->kind == sim::DiskFaultKind::kLie;
}

// A miss of liveness breaks no guarantee.
const check::Violation* first_violation(const session::Session& session) {
  for (const check::Violation& violation : session.violations()) {
    const bool past = violation.event <= session.position().events;
    if (past && violation.property != check::Property::kLiveness) return &violation;
  }
  return nullptr;
}

void add_violation(const check::Violation& violation, sim::Position at, Answer& answer) {
  const std::string_view property = check::property_name(violation.property);
  answer.breaches.push_back(phrase("this run violated {1} at tick {2}: {3}", property,
                                   tick_text(violation.at), violation.text));
  answer.events.push_back({at, 0, phrase("violation of {1}", property)});
}

}  // namespace

bool keeps_rules(const session::Session& session) {
  const auto commands = session.commands();
  const auto breaks_rules = [](const session::RecordedCommand& command) {
    return mistake_in(command.line) || loses_data(command.line);
  };
  return !session::program_of(session) && first_violation(session) == nullptr &&
         drawn::warning_about_start(session.cluster().config()).empty() &&
         std::none_of(commands.begin(), commands.end(), breaks_rules);
}

void add_breaches(const session::Session& session, Answer& answer) {
  const check::Violation* first = first_violation(session);
  // A local read can violate linearizability without any mistake.
  const bool unrelated = first != nullptr && first->property == check::Property::kLinearizability;
  if (first != nullptr) add_violation(*first, {first->at, first->event}, answer);
  std::set<raft::Mistake> named;
  for (const session::RecordedCommand& command : session.commands()) {
    const auto set = mistake_in(command.line);
    if (!set || named.size() == kMostMistakes || !named.insert(set->mistake).second) continue;
    const Phrase clause = phrase("the mistake {1} was switched on at tick {2}",
                                 raft::mistake_name(set->mistake), tick_text(command.at.at));
    answer.breaches.push_back(unrelated ? phrase("besides, {1}", clause) : clause);
    answer.events.push_back(
        {{command.at.at, command.at.events + 1}, 0, Phrase::as_is(command.line)});
  }
}

void add_breaches(const explain::TraceRun& trace, Answer& answer) {
  for (const check::Violation& violation : trace.report().violations) {
    const std::uint64_t line = violation.later.id;
    if (line != 0 && line <= trace.position() && violation.property != check::Property::kLiveness)
      return add_violation(violation, {violation.at, line}, answer);
  }
}

}  // namespace why
