// The ways in which the user changes the scenario: typing, actions, reloads, undo and trials.
#include <algorithm>
#include <utility>

#include "app/explaining/script/edits.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/scenario/scripting_state.h"
#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/widgets/key_names.h"

namespace ui {

using words::tr;

void Scripting::State::change(std::string text) {
  branch().change(std::move(text));
  document().problem.clear();
  if (lacks_program(&session) && document().new_program == nullptr) ui.needs_program = true;
}

void Scripting::type(std::size_t from, std::size_t length, const std::string& with, bool joins) {
  constexpr double kPause = 0.3;
  State& s = *state_;
  s.ui.notice = why_read_only();
  if (!s.ui.notice.empty() || s.branch().is_behind() || from > text().size()) return;
  s.ui.playing = false;
  s.branch().begin_edit(s.files.own_run(), joins && !trial());
  s.change(std::string(text()).replace(from, length, with));
  ScriptDocument& document = s.document();
  document.pause_left = kPause;
  if (!document.tried) return;
  document.tried->lay_beside(text());
  document.typed_in_trial = true;
}

void Scripting::reload(std::string changed) {
  State& s = *state_;
  s.end_trial();
  look();
  for (const script::BranchTexts::Entry& entry : s.document().texts.all()) {
    if (entry.id != s.document().text_of_file || holds_file()) continue;
    show_error(s.ui, s.session.open_branch(entry.number));
    s.playback.end_comparison();
    s.playback.arrive();
  }
  if (changed != whole_text()) {
    s.branch().begin_edit(s.session);
    s.change(std::move(changed));
  }
  s.branch().mark_saved();
  s.work_at_once();
}

void Scripting::saved_as(std::string file) {
  ScriptDocument& document = state_->document();
  document.file = std::move(file);
  document.text_of_file = document.texts.active().id;
  state_->branch().mark_saved();
}

void Scripting::rerun_with(std::shared_ptr<own::Program> program) {
  State& s = *state_;
  s.end_trial();
  whole_text();
  s.drop_job();
  s.branch().ask_for_verdict();
  s.document().new_program = std::move(program);
  carry_out({InScript::What::kRun});
}

Status Scripting::State::require_run() {
  if (progress() != Progress::kCurrent || (in_step() && branch().is_behind())) work_at_once();
  std::string why;
  switch (progress()) {
    case Progress::kCurrent:
      return ok();
    case Progress::kErrors:
      why = document().problem;
      if (const auto& wrong = branch().text().check().wrong_lines(); !wrong.empty()) {
        pointer = {pointer.count + 1, wrong.front()};
        why = in_step() ? tr("Line {1} has an error. Correct it first", wrong.front())
                        : tr("Line {1} of the scenario has an error. Correct it in Step first",
                             wrong.front());
      }
      break;
    case Progress::kHeld:
      why = tr("The edited text has not run yet. Press {1} in Step", shortcut_name("Ctrl+Enter"));
      break;
    case Progress::kTyping:
    case Progress::kRunning:
      why = tr("The scenario is still running. Wait, or press Esc");
  }
  return Error{Code::kUnavailable, std::move(why)};
}

Status Scripting::require_first_run() {
  return state_->document().opens_at ? state_->require_run() : ok();
}

Result<bool> Scripting::prepare_for(const scenario::Statement& statement) {
  State& s = *state_;
  if (!s.why_fixed().empty()) return false;
  const bool is_command = std::holds_alternative<sim::Command>(statement.what);
  if (s.in_step() || is_command) s.apply_trial();
  look();
  RAFT_TRY(s.require_run());
  if (lacks_program(&s.session) && is_command) return false;  // the session says what is missing
  // At the end of a live run, the command becomes the last line without a rerun.
  if (s.in_step()) return !is_command || s.session.in_past() || !s.branch().is_written_from_run();
  if (is_command && !s.branch().can_grow()) {
    // A refused command must not leave an empty branch.
    RAFT_TRY(s.session.cluster().clone().execute(std::get<sim::Command>(statement.what)));
    s.keep_actions_apart();
  }
  return false;
}

Status Scripting::insert(const std::vector<std::string>& lines) {
  State& s = *state_;
  s.apply_trial();
  look();
  RAFT_TRY(s.require_run());
  if (std::string why = why_read_only(); !why.empty()) return Error{Code::kUnavailable, why};
  whole_text();
  script::BranchText& branch = s.branch();
  const script::ShownResults& results = *branch.results();
  RAFT_TRY_ASSIGN(script::Inserted inserted,
                  script::insert_lines(text(), {results.outcome().run.lines, &s.session},
                                       s.session.position(), lines, results.chosen));
  branch.begin_edit(s.session);
  s.change(std::move(inserted.text));
  branch.aim = script::Spot{inserted.last};
  branch.new_line = inserted.last;
  while (inserted.first > 1 && results.map().was(inserted.first - 1) == 0) --inserted.first;
  branch.first_new_line = inserted.first;
  s.work_at_once();
  return ok();
}

bool Scripting::owns_undo(bool redo) const {
  State& s = *state_;
  if (!s.why_fixed().empty()) return false;
  if (trial() || s.branch().can_undo(redo)) return true;
  // At the start of the text's history, one more Ctrl+Z must not begin a branch.
  return s.in_step() && (is_scenario() || s.branch().can_undo(!redo));
}

bool Scripting::can_undo() const { return trial() || state_->branch().can_undo(false); }
bool Scripting::can_redo() const { return !trial() && state_->branch().can_undo(true); }
void Scripting::undo() { state_->undo(false); }
void Scripting::redo() { state_->undo(true); }

void Scripting::State::undo(bool redo) {
  look(frame_share());
  if (document().trial) return end_trial();
  ui.playing = false;
  ui.notice.clear();
  ui.console.echo.clear();
  branch().undo(session, redo);
  document().problem.clear();
  work_at_once();
}

void Scripting::State::go_to_line(std::size_t number) {
  script::ShownResults* results = shown();
  const script::Line* line = results == nullptr ? nullptr : results->line(number);
  if (line == nullptr || !line->to) return;
  results->chosen = results->map().was(number);
  branch().aim.reset();
  playback.go_to(session::AtPosition{*line->to});
}

void Scripting::carry_out(const InScript& request) {
  State& s = *state_;
  const auto number = static_cast<std::size_t>(request.number);
  switch (request.what) {
    case InScript::What::kGoToLine:
      return s.go_to_line(number);
    case InScript::What::kShowLine:
      s.pointer = {s.pointer.count + 1, number};
      return;
    case InScript::What::kToggleStop:
      return s.branch().text().toggle_stop(number);
    case InScript::What::kTryWithout:
      return s.begin_trial({ScriptTrial::Kind::kWithoutLine, request.number});
    case InScript::What::kTrySeed:
      return s.begin_trial({ScriptTrial::Kind::kSeed, request.number});
    case InScript::What::kTryCure:
      return s.begin_trial({ScriptTrial::Kind::kCure, request.number});
    case InScript::What::kApplyTrial:
      s.apply_trial();
      return s.work_at_once();
    case InScript::What::kEndTrial:
      cancel();
      return;
    case InScript::What::kRun:
      if (s.rerun() == nullptr) s.drop_job();
      s.document().slow = false;
      s.document().problem.clear();
      s.work_at_once();
      if (progress() == Progress::kErrors) show_error(s.ui, s.require_run());
      if (progress() == Progress::kHeld) s.ui.needs_program = true;
  }
}

bool Scripting::cancel() {
  State& s = *state_;
  const ScriptJob* job = s.rerun();
  if (job != nullptr && job->purpose == ScriptJob::For::kEdit) {
    s.drop_job();
    s.document().slow = true;
    return true;
  }
  const bool tries = job != nullptr || trial();
  s.end_trial();
  return tries;
}

// The user may have typed since the trial began.
script::LeftOut Scripting::State::text_with(const ScriptTrial& trial) {
  const script::EditedText& text = branch().text();
  if (trial.kind == ScriptTrial::Kind::kSeed) return {script::with_seed(text.get(), trial.number)};
  if (trial.kind == ScriptTrial::Kind::kCure)
    return {script::with_cure(text.get(), static_cast<script::Cure>(trial.number))};
  const script::ShownResults& results = *branch().results();
  std::vector<script::Line> lines(text.lines());
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (const script::Line* ran = results.line(i + 1)) lines[i] = *ran;
  }
  return script::leave_out(text.get(), {lines, &files.own_run()},
                           results.map().now(static_cast<std::size_t>(trial.number)));
}

