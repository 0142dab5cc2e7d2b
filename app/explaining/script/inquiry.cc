#include "app/explaining/script/inquiry.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "app/explaining/explain/answers.h"
#include "app/explaining/script/chain_requests.h"
#include "app/explaining/why/breaches.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/session/halts.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/printed.h"
#include "app/simulation/teller/labels.h"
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

}  // namespace

raft::NodeId node_of_failed_core(const session::Session& session,
                                 const check::Violation& violation) {
  return session::program_of(session) ? session::halted_node(violation) : raft::kNoNode;
}

Inquiry::Inquiry(const session::Recording& recording, const Run& run)
    : lines_(run.lines), verdict_(*run.verdict), lives_(words::entry_label) {
  const std::optional<check::Violation>& violation = verdict_.violation;
  explanation_.at = violation ? sim::Position{violation->at, violation->event} : verdict_.end;
  explanation_.reasons = {
      {violation ? explain::failure_of(*violation).brief : verdict_.failure.headline.first}};
  auto booted = session::Session::replay(recording, session::AtEvent{0});
  if (!booted) return;
  replay_ = *std::move(booted);
  replay_->set_listener(this);
  lives_.begin(replay_->view());
  past_.begin(replay_->view());
  for (const explain::LinePart& part : verdict_.parts) {
    if (part.to_blame && !violation && parts_.size() < kMostPartsExplained)
      parts_.emplace_back(part, seen());
  }
}

void Inquiry::on_fact(const sim::Fact& fact) {
  lives_.on_fact(fact);
  past_.on_fact(fact);
  for (FalsePart& part : parts_) part.on_fact(fact);
  if (verdict_.violation && fact.id == verdict_.violation->earlier.id)
    earlier_ = {{fact.at, fact.event}, fact.id, verdict_.violation->earlier.text};
}

bool Inquiry::work(const std::function<bool()>& more) {
  constexpr std::uint64_t kHistorySteps = 2000;
  while (replay_ || ahead_) {
    if (!replay_) {
      look_one_event_ahead();
    } else if (replay_->position().events < explanation_.at.events) {
      replay_one_event();
    } else if (replay_->follow_history(kHistorySteps)) {
      conclude();
      find_suspects(explanation_, faults_, replay_->facts());
      replay_.reset();
    }
    if (more && !more()) break;
  }
  return !replay_ && !ahead_;
}

void Inquiry::replay_one_event() {
  if (!replay_->in_past() || !replay_->step_event()) return replay_.reset();
  faults_.look(*replay_);
  for (FalsePart& part : parts_) part.look(seen());
}

void Inquiry::conclude() {
  replay_->run_until(explanation_.at.at);
  explanation_.faults_title = phrase("faults and link settings still in force");
  explanation_.faults = faults_.in_force();
  if (verdict_.violation) return explain_violation(*verdict_.violation);
  if (!verdict_.failed) return;
  const scenario::Statement& failed = *verdict_.failed;
  if (std::holds_alternative<scenario::ExpectViolation>(failed.what) ||
      std::holds_alternative<scenario::ExpectNoViolations>(failed.what) ||
      std::holds_alternative<scenario::ExpectLinearizable>(failed.what))
    return explain_expected_violations();
  if (parts_.empty()) return explain_refusal();
  explanation_.reasons.clear();
  Phrase last_gist;
  for (const FalsePart& part : parts_) {
    Reason reason = part.explain(seen(), failed);
    // The list of faults has these events, with their lines.
    std::erase_if(reason.events, [&](const why::Cause& event) {
      const auto is_it = [&](const why::Cause& other) {
        return other.at == event.at && other.text == event.text;
      };
      const auto is_its_fault = [&](const why::Cause& fault) { return fault.at == event.at; };
      const std::vector<why::Cause>& faults = explanation_.faults;
      return std::any_of(faults.begin(), faults.end(), is_it) ||
             (reason.answer &&
              std::any_of(reason.answer->events.begin(), reason.answer->events.end(), is_it) &&
              std::any_of(faults.begin(), faults.end(), is_its_fault));
    });
    // What became of a write is the same for all nodes that have applied it.
    const Phrase gist = part.is_about_value() && !reason.answer && !reason.clauses.empty()
                            ? phrase("{1}; {2}", reason.clauses.front(), reason.wrong)
                            : text_of(reason);
    if (std::exchange(last_gist, gist) == gist && !gist.empty())
      reason = {reason.title, reason.wrong, {phrase("the reason is the same as above")}};
    explanation_.reasons.push_back(std::move(reason));
  }
  const auto* until = std::get_if<scenario::Until>(&failed.what);
  const auto* expect = std::get_if<scenario::Expect>(&failed.what);
  if ((until == nullptr && expect == nullptr) || session::program_of(*replay_)) return;
  awaited_ = until != nullptr ? until->predicate : expect->predicate;
  ahead_ = replay_->cluster().clone();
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
  if (const auto answer = ask_why(*replay_, {why::Asks::kViolated}); answer && answer->difference) {
    reason.clauses.push_back(answer->difference->text);
    reason.events.push_back(answer->difference->cause);
  }
  if (const sim::Fact* fact = analysis::find_fact(replay_->facts(), told.earlier.id))
    earlier_ = {{fact->at, fact->event}, fact->id, told.earlier.text};
  if (earlier_) reason.events.push_back(*earlier_);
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
    explanation_.faults.clear();
    return;
  }
  const sim::ClusterView& view = replay_->view();
  if (violation.event == view.position.events) {
    if (violation.property == check::Property::kLiveness && view.leader == raft::kNoNode)
      reason.answer = ask_why(*replay_, {why::Asks::kNoLeader});
    if (violation.property == check::Property::kLinearizability) explain_wrong_answer(reason);
  }
  if (faults_.against_rules().empty()) return;
  explanation_.faults_title = phrase("commands that break Raft's assumptions");
  explanation_.faults = faults_.against_rules();
}

void Inquiry::explain_wrong_answer(Reason& reason) {
  for (const sim::RequestView& asked : replay_->view().requests) {
    if (asked.return_event != replay_->position().events) continue;
    const Witnessed witnessed = seen();
    Chain chain(witnessed, reason);
    if (sim::is_write(asked.request.operation)) return tell_write(chain, asked, {});
    if (asked.request.read == sim::ReadMode::kLocal)
      reason.clauses.push_back(phrase(
          "r{1} has read=local, so {2} answered from its own store without asking a majority",
          asked.id, asked.answered));
    if (asked.request.read == sim::ReadMode::kLease)
      reason.clauses.push_back(phrase(
          "r{1} has read=lease, which is safe only if the clocks run at about the same speed",
          asked.id));
    if (tell_missed_write(chain, asked)) return;
    auto behind = ask_why(*replay_, {why::Asks::kBehind, asked.answered});
    if (!behind || !behind->holds) return;
    // The clauses above have named the violation.
    behind->breaches.clear();
    reason.answer = std::move(behind);
    return;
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
  if (reason.answer) reason.events = reason.answer->events;
}

}  // namespace script
