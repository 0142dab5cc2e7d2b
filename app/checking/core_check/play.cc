#include "app/checking/core_check/play.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "app/checking/core_check/resignation.h"
#include "app/simulation/checks/reference_differences.h"
#include "app/simulation/fact_words/narrate.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/run_scenario.h"

namespace core_check {
namespace {

constexpr std::string_view kNotChecked = "not checked: ";

struct Trouble {
  std::string why;
  std::uint64_t event = 0;
  std::string_view difference{};  // its name, if `why` begins with one
};

// Remembers the first error of the user's core, and the last command that the core refused.
class Watcher : public session::Listener {
 public:
  explicit Watcher(std::size_t nodes) : resignation(nodes) {}

  void on_fact(const sim::Fact& fact) override {
    resignation.on_fact(fact);
    const auto* note = std::get_if<kv::Note>(&fact.detail);
    const bool differs = note != nullptr && note->kind == kv::NoteKind::kDiffers;
    if (!first && (differs || fact.kind == sim::FactKind::kHalt)) {
      first = Trouble{words::english_sentence(fact), fact.event};
      if (differs)
        first->difference = check::difference_from(fact.node, *note->difference, {}).name;
    }
    if (note != nullptr && note->kind == kv::NoteKind::kRefuses)
      refusal = words::english_sentence(fact);
  }
  // A refused command explains later failures only until the next command begins.
  void on_begin(const scenario::Statement& statement, const sim::Position& /*at*/) override {
    const auto* command = std::get_if<sim::Command>(&statement.what);
    if (command == nullptr) return;
    refusal.clear();
    if (std::holds_alternative<sim::Campaign>(*command)) resignation.forget();
  }
  void on_done(const scenario::Statement& /*statement*/, const sim::Position& /*at*/,
               bool /*done*/) override {}

  std::optional<Trouble> first;
  std::string refusal;
  ResignationWatch resignation;
};

// Skips the differences whose evidence was complete before the event `since`.
std::optional<Trouble> first_difference(const session::Session& session, bool suspicion,
                                        std::uint64_t since = 0) {
  for (const check::Difference& found : session::differences_of(session)) {
    if (found.suspicion != suspicion || found.evidence.events < since) continue;
    return Trouble{found.text.english() + " (" + std::string(found.cite) + ")", found.at.events,
                   found.name};
  }
  return std::nullopt;
}

// Returns the message for a line that has failed.
std::string message_for(const Behaviour& behaviour, const scenario::Statement& statement,
                        const Error& error, const Watcher& watcher) {
  std::string message(comment(behaviour, statement.place.line));
  // A command has no comment, and only sets up the situation.
  if (message.empty()) message = std::string(kNotChecked) + error.message;
  const auto resigned = watcher.resignation.resigned();
  const bool waits = std::holds_alternative<scenario::Until>(statement.what);
  if (!resigned || !(waits || message.starts_with(kNotChecked))) return message;
  return std::string(kNotChecked) + "n" + std::to_string(resigned->value) +
         " stepped down when it heard no majority, as a correct leader may";
}

// A message says what happened, and then guesses at the cause.
std::string without_advice(const std::string& message) {
  return message.substr(0, std::min(message.find_first_of(";:"), message.find(" (")));
}

// Returns the first violation if it came before `trouble`. If both are in the same event, `trouble`
// wins, because it names the broken rule and so explains more.
std::optional<Trouble> earlier_violation(const session::Session& session,
                                         const std::optional<Trouble>& trouble) {
  if (session.violations().empty()) return std::nullopt;
  const check::Violation& first = session.violations().front();
  if (trouble && trouble->event <= first.event) return std::nullopt;
  return Trouble{
      first.text.english() + " (" + std::string(check::property_name(first.property)) + ")",
      first.event};
}

}  // namespace

Result<Outcome> play(const Behaviour& behaviour, const std::string& command,
                     const own::Patience& patience) {
  RAFT_TRY_ASSIGN(scenario::Script script,
                  scenario::parse_script(behaviour.scenario, behaviour.name));
  RAFT_TRY_ASSIGN(const auto program, own::Program::of_command(command));
  program->set_patience(patience);
  script.config.program = program;
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start(std::move(script.config)));
  session.set_about(behaviour.title, "");

  Watcher watcher(session.view().nodes.size());
  session.set_listener(&watcher);
  std::optional<Trouble> failed;
  std::uint64_t line_began = 0;
  Outcome out;
  for (const scenario::Statement& statement : script.statements) {
    line_began = session.position().events;
    const Status done = session.execute(statement);
    if (done) continue;
    failed = Trouble{message_for(behaviour, statement, done.error(), watcher),
                     session.position().events};
    out.checked = !failed->why.starts_with(kNotChecked);
    out.timed_out = std::holds_alternative<scenario::Until>(statement.what);
    out.cause = watcher.refusal.empty() ? failed->why : watcher.refusal;
    if (out.checked && !watcher.refusal.empty()) failed->why = watcher.refusal + "; " + failed->why;
    break;
  }
  (void)session::conclude(session, behaviour.name);
  session.set_listener(nullptr);

  std::optional<Trouble> trouble = watcher.first;
  // The watcher's sentence about the same event also gives the reference core's reason.
  std::optional<Trouble> proven = first_difference(session, false);
  // By figure 2, a leader may wait for its next entry before it goes back. A scenario that ends
  // while it sets up its situation has not given it one.
  if (proven && !out.checked && proven->difference == "refused-again") proven.reset();
  const bool differs = proven && (!trouble || proven->event < trouble->event);
  if (differs) {
    trouble = proven;
  } else if (proven && proven->event == trouble->event &&
             proven->difference.starts_with("match-")) {
    // A wrong `match` is the cause of a wrong commit in the same event.
    trouble = Trouble{proven->why + "; " + trouble->why, proven->event, proven->difference};
  }
  const std::optional<Trouble> violated = earlier_violation(session, trouble);
  if (violated) trouble = violated;
  if (const auto suspected = first_difference(session, true)) out.suspicion = suspected->why;
  if (trouble) {
    out.cause = trouble->difference.starts_with("match-") ? trouble->difference : trouble->why;
    // The property says what broke, and the scenario's comment says where to look.
    if ((violated || differs) && failed && out.checked) trouble->why += "; " + failed->why;
    out.breaks_rule = true;
    out.timed_out = false;
    out.checked = true;
  } else if (const auto suspected = first_difference(session, true, line_began);
             suspected && failed && out.checked) {
    out.cause = out.suspicion = suspected->why;
    trouble = Trouble{suspected->why + "; " + without_advice(failed->why), suspected->event,
                      suspected->difference};
  } else {
    trouble = failed;
  }
  out.holds = !trouble;
  out.answers = std::any_of(program->steps().begin(), program->steps().end(),
                            [](const own::Step& step) { return step.number > 1; });
  if (trouble) {
    // A node that halts while it boots produces no fact.
    out.why = out.answers ? trouble->why : words::trouble(session.view().nodes.front()).english();
    out.difference = trouble->difference;
    out.event = trouble->event;
    session.note(out.why);
  }
  out.session = std::move(session);
  return out;
}

}  // namespace core_check