void Scripting::State::begin_trial(const ScriptTrial& trial) {
  ui.notice = why_fixed();
  if (!ui.notice.empty()) return;
  if (rerun() != nullptr && rerun()->purpose == ScriptJob::For::kTrial) drop_job();
  look({}, true);
  if (const Status ran = require_run(); !ran || branch().is_behind()) return show_error(ui, ran);
  ui.needs_program = lacks_program(&session);
  if (ui.needs_program) return;
  ui.playing = false;
  script::LeftOut changed = text_with(trial);
  if (trial.kind == ScriptTrial::Kind::kWithoutLine)
    changed.repairs.push_back(static_cast<std::size_t>(trial.number));
  start_job(ScriptJob::For::kTrial, std::move(changed.text), std::move(changed.repairs));
  document().job->trial = trial;
  work_at_once();
}

void Scripting::State::apply_trial() {
  ScriptDocument& now = document();
  if (!now.trial) return;
  std::string text = text_with(*now.trial).text;
  const script::Spot spot = now.tried->spot(session, session.position());
  const bool typed = now.typed_in_trial;
  end_trial();
  if (!typed) branch().begin_edit(session);
  branch().aim = spot;
  change(std::move(text));
}

void Scripting::State::end_trial() {
  if (rerun() != nullptr && rerun()->purpose == ScriptJob::For::kTrial) drop_job();
  if (files.tries_out()) files.come_back();
}

}  // namespace ui
