#include "app/checking/core_check/play.h"

#include <algorithm>
#include <string_view>
#include <utility>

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
};

// Remembers the first error of the user's core, and the last command that the core refused.
class Watcher : public session::Listener {
 public:
  void on_fact(const sim::Fact& fact) override {
    const auto* note = std::get_if<kv::Note>(&fact.detail);
    const bool differs = note != nullptr && note->kind == kv::NoteKind::kDiffers;
    if (!first && (differs || fact.kind == sim::FactKind::kHalt)) {
      first = Trouble{words::english_sentence(fact), fact.event};
    }
    if (note != nullptr && note->kind == kv::NoteKind::kRefuses)
      refusal = words::english_sentence(fact);
  }
  // A refused command explains later failures only until the next command begins.
  void on_begin(const scenario::Statement& statement, const sim::Position& /*at*/) override {
    if (std::holds_alternative<sim::Command>(statement.what)) refusal.clear();
  }
  void on_done(const scenario::Statement& /*statement*/, const sim::Position& /*at*/,
               bool /*done*/) override {}

  std::optional<Trouble> first;
  std::string refusal;
};

std::optional<Trouble> first_difference(const session::Session& session, bool suspicion) {
  for (const check::Difference& found : session::differences_of(session)) {
    if (found.suspicion != suspicion) continue;
    return Trouble{found.text.english() + " (" + std::string(found.cite) + ")", found.at.events};
  }
  return std::nullopt;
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

  Watcher watcher;
  session.set_listener(&watcher);
  std::optional<Trouble> failed;
  Outcome out;
  for (const scenario::Statement& statement : script.statements) {
    const Status done = session.execute(statement);
    if (done) continue;
    // If the failed line has no comment, show the error instead.
    const std::string_view why = comment(behaviour, statement.place.line);
    failed =
        Trouble{why.empty() ? done.error().message : std::string(why), session.position().events};
    out.checked = !why.starts_with(kNotChecked);
    out.timed_out = std::holds_alternative<scenario::Until>(statement.what);
    out.cause = watcher.refusal.empty() ? failed->why : watcher.refusal;
    if (out.checked && !watcher.refusal.empty()) failed->why = watcher.refusal + "; " + failed->why;
    break;
  }
  (void)session::conclude(session, behaviour.name);
  session.set_listener(nullptr);

  std::optional<Trouble> trouble = watcher.first;
  // The watcher's sentence about the same event also gives the reference core's reason.
  const std::optional<Trouble> proven = first_difference(session, false);
  const bool differs = proven && (!trouble || proven->event < trouble->event);
  if (differs) trouble = proven;
  const std::optional<Trouble> violated = earlier_violation(session, trouble);
  if (violated) trouble = violated;
  if (const auto suspected = first_difference(session, true)) out.suspicion = suspected->why;
  if (trouble) {
    out.cause = trouble->why;
    // The property says what broke, and the scenario's comment says where to look.
    if ((violated || differs) && failed && out.checked) trouble->why += "; " + failed->why;
    out.breaks_rule = true;
    out.timed_out = false;
    out.checked = true;
  } else {
    trouble = failed;
  }
  out.holds = !trouble;
  out.answers = std::any_of(program->steps().begin(), program->steps().end(),
                            [](const own::Step& step) { return step.number > 1; });
  if (trouble) {
    // A node that halts while it boots produces no fact.
    out.why = out.answers ? trouble->why : words::trouble(session.view().nodes.front()).english();
    out.event = trouble->event;
    session.note(out.why);
  }
  out.session = std::move(session);
  return out;
}

}  // namespace core_check
