#include "app/explaining/script/inquiry.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "app/explaining/explain/answers.h"
#include "app/explaining/why/breaches.h"
#include "app/explaining/why/expected.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/decisions/record.h"
#include "app/simulation/session/halts.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/printed.h"
#include "app/support/characters/lines.h"

namespace script {
namespace {

using words::phrase;
using words::Phrase;

constexpr std::size_t kMostPartsExplained = 9;
constexpr sim::Duration kLookAhead = sim::ticks(50);

Phrase property_title(check::Property property) {
  return Phrase::of_key(std::string(check::words_of(property).title));
}

Phrase false_part_title(const explain::LinePart& part, const scenario::Statement& failed) {
  const std::uint64_t line = failed.place.line;
  const bool waits = std::holds_alternative<scenario::Until>(failed.what);
  // A key keeps its case.
  const Phrase found = std::holds_alternative<scenario::ValueIs>(part.predicate.what)
                           ? part.found
                           : part.found.capitalised();
  if (!part.wanted) {
    return waits ? phrase("{1}, but line {2} waits for that to end", found, line)
                 : phrase("{1}, but line {2} rules that out", found, line);
  }
  const Phrase expected = std::holds_alternative<scenario::Converged>(part.predicate.what)
                              ? phrase("the nodes to converge")
                              : part.expected;
  return waits ? phrase("{1}, but line {2} waits for {3}", found, line, expected)
               : phrase("{1}, but line {2} expects {3}", found, line, expected);
}

}  // namespace

raft::NodeId node_of_failed_core(const session::Session& session,
                                 const check::Violation& violation) {
  return session::program_of(session) ? session::halted_node(violation) : raft::kNoNode;
}

Inquiry::Inquiry(const session::Recording& recording, const Run& run)
    : lines_(run.lines), verdict_(*run.verdict) {
  const std::optional<check::Violation>& violation = verdict_.violation;
  explanation_.at = violation ? sim::Position{violation->at, violation->event} : verdict_.end;
  explanation_.reasons = {
      {violation ? explain::failure_of(*violation).brief : verdict_.failure.headline.first}};
  auto booted = session::Session::replay(recording, session::AtEvent{0});
  if (booted) replay_ = *std::move(booted);
}

bool Inquiry::work(const std::function<bool()>& more) {
  constexpr std::uint64_t kHistorySteps = 2000;
  while (replay_ || ahead_) {
    if (!replay_) {
      look_one_event_ahead();
    } else if (replay_->position().events < explanation_.at.events) {
      if (!replay_->in_past() || !replay_->step_event()) replay_.reset();
    } else if (replay_->follow_history(kHistorySteps)) {
      conclude();
      find_faults(explanation_, *replay_, lines_);
      if (!explanation_.reasons.front().printed.empty()) explanation_.faults.clear();
      replay_.reset();
    }
    if (more && !more()) break;
  }
  return !replay_ && !ahead_;
}

void Inquiry::conclude() {
  replay_->run_until(explanation_.at.at);
  if (verdict_.violation) return explain_violation(*verdict_.violation);
  if (!verdict_.failed) return;
  const scenario::Statement& failed = *verdict_.failed;
  if (std::holds_alternative<scenario::ExpectViolation>(failed.what) ||
      std::holds_alternative<scenario::ExpectNoViolations>(failed.what) ||
      std::holds_alternative<scenario::ExpectLinearizable>(failed.what))
    return explain_expected_violations();
  if (explain::first_to_blame(verdict_.parts) == nullptr) return explain_refusal();
  explain_parts(failed);
  const auto* until = std::get_if<scenario::Until>(&failed.what);
  const auto* expect = std::get_if<scenario::Expect>(&failed.what);
  if ((until == nullptr && expect == nullptr) || session::program_of(*replay_)) return;
  awaited_ = until != nullptr ? until->predicate : expect->predicate;
  ahead_ = replay_->cluster().clone();
}

void Inquiry::explain_parts(const scenario::Statement& failed) {
  std::vector<Reason>& reasons = explanation_.reasons;
  reasons.clear();
  Phrase last_text;
  for (const explain::LinePart& part : verdict_.parts) {
    if (!part.to_blame || reasons.size() == kMostPartsExplained) continue;
    Reason reason{false_part_title(part, failed), part.actual};
    why::Answer answer = with_short_refusals(why::answer_about_part(*replay_, part));
    const Phrase text = why::text_of(answer);
    if (text.empty()) {
      reason.clauses = {phrase("Raftarium does not know the reason")};
    } else if (std::exchange(last_text, text) == text) {
      reason.clauses = {phrase("the reason is the same as above")};
      answer = {};
    }
    reason.answer = std::move(answer);
    reasons.push_back(std::move(reason));
  }
}

void Inquiry::look_one_event_ahead() {
  if (!ahead_->has_next() || ahead_->next_instant() > explanation_.at.at + kLookAhead)
    return ahead_.reset();
  ahead_->step();
  if (!scenario::evaluate(awaited_, ahead_->view())) return;
  const std::string wait = sim::short_text(ahead_->position().at - explanation_.at.at);
  explanation_.later =
      std::holds_alternative<scenario::Until>(verdict_.failed->what)
          ? phrase("the condition comes true {1} ticks later, so a larger “within” would reach it",
                   wait)
          : phrase(
                "the condition comes true {1} ticks later; “until” waits for that, and “expect” "
                "does not",
                wait);
  ahead_.reset();
}

void Inquiry::explain_violation(const check::Violation& violation) {
  explanation_.is_violation = true;
  Reason& reason = explanation_.reasons.front();
  const check::Violation told =
      violation.property == check::Property::kLinearizability
          ? explain::told_by_values(violation, replay_->view().requests, replay_->history_known(),
                                    replay_->facts())
          : violation;
  if (const std::size_t line = line_of_event(lines_, violation.event); line != 0)
    reason.title =
        phrase("{1} is violated during line {2}", property_title(violation.property), line);
  reason.clauses = {told.text};
  // An own core may have broken a rule before.
  if (const auto difference = ask_why(*replay_, {why::Asks::kViolated}).difference) {
    reason.clauses.push_back(difference->text);
    reason.events.push_back(difference->cause);
  }
  if (const sim::Fact* fact = analysis::find_fact(replay_->facts(), told.earlier.id))
    reason.events.push_back({{fact->at, fact->event}, fact->id, told.earlier.text});
  else if (decisions::Reader reader = replay_->decisions();
           const auto* old =
               reader.of_fact(told.earlier.id, decisions::after_event(violation.event)))
    reason.events.push_back({old->position(), told.earlier.id, told.earlier.text});
  reason.events.push_back(why::violation_event(told, {violation.at, violation.event}));
  if (!told.later.text.empty()) reason.events.back().text = told.later.text;
  sort_by_time(reason.events);
  if (const raft::NodeId node = node_of_failed_core(*replay_, violation); node != raft::kNoNode) {
    reason.title = phrase("Your core failed on {1}", node);
    for (const session::Printed& one : replay_->printed()) {
      if (one.node != node || one.at.events != violation.event) continue;
      for (const std::string_view line : characters::lines_of(one.lines))
        reason.printed.emplace_back(line);
    }
    return;
  }
  const sim::ClusterView& view = replay_->view();
  if (violation.event == view.position.events && violation.property == check::Property::kLiveness &&
      view.leader == raft::kNoNode) {
    reason.answer = ask_why(*replay_, {why::Asks::kNoLeader});
  } else {
    reason.answer.chain = why::chain_to_violation(*replay_, violation);
  }
}

// All violations so far are expected ones, or the verdict would have named one.
void Inquiry::explain_expected_violations() {
  const scenario::Statement& failed = *verdict_.failed;
  const auto* expected = std::get_if<scenario::ExpectViolation>(&failed.what);
  const bool is_about_order = std::holds_alternative<scenario::ExpectLinearizable>(failed.what);
  const std::vector<check::Violation> all = replay_->violations();
  const auto found = std::find_if(all.begin(), all.end(), [&](const check::Violation& one) {
    if (is_about_order) return one.property == check::Property::kLinearizability;
    return expected == nullptr || (expected->first && !one.ordered);
  });
  Reason& reason = explanation_.reasons.front();
  if (found != all.end()) {
    explain_violation(*found);
    reason.title = phrase("{1}, but line {2} rules that out", reason.title, verdict_.line);
  } else if (expected != nullptr) {
    reason.title = phrase("Line {1} expects a violation of {2}, but there is none", verdict_.line,
                          check::property_name(expected->property));
    reason.answer = ask_why(*replay_, {why::Asks::kViolated});
  } else {
    reason.clauses = verdict_.failure.headline.next;
  }
}

void Inquiry::explain_refusal() {
  const scenario::Statement& failed = *verdict_.failed;
  Reason& reason = explanation_.reasons.front();
  reason.title = phrase("Line {1} cannot be carried out", verdict_.line);
  reason.clauses = verdict_.failure.headline.next;
  if (!verdict_.refusal.empty()) reason.clauses = {verdict_.refusal};
  const sim::Command* command = scenario::known_command(failed);
  const bool may_need_leader =
      !failed.unresolved.empty() ||
      (command != nullptr && sim::is_one_of<sim::Transfer, sim::Change, sim::Compact>(*command));
  if (!may_need_leader || replay_->view().leader != raft::kNoNode) return;
  reason.answer = ask_why(*replay_, {why::Asks::kNoLeader});
}

}  // namespace script
