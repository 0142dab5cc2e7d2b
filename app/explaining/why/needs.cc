#include "app/explaining/why/needs.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "app/checking/experiment/same_violation.h"
#include "app/explaining/why/answer_parts.h"
#include "app/explaining/why/breaches.h"
#include "app/explaining/why/moment.h"
#include "app/simulation/checks/earlier_faults.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/own_program.h"

namespace why {
namespace {

using experiment::Finding;
using experiment::SearchState;

Phrase enough_words(std::size_t enough, std::size_t commands) {
  if (enough == 0) return phrase("it happens without any command");
  if (commands == 1) return phrase("the one command before it is enough for it");
  if (enough == 1) return phrase("one of the {1} commands before it is enough for it", commands);
  if (enough == commands) return phrase("the {1} commands before it are enough for it", commands);
  return phrase("{1} of the {2} commands before it are enough for it", enough, commands);
}

// Empty while the search runs, and once it is complete.
Phrase search_end_words(const Finding& finding) {
  switch (finding.state) {
    case SearchState::kStoppedEarly:
      return finding.enough ? phrase("the search stopped early, so fewer commands may be enough")
                            : phrase("the search stopped early, before it had a result");
    case SearchState::kNotRepeated:
      return phrase("a replay does not repeat the violation, so its cause is not known");
    case SearchState::kNoProgram:
      return phrase("a recording starts no program, so the search needs the command of your core");
    case SearchState::kCoreFailed:
      if (finding.core_differs)
        return phrase(
            "no search is possible, because your core no longer gives the answers of this run; if "
            "you have changed it, play the run again ({1})",
            finding.failure);
      return phrase("the search stopped early, because your core failed at {1}: {2}",
                    finding.failed_node, finding.failure);
    case SearchState::kRunning:
    case SearchState::kComplete:
      break;
  }
  return {};
}

void add_blame(const Finding& finding, std::vector<Phrase>& remarks) {
  raft::MistakeSet named;
  for (const experiment::Step& step : finding.blamed()) {
    const auto mistake = experiment::mistake_of(step.command);
    if (!mistake || named.has(*mistake)) continue;
    named.set(*mistake, true);
    remarks.push_back(phrase("among them is the mistake {1}: {2}", raft::mistake_name(*mistake),
                             Phrase::of_key(std::string(raft::mistake_rule(*mistake)))));
  }
}

Phrase timing_words(const Finding& finding) {
  if (!finding.depends_on_timing())
    return phrase("it also happened with each of {1} other seeds", finding.seeds);
  return phrase("it also depends on timing: these commands led to it with {1} of {2} other seeds",
                finding.seeds_with_outcome, finding.seeds);
}

}  // namespace

Answer nothing_violated(sim::Instant now) {
  return {.question = {Asks::kViolated},
          .holds = false,
          .reason = phrase("the checks have found no violation up to tick {1}", tick_text(now))};
}

Answer violation_answer(const check::Violation& violation, sim::Position at, std::uint64_t now,
                        const std::vector<check::Difference>& differences) {
  Answer answer{.question = {Asks::kViolated}, .reason = violation_words(violation)};
  for (const check::Difference& one : differences) {
    if (one.suspicion || one.at.events > at.events || one.evidence.events > now ||
        one.text == violation.text)
      continue;
    answer.events.push_back({one.at, 0, phrase("{1} differs from Raft's rules here", one.node)});
    answer.difference = {one.name, one.node, false, one.text, answer.events.front()};
    break;
  }
  answer.events.push_back(violation_event(violation, at));
  return answer;
}

const check::Violation* violation_in_question(const session::Session& session) {
  const check::Violation* ordered = nullptr;
  for (const check::Violation& violation : session.violations()) {
    if (violation.event > session.position().events) break;
    if (!violation.ordered) return &violation;
    if (ordered == nullptr) ordered = &violation;
  }
  return ordered;
}

Answer answer_about_violation(const session::Session& session) {
  if (const check::Violation* violation = violation_in_question(session)) {
    return violation_answer(*violation, {violation->at, violation->event},
                            session.position().events, session::differences_of(session));
  }
  Answer answer = nothing_violated(session.position().at);
  const session::HistoryKnown& history = session.history_known();
  if (history.upto < session.position().events || !history.undecided.empty())
    answer.more.push_back(phrase("not all checks could be made"));
  return answer;
}

std::unique_ptr<experiment::Search> search_for_needs(const session::Session& session,
                                                     const check::Violation& violation,
                                                     experiment::SearchOptions options) {
  return std::make_unique<experiment::Search>(
      session.recording(), session.position(),
      experiment::same_violation(violation.property, violation.event), std::move(options));
}

NeededCommands needs_of(const Finding& finding) {
  const Phrase end = search_end_words(finding);
  if (!finding.enough) return {end};
  NeededCommands needs{enough_words(finding.enough->size(), finding.commands)};
  if (!end.empty()) needs.remarks.push_back(end);
  add_blame(finding, needs.remarks);
  const auto [sooner, later] = std::minmax(finding.at, finding.original_at);
  if (later - sooner >= sim::ticks(1))
    needs.remarks.push_back(
        phrase("without the others, it happens at tick {1}", tick_text(finding.at)));
  if (finding.state == SearchState::kComplete) needs.remarks.push_back(timing_words(finding));
  for (const experiment::Step& step : *finding.enough) {
    const std::string line = scenario::print(step.command);
    needs.commands.push_back({{step.given.at, step.given.events + 1}, 0, Phrase::as_is(line)});
    const bool loses_disk = experiment::loses_disk(step.command);
    if (finding.disks_kept.contains(step.given.events)) {
      needs.remarks.push_back(
          phrase("it also happens if {1} keeps its disk", std::get<sim::Crash>(step.command).node));
    }
    if (!finding.by_chance.contains(step.given.events)) continue;
    needs.remarks.push_back(
        loses_disk ? phrase("with another seed, it also happened when {1} kept its disk",
                            std::get<sim::Crash>(step.command).node)
                   : phrase("with another seed, it also happened without “{1}” at tick {2}", line,
                            tick_text(step.given.at)));
  }
  return needs;
}

}  // namespace why
