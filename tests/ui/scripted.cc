#include "tests/ui/scripted.h"

#include "app/simulation/session/line.h"
#include "app/simulation/session/run_scenario.h"

namespace ui {
namespace {

std::string misfit_of_session(const session::Session& shown, session::RunOutcome& fresh,
                              bool may_go_on) {
  session::Session& wanted = *fresh.session;
  const session::Recording recording = shown.recording();
  if (session::Line(recording, recording.active).commands() != wanted.commands().size())
    return "the text has other commands than the run";
  const bool goes_on = session::is_before(wanted.position(), shown.tip());
  if (!fresh.failed && shown.tip() != wanted.position() && !(may_go_on && goes_on))
    return "the text ends elsewhere than the run";
  if (!fresh.failed && shown.all_marks().size() < wanted.all_marks().size())
    return "a mark is missing";
  wanted.run_until(shown.tip().at);
  while (wanted.position().events < shown.tip().events && wanted.step_event()) {
  }
  if (recording.branch(recording.active).end->digest != wanted.cluster().clone().digest())
    return "the run ends with another digest";
  if (!wanted.seek(session::AtPosition{shown.position()}) ||
      shown.cluster().clone().digest() != wanted.cluster().clone().digest())
    return "the shown moment is not one of the text's run";
  return "";
}

}  // namespace

void wait_for_script(Harness& h) {
  do {
    h.app().part<Scripting>().follow(1);
    h.frame();
  } while (h.app().part<Scripting>().busy() || h.session().seeking());
}

std::string misfit_of_script(Harness& h) {
  Scripting& scripting = h.app().part<Scripting>();
  const std::string text = scripting.trial() ? scripting.outcome()->text : scripting.whole_text();
  const script::Outcome* shown = scripting.outcome();
  session::RunOutcome fresh =
      session::run_scenario_text(text, shown == nullptr ? "" : shown->options.file, {});
  const auto misfit = [&]() -> std::string {
    using enum Scripting::Progress;
    if (!fresh.session) return scripting.progress() == kErrors ? "" : "it misses " + fresh.message;
    if (scripting.progress() != kCurrent || shown == nullptr || shown->text != text)
      return "the text has not run";
    if (const auto& verdict = shown->run.verdict) {
      if (verdict->exit != fresh.exit || verdict->message != fresh.message)
        return "the verdict is '" + verdict->message + "', not '" + fresh.message + "'";
      if (verdict->digest != fresh.session->cluster().clone().digest())
        return "the verdict has another digest";
    } else if (scripting.is_scenario()) {
      return "there is no verdict";
    }
    // Time may pass after a failure, and after the end of a trial. In Step, it may also pass after
    // a scenario's last line, but undo must then be able to take it back.
    const bool in_step = h.state().shown.has(Show::kStep) && scripting.is_scenario();
    return misfit_of_session(h.session(), fresh,
                             scripting.trial() || (in_step && scripting.can_undo()));
  }();
  return misfit.empty() ? "" : misfit + ", for this text:\n" + text;
}

}  // namespace ui
