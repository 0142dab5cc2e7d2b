// What panels read of the scenario: its text, its lines and the state of its run.
#include "app/front_ends/window/features/step/scenario/scripting.h"

#include <utility>

#include "app/explaining/explain/trace.h"
#include "app/front_ends/window/features/step/scenario/scripting_state.h"
#include "app/front_ends/window/state/program.h"

namespace ui {

using script::BranchText;
using words::tr;

Scripting::Scripting(session::Session& session, UiState& state, Playback& playback, Files& files)
    : state_(std::make_unique<State>(State{session, state, playback, files})) {}

Scripting::~Scripting() = default;

void Scripting::set_patience(Patience patience) { state_->patience = patience; }

ScriptDocument& Scripting::State::document() {
  RunScript& given = playback.script();
  if (given.document == nullptr) {
    BranchText first;
    if (is_traced()) {
      script::Outcome listed = playback.run().trace()->as_script();
      first = {listed.text, BranchText::Kind::kDerived, false};
      first.take_run(std::move(listed), session);
    } else if (!given.text.empty()) {
      const bool visits = files.set_aside() != nullptr;
      first = {given.text, visits ? BranchText::Kind::kDerived : BranchText::Kind::kScenario, true};
    }
    given.document =
        std::make_shared<ScriptDocument>(ScriptDocument{{std::move(first), session}, ++documents});
    if (!given.file.empty()) given.document->file = given.file;
  }
  ScriptDocument& now = *given.document;
  // Files ends a trial whenever the user leaves the run.
  if (now.trial && !files.tries_out()) {
    now.trial.reset();
    now.tried.reset();
    now.typed_in_trial = false;
  }
  return now;
}

script::ShownResults* Scripting::State::shown() {
  return document().tried ? &*document().tried : branch().results();
}

const ScriptJob* Scripting::State::rerun() {
  const std::optional<ScriptJob>& job = document().job;
  const bool counts =
      job && job->purpose != ScriptJob::For::kResults && job->edits == branch().edits();
  return counts ? &*job : nullptr;
}

std::string Scripting::State::why_fixed() const {
  if (is_traced()) return playback.run().why_not(Needs::kActing);
  if (ui.shown.has(Show::kCheck)) return ui.shown.why_not(Use::kCommand);
  if (files.set_aside() != nullptr) return tr("Keep this run first, or press Esc");
  return ui.shown.has(Show::kGame) ? tr("End the class's game first") : "";
}

Scripting::Progress Scripting::State::progress() {
  if (rerun() != nullptr) return Progress::kRunning;
  if (!wants_run()) return Progress::kCurrent;
  const ScriptDocument& now = document();
  if (!now.problem.empty() || !branch().text().check().wrong_lines().empty())
    return Progress::kErrors;
  const bool held = now.slow || (lacks_program(&session) && now.new_program == nullptr);
  return held ? Progress::kHeld : Progress::kTyping;
}

const std::string& Scripting::text() const { return state_->branch().text().get(); }

// The high bits name the run and the branch, so two texts never have the same id or revision.
std::uint64_t Scripting::text_id() const {
  return (state_->document().id << 16U) + state_->document().texts.active().id;
}

std::uint64_t Scripting::revision() const {
  return (text_id() << 32U) + state_->branch().text().revision();
}

std::uint64_t Scripting::own_outcomes() const {
  return (text_id() << 32U) + state_->branch().results_revision();
}

std::uint64_t Scripting::outcomes() const { return trial() ? state_->trials : own_outcomes(); }

bool Scripting::is_scenario() const {
  return state_->branch().kind() == BranchText::Kind::kScenario;
}

bool Scripting::has_scenario() const {
  const auto& all = state_->document().texts.all();
  return std::any_of(all.begin(), all.end(), [](const script::BranchTexts::Entry& one) {
    return one.text.kind() == BranchText::Kind::kScenario;
  });
}

std::uint64_t Scripting::edits() const { return state_->branch().edits(); }

std::string Scripting::why_read_only() const {
  std::string why = state_->why_fixed();
  if (why.empty()) why = state_->branch().why_incomplete();
  // An edit of half the text would drop the rest of the run.
  if (why.empty() && state_->in_step() && state_->branch().is_behind())
    why = tr("The text is still catching up with the run");
  return why;
}

const script::TextCheck& Scripting::check() const {
  static const script::TextCheck kNoErrors;
  return state_->branch().needs_run() ? state_->branch().text().check() : kNoErrors;
}

bool Scripting::holds_file() const {
  return state_->document().text_of_file == state_->document().texts.active().id;
}

bool Scripting::has_left_scenario() const {
  return state_->branch().kind() == BranchText::Kind::kCut;
}

bool Scripting::has_marks_outside_text() const { return state_->branch().has_other_marks(); }

std::size_t Scripting::line_count() const { return state_->branch().text().lines(); }

Scripting::Line Scripting::line(std::size_t number) const {
  BranchText& branch = state_->branch();
  Line out;
  out.stop = branch.text().stops().contains(number);
  out.edited = is_scenario() && branch.edits() > 0 && branch.text().is_edited(number);
  out.left_out = trial() == ScriptTrial{ScriptTrial::Kind::kWithoutLine, number};
  if (const ScriptJob* job = state_->rerun();
      job != nullptr && job->purpose == ScriptJob::For::kEdit) {
    const std::vector<script::Line>& lines = job->runner.run().lines;
    if (number > 0 && number <= lines.size() &&
        lines[number - 1].state != script::LineState::kWaiting) {
      out.run = &lines[number - 1];
      return out;
    }
  }
  const script::ShownResults* shown = state_->shown();
  if (shown == nullptr) return out;
  if (check().error_of(number) == nullptr) out.run = shown->line(number);
  out.changed = shown->has_changed(number);
  out.faded = state_->wants_run() && number >= shown->first_edited();
  return out;
}

std::size_t Scripting::current_line() const {
  const script::ShownResults* shown = state_->shown();
  return shown == nullptr ? 0 : shown->line_at(state_->playback.run().view().position);
}

std::size_t Scripting::insertion_line() const {
  const script::ShownResults* shown = state_->shown();
  return shown == nullptr ? 0 : shown->line_after(state_->playback.run().view().position);
}

std::size_t Scripting::first_new_line() const { return state_->branch().first_new_line; }
std::size_t Scripting::new_line() const { return state_->branch().new_line; }

std::vector<Scripting::Stop> Scripting::stops() const {
  const script::ShownResults* shown = state_->shown();
  std::vector<Stop> all;
  for (const std::size_t number : state_->branch().text().stops()) {
    Stop& stop = all.emplace_back(Stop{number});
    // A stop on a comment lies before the next statement.
    for (std::size_t next = number; shown != nullptr && next <= line_count(); ++next) {
      const script::Line* ran = shown->line(next);
      if (ran == nullptr || ran->state == script::LineState::kNothing) continue;
      stop.at = ran->from;
      break;
    }
  }
  return all;
}

Scripting::Pointer Scripting::pointer() const { return state_->pointer; }

Scripting::Progress Scripting::progress() const { return state_->progress(); }

const std::string& Scripting::problem() const { return state_->document().problem; }

std::size_t Scripting::running_line() const {
  const ScriptJob* job = state_->rerun();
  if (job == nullptr) return 0;
  const std::vector<script::Line>& lines = job->runner.run().lines;
  std::size_t number = lines.size();
  while (number > 0 && !lines[number - 1].from) --number;
  return number;
}

const script::Outcome* Scripting::outcome() const {
  return state_->shown() == nullptr ? nullptr : &state_->shown()->outcome();
}

const script::Outcome* Scripting::own_outcome() const {
  const script::ShownResults* results = state_->branch().results();
  return results == nullptr ? nullptr : &results->outcome();
}

std::size_t Scripting::line_now(std::size_t line_of_outcome) const {
  return state_->shown() == nullptr ? 0 : state_->shown()->map().now(line_of_outcome);
}

const std::optional<ScriptTrial>& Scripting::trial() const { return state_->document().trial; }

}  // namespace ui
