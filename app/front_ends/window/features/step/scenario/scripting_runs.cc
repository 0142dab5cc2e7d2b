// Runs the scenario's text between frames, and shows the finished run in place of the old one.
#include <algorithm>
#include <chrono>
#include <utility>

#include "app/explaining/script/written_line.h"
#include "app/front_ends/window/features/step/scenario/scenario_disks.h"
#include "app/front_ends/window/features/step/scenario/scripting_state.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/program.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/script_errors.h"
#include "app/simulation/session/own_program.h"
#include "app/support/characters/lines.h"

namespace ui {

using script::BranchText;
using words::tr;

namespace {

double seconds_of_script_since(std::chrono::steady_clock::time_point start) {
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count();
}

// A run goes on after a violation, so its end is not its failure.
session::Target where_scenario_opens(const session::Target& wanted,
                                     const script::Verdict& verdict) {
  if (!std::holds_alternative<session::AtEnd>(wanted) || !verdict.violation) return wanted;
  return session::AtEvent{std::min(verdict.violation->event, verdict.end.events)};
}

// Boots the cluster that the header describes, without its lines that have errors. If the other
// lines do not fit together, only the number of nodes is kept.
Result<session::Session> boot_despite_errors(const std::string& text) {
  constexpr std::size_t kMostBytes = 16'384;
  std::string header;
  sim::ClusterConfig plain;
  const auto usual_nodes = plain.nodes;
  for (const std::string_view line :
       characters::lines_of(std::string_view(text).substr(0, kMostBytes))) {
    const auto statement = script::first_statement(line);
    if (!statement) continue;
    if (!scenario::is_only_for_header(*statement) && !script::needs_end_of_header(line)) break;
    header += std::string(line) + "\n";
    const auto alone = scenario::parse_script(line, "");
    if (alone && alone->config.nodes != usual_nodes) plain.nodes = alone->config.nodes;
  }
  if (const auto parsed = scenario::parse_script(header, "")) {
    if (auto booted = session::Session::start(parsed->config)) return booted;
  }
  return session::Session::start(plain);
}

}  // namespace

std::function<bool()> script_slice(double seconds) {
  return [seconds, start = std::chrono::steady_clock::now()] {
    return seconds_of_script_since(start) < seconds;
  };
}

Status Scripting::open(Opening opening) {
  State& s = *state_;
  script::Options options{opening.file};
  if (!opening.core.empty()) {
    RAFT_TRY_ASSIGN(options.run.program, own::Program::of_command(opening.core));
  }
  ScriptJob job{ScriptJob::For::kEdit, options, script::Runner(opening.text, options)};
  const bool ended = job.runner.work(script_slice(s.patience.at_once));
  session::Session* const run = job.runner.session();
  const bool has_run = ended && job.runner.run().verdict->began;
  if (has_run) {
    const session::Target at = where_scenario_opens(opening.at, *job.runner.run().verdict);
    if (!std::holds_alternative<session::AtEnd>(at)) RAFT_TRY(run->seek(at));
    s.files.begin(*job.runner.take_session());
  } else {
    // Until the text has run, the window shows a cluster that has just booted.
    auto booted = run == nullptr ? boot_despite_errors(opening.text)
                                 : session::Session::start(run->cluster().config());
    if (!booted) booted = boot_despite_errors(opening.text);
    if (!booted) return booted.error();
    s.files.begin(*std::move(booted));
  }
  s.ui.opened = split_path(opening.file).rest;
  s.ui.file.clear();
  s.ui.notice.clear();
  ScriptDocument& document = s.document();
  document.file = std::move(opening.file);
  document.text_of_file = document.texts.active().id;
  s.branch() = {std::move(opening.text), BranchText::Kind::kScenario, false};
  if (has_run) {
    document.reusable = job.runner.run();
    s.branch().take_run(job.outcome(), s.session);
  } else {
    document.new_program = options.run.program;
    document.opens_at = std::move(opening.at);
    document.job = std::move(job);
    if (ended) s.finish_job();
  }
  s.show_opened();
  look();
  return ok();
}

// A file that fails or cannot run opens in Step, which says why.
void Scripting::State::show_opened() {
  std::size_t line = 0;
  if (const script::ShownResults* results = branch().results()) {
    const script::Verdict& verdict = *results->outcome().run.verdict;
    if (verdict.exit == session::Exit::kOk) return;
    line = verdict.line;
  } else if (progress() != Progress::kErrors) {
    return;
  } else if (const auto& wrong = branch().text().check().wrong_lines(); !wrong.empty()) {
    line = wrong.front();
  }
  if (line > 0) pointer = {pointer.count + 1, line};
  ui.own<StepState>().tab = StepTab::kResult;
  if (ui.shown.has(Show::kWatch) && ui.shown.why_not(Show::kStep).empty()) {
    ui.shown.open(Show::kStep);
    ui.pane_open = true;
  }
}

void Scripting::follow(double seconds) {
  state_->document().pause_left -= seconds;
  state_->work(frame_share());
}

void Scripting::look() { state_->look(frame_share()); }

bool Scripting::busy() const {
  State& s = *state_;
  if (s.is_traced() || s.ui.shown.hides_run()) return false;
  const bool is_read = s.in_step() || s.branch().kind() != BranchText::Kind::kLive;
  return s.document().job || s.progress() == Progress::kTyping || !check().done() ||
         (!trial() && (s.wants_results() || (is_read && s.branch().is_behind())));
}

void Scripting::finish() {
  state_->document().pause_left = 0;
  state_->work([] { return true; });
}

void Scripting::catch_up() {
  if (progress() == Progress::kTyping) state_->work_at_once();
}

const std::string& Scripting::whole_text() {
  State& s = *state_;
  s.look({}, true);
  while (!trial() && !s.wants_run() && s.branch().is_behind()) {
    s.start_due_job();
    if (s.document().job && s.advance_job([] { return true; })) s.finish_job();
    s.look({}, true);
  }
  return text();
}

void Scripting::State::look(const std::function<bool()>& more, bool needs_text) {
  ScriptDocument& now = document();
  if (now.typed_in_trial) apply_trial();
  // A class plays on the user's own run.
  if (ui.shown.has(Show::kGame)) end_trial();
  if (!is_traced() && !now.trial) {
    if (now.texts.follow(session)) {
      now.job.reset();
      now.problem.clear();
    }
    BranchText& text = branch();
    text.notice_actions(session, in_step() && why_fixed().empty());
    if (needs_text || in_step() || text.kind() != BranchText::Kind::kLive) {
      // In Step, Space or T may have been meant for the editor.
      text.follow(session, more, !in_step());
    } else {
      text.fall_behind();
    }
    if (ui.shown.has(Show::kGame)) keep_actions_apart();
  }
  const script::ShownResults* results = shown();
  const bool has_verdict = results != nullptr && results->outcome().run.verdict;
  ui.own<WatchState>().failed_line =
      has_verdict ? results->outcome().run.verdict->failure : explain::Failure{};
}

// No line runs after a failed one, so a command there needs a branch with a text of its own.
void Scripting::State::keep_actions_apart() {
  if (branch().can_grow() || session.in_past()) return;
  const auto forked = session.fork();
  ui.notice = forked ? tr("The scenario ends here, so a new branch continues the run")
                     : forked.error().message;
}

void Scripting::State::work_at_once() {
  document().pause_left = 0;
  work(script_slice(patience.at_once));
}

void Scripting::State::work(const std::function<bool()>& more) {
  look(more);
  // Story and Draw logs rely on a run that does not change.
  if (is_traced() || ui.shown.hides_run()) return;
  BranchText& text = branch();
  if (wants_run()) {
    text.text().check().go_on(more);
    if (text.results() == nullptr) ui.playing = false;
  } else if (const auto aim = std::exchange(text.aim, std::nullopt);
             aim && text.results() != nullptr) {
    // An undo has brought back the text of the shown run.
    const auto place = script::position_of(*aim, {text.results()->outcome().run.lines, &session});
    text.results()->chosen = place.line;
    if (place.at != session.position()) playback.go_to(session::AtPosition{place.at});
  }
  do {
    start_due_job();
    if (!document().job || !advance_job(more)) return;
    finish_job();
    look(more);
  } while (more());
}

// While time passes, the text changes in each frame. Then only a violation is worth another run.
bool Scripting::State::wants_results() {
  BranchText& text = branch();
  if (document().trial || !text.needs_results() || lacks_program(&session)) return false;
  if (text.results() == nullptr || text.results()->first_edited() != 0) return true;
  if (text.is_behind()) return false;
  const std::optional<script::Verdict>& verdict = text.results()->outcome().run.verdict;
  if (!verdict || !(ui.playing || ui.shown.has(Show::kGame))) return true;
  const std::vector<check::Violation>& found = session.violations();
  return verdict->exit == session::Exit::kOk &&
         std::any_of(found.begin(), found.end(), [](const auto& one) { return !one.expected; });
}

void Scripting::State::start_due_job() {
  ScriptDocument& now = document();
  script::EditedText& text = branch().text();
  if (now.job && now.job->edits != branch().edits()) drop_job();
  if (now.job) return;
  if (progress() == Progress::kTyping) {
    if (now.pause_left <= 0 && text.check().parses()) start_job(ScriptJob::For::kEdit, text.get());
  } else if (wants_results()) {
    start_job(ScriptJob::For::kResults, text.get());
  }
}

void Scripting::State::start_job(ScriptJob::For purpose, std::string text,
                                 std::vector<std::size_t> left_out) {
  ScriptDocument& now = document();
  // A run that did not come from a text has its databases only in memory.
  if (now.images == nullptr && (branch().is_written_from_run() || !now.text_of_file))
    now.images = std::make_shared<const session::DiskImages>(session.recording().disk_images);
  script::Options options{now.file};
  options.left_out = std::move(left_out);
  if (now.images != nullptr && !now.images->empty() &&
      images_folder_of(text) == script::kLiveImagesFolder)
    options.run.images = now.images;
  const bool is_new = now.new_program != nullptr && purpose == ScriptJob::For::kEdit;
  options.run.program = is_new ? now.new_program : session::program_of(session);
  now.job = ScriptJob{purpose, options,
                      script::Runner(std::move(text), options, is_new ? nullptr : &now.reusable),
                      branch().edits()};
}

void Scripting::State::drop_job() {
  ScriptDocument& now = document();
  if (!now.job) return;
  if (now.job->purpose == ScriptJob::For::kEdit) now.slow = now.job->seconds > patience.slow;
  if (now.job->runner.run().checkpoints != nullptr) now.reusable = now.job->runner.run();
  now.job.reset();
}

bool Scripting::State::advance_job(const std::function<bool()>& more) {
  ScriptDocument& now = document();
  ScriptJob& job = *now.job;
  if (!job.line) {
    const auto start = std::chrono::steady_clock::now();
    const bool ended = job.runner.work(more);
    job.seconds += seconds_of_script_since(start);
    if (!ended) return false;
    const script::Run& ran = job.runner.run();
    if (!ran.verdict->began || job.purpose == ScriptJob::For::kResults) return true;
    session::Session& run = *job.runner.session();
    const script::Spot spot =
        now.tried ? now.tried->spot(session, session.position()) : branch().spot(session);
    const script::SpotInRun place = script::position_of(
        script::moved(spot, {branch().text().get(), job.runner.text()}), {ran.lines, &run});
    job.line = place.line;
    if (now.opens_at) {
      show_error(ui, run.begin_seek(where_scenario_opens(*now.opens_at, *ran.verdict)));
    } else if (place.at != run.position()) {
      show_error(ui, run.begin_seek(session::AtPosition{place.at}));
    }
  }
  const Result<bool> arrived = job.runner.session()->continue_seek(more);
  if (!arrived) ui.notice = arrived.error().message;
  return !arrived || *arrived;
}

void Scripting::State::finish_job() {
  ScriptDocument& now = document();
  ScriptJob& job = *now.job;
  const script::Verdict& verdict = *job.runner.run().verdict;
  if (job.purpose == ScriptJob::For::kResults) {
    branch().take_results(job.outcome());
  } else if (!verdict.began) {
    script::TextCheck& check = branch().text().check();
    check.go_on(frame_share());
    // An error of a line is shown below that line.
    if (check.wrong_lines().empty()) ui.notice = verdict.message;
    if (check.wrong_lines().empty() && job.purpose == ScriptJob::For::kEdit)
      now.problem = verdict.message;
  } else if (job.purpose == ScriptJob::For::kEdit) {
    show_rerun(job);
  } else {
    script::ShownResults tried(job.outcome(), branch().text().get());
    tried.compare_with(*branch().results());
    tried.chosen = *job.line;
    job.runner.session()->breakpoints() = session.breakpoints();
    files.try_out(*job.runner.take_session());
    now.trial = job.trial;
    now.tried = std::move(tried);
    ++trials;
  }
  drop_job();
}

void Scripting::State::show_rerun(ScriptJob& job) {
  ScriptDocument& now = document();
  if (auto other = now.texts.place(*job.runner.take_session(), session)) {
    files.replace(*std::move(other));
    if (session.branches() > 1) {
      ui.notice = tr("The other branches are back");
    } else if (now.new_program != nullptr) {
      ui.notice =
          tr("The other branches belong to the old build. Unsaved ones are in File > Recover");
    } else {
      ui.notice =
          tr("Other branches depend on the old text, so this is a new run. Undo returns to them");
    }
  }
  branch().take_run(job.outcome(), session);
  branch().results()->chosen = *job.line;
  now.new_program.reset();
  playback.begin_rerun();
  if (!std::exchange(now.opens_at, std::nullopt) || branch().edits() > 0) return;
  files.forgive();
  show_opened();
}

}  // namespace ui
