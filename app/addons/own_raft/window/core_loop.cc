#include "app/addons/own_raft/window/core_loop.h"

#include <algorithm>
#include <filesystem>
#include <utility>
#include <variant>

#include "app/addons/own_raft/window/own_cores.h"
#include "app/addons/own_raft/window/recorded_check.h"
#include "app/addons/own_raft/window/requests.h"
#include "app/explaining/script/outcome.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/state/playback.h"
#include "app/support/os/paths.h"

namespace ui {
namespace {

using LoopStage = CoreState::Loop::Stage;

bool has_milestone(const session::Session& run, session::MilestoneKind kind) {
  return std::any_of(run.milestones().begin(), run.milestones().end(),
                     [kind](const session::Milestone& one) { return one.kind == kind; });
}

// The session knows which violations were expected only up to its position.
bool has_unexpected_violation(const session::Session& run) {
  const std::vector<check::Violation>& found = run.violations();
  if (found.empty()) return has_milestone(run, session::MilestoneKind::kViolation);
  return std::any_of(found.begin(), found.end(), [](const auto& one) { return !one.expected; });
}

const script::Verdict* last_verdict(const Scripting& scripting) {
  const script::Outcome* last = scripting.own_outcome();
  return last != nullptr && last->run.verdict ? &*last->run.verdict : nullptr;
}

CoreState::Loop passed_round(bool failed_before, bool differed_before, bool differs) {
  using words::phrase;
  const words::Phrase holds =
      failed_before ? phrase("The scenario holds now") : phrase("The scenario still holds");
  if (!differs) {
    if (!differed_before) return {LoopStage::kHolds, holds};
    return {LoopStage::kHolds, holds, phrase("Nothing in this run differs from Raft's rules now.")};
  }
  return {LoopStage::kFails,
          differed_before ? phrase("Your core still differs from Raft's rules")
                          : phrase("Your core differs from Raft's rules now"),
          phrase("No line of the scenario fails.")};
}

}  // namespace

CoreLoop::CoreLoop(session::Session& session, UiState& state, Playback& playback,
                   Scripting& scripting, OwnCores& cores)
    : session_(session), state_(state), playback_(playback), scripting_(scripting), cores_(cores) {}

std::string CoreLoop::command_of_run() const {
  const bool shown = playback_.run().session() != nullptr && cores_.there();
  return shown ? session::program_of(session_)->command() : "";
}

bool CoreLoop::shows_check() const { return state_.shown.has(Show::kCheck); }

// The run must not change under a dialog, or in a mode that does not show it.
bool CoreLoop::may_begin_round() const {
  return state_.dialog.open == Dialog::kNone && !state_.shown.hides_run() &&
         (shows_check() || scripting_.why_read_only().empty());
}

bool CoreLoop::may_run() const {
  return !command_of_run().empty() && (cores_.runs() || allowed_.contains(command_of_run()));
}

void CoreLoop::fill_dialog() {
  const auto known = allowed_.find(state_.own<CoreState>().command);
  if (known == allowed_.end()) return;
  state_.own<CoreState>().build = known->second.build;
  state_.own<CoreState>().folder = known->second.folder;
}

Status CoreLoop::allow(const StartCore& wish) {
  RAFT_TRY(own::split_command(wish.command));
  std::error_code ignored;
  if (!wish.folder.empty() && !std::filesystem::is_directory(wish.folder, ignored)) {
    return Error{
        Code::kNotFound,
        words::tr("There is no folder “{1}”. Give the one that holds your source.", wish.folder)};
  }
  cancel();
  state_.own<CoreState>().loop = {};
  round_ = wish;
  from_dialog_ = true;
  if (wish.build.find_first_not_of(' ') == std::string::npos) {
    round_.build.clear();
    return use(round_);
  }
  RAFT_TRY_ASSIGN(build_, own::Build::start(wish.build));
  state_.dialog.error.clear();
  report({LoopStage::kBuilding, words::phrase("Building your core…")});
  return ok();
}

// Does what the dialog has asked for, once the program is built.
Status CoreLoop::use(const StartCore& wish) {
  if (wish.go_on && (!lacks_program(&session_) || scripting_.is_scenario())) {
    RAFT_TRY(play(wish.command));
    close_dialog_if(state_, ok());
  } else {
    RAFT_TRY(cores_.begin(wish.command, wish.go_on));
  }
  allowed_[wish.command] = wish;
  from_dialog_ = false;
  watched_command_.clear();
  watch_.reset();
  return ok();
}

void CoreLoop::watch(const StartCore& wish) {
  state_.own<CoreState>().watched = wish.folder.empty() ? source_folder_of(wish.command, wish.build)
                                                        : os::normal(os::absolute(wish.folder));
  watch_.emplace(state_.own<CoreState>().watched, wish.command);
}

// A recording's command is not watched until the user lets that very run use it.
void CoreLoop::follow_run() {
  const std::shared_ptr<own::Program>& program = session::program_of(session_);
  const bool is_open = shows_check();
  const bool is_back = std::exchange(check_was_open_, is_open) && program != nullptr &&
                       (program == own_program_.lock() || program == played_.lock());
  if (!is_open) own_program_ = program;
  if (std::exchange(openings_, playback_.openings()) != playback_.openings()) {
    // A build and its errors outlast the way into a check, and the way back.
    const bool stays = is_open || is_back;
    if (!stays || !outdated_) state_.own<CoreState>().loop = {};
    if (!stays) {
      attempts_ = 0;
      build_.reset();
      missed_round_ = false;
    }
  }
  const std::string command = cores_.runs() ? command_of_run() : "";
  if (command.empty()) state_.own<CoreState>().watched.clear();
  if (std::exchange(watched_command_, command) == command) return;
  watch_.reset();
  saved_.clear();
  unplayed_.clear();
  outdated_ = false;
  ++builds_;
  if (command.empty()) return;
  // A command from the command line is allowed, too.
  const StartCore& wish = allowed_.try_emplace(command, StartCore{command}).first->second;
  cores_.remember(command);
  if (!kInBrowser) watch(wish);
}

bool CoreLoop::look() {
  if (!watch_ || build_ != nullptr) return false;
  const std::vector<std::string> saved = watch_->look();
  saved_.insert(saved_.end(), saved.begin(), saved.end());
  outdated_ = outdated_ || !saved.empty();
  look_in_ = watch_->settles() ? files::kSettlesWithin : files::kLookEvery;
  return watch_->settles() || !saved.empty();
}

bool CoreLoop::busy() const { return build_ != nullptr || (watch_ && watch_->settles()); }

void CoreLoop::follow(double seconds) {
  follow_run();
  // The user has left the dialog, so its commands are not allowed.
  if (state_.dialog.open != Dialog::kOwnCore && std::exchange(from_dialog_, false) && !cancel())
    report({});
  if (build_ != nullptr) return follow_build();
  if (state_.own<CoreState>().loop.stage != LoopStage::kIdle) report_run();
  look_in_ -= seconds;
  if (look_in_ <= 0) look();
  if (missed_round_ && !is_outdated() && !shows_check() && may_begin_round()) {
    missed_round_ = false;
    // This round reports nothing, so that the news about the check stays.
    std::string news = state_.notice;
    const Status played = replay(watched_command_);
    report({});
    if (state_.notice.empty()) state_.notice = std::move(news);
    show_error(state_, played);
  }
  if (saved_.empty() || !may_begin_round()) return;
  unplayed_.insert(unplayed_.end(), saved_.begin(), saved_.end());
  saved_.clear();
  if (!allowed_[watched_command_].build.empty() || !needs_build(watched_command_, unplayed_))
    return again();
  // To play the old program would blame the new source for its faults.
  report({LoopStage::kBroken, words::phrase("Your core is not built yet"),
          words::phrase("Build it and run it again, or give a build command in Run > Own core…")});
}

void CoreLoop::again() {
  follow_run();
  if (watch_) watch_->catch_up();
  saved_.clear();
  unplayed_.clear();
  builds_in_a_row_ = 0;
  begin_round(command_of_run());
}

void CoreLoop::begin_round(const std::string& command) {
  round_ = allowed_.at(command);
  outdated_ = true;
  from_dialog_ = false;
  build_.reset();
  if (round_.build.empty()) return (void)play(round_.command);
  ++builds_in_a_row_;
  Result<std::unique_ptr<own::Build>> started = own::Build::start(round_.build);
  if (!started) {
    return report({LoopStage::kBroken, words::phrase("The build failed"),
                   words::Phrase::as_is(started.error().message)});
  }
  build_ = *std::move(started);
  report({LoopStage::kBuilding, words::phrase("Building your core…")});
}

bool CoreLoop::cancel() {
  if (build_ == nullptr) return false;
  build_.reset();
  if (watch_) watch_->catch_up();
  state_.own<CoreState>().loop = {};
  state_.notice = words::tr("Cancelled: your run is unchanged");
  return true;
}

void CoreLoop::follow_build() {
  std::optional<own::Build::Outcome> outcome = build_->poll();
  if (!outcome) return;
  build_.reset();
  // The user may have saved again meanwhile. But a build may also write source files each time.
  constexpr int kMostBuilds = 4;
  const bool outdated = watch_ && watch_->catch_up();
  if (outdated && !from_dialog_ && builds_in_a_row_ < kMostBuilds)
    return begin_round(watched_command_);
  if (!outcome->failure.empty()) {
    return report({LoopStage::kBroken, words::phrase("The build failed"),
                   words::Phrase::as_is(round_.build + ": " + outcome->failure),
                   std::move(outcome->printed)});
  }
  if (!from_dialog_) return (void)play(round_.command);
  report({});
  if (const Status used = use(round_); !used) state_.dialog.error = used.error().message;
}

// One node is booted first, so that the last run stays if the program does not even start.
Status CoreLoop::play(const std::string& command) {
  sim::ClusterConfig alone;
  alone.nodes = 1;
  RAFT_TRY_ASSIGN(alone.program, own::Program::of_command(command));
  cores_.wait_for(*alone.program);
  RAFT_TRY_ASSIGN(session::Session booted, session::Session::start(alone));
  if (Status started = check_program(booted); !started) {
    const auto& calls = alone.program->steps();
    CoreState::Loop broken{LoopStage::kBroken, words::phrase("Your core does not start")};
    if (!calls.empty()) broken.printed = calls.back().printed;
    if (broken.printed.empty()) broken.detail = words::Phrase::as_is(started.error().message);
    report(std::move(broken));
    return started;
  }
  outdated_ = false;
  ++builds_;
  missed_round_ = shows_check();
  if (!shows_check()) return replay(command);
  report({});  // CoreChecking plays the open check again
  return ok();
}

Status CoreLoop::replay(const std::string& command) {
  if (cores_.there() && recorded_check(session_, state_)) {
    report({});
    return session::program_of(session_)->allow(command);
  }
  const script::Verdict* before = last_verdict(scripting_);
  failed_before_ =
      before != nullptr ? before->exit != session::Exit::kOk : has_unexpected_violation(session_);
  differed_before_ = has_milestone(session_, session::MilestoneKind::kDifference);
  RAFT_TRY_ASSIGN(const std::shared_ptr<own::Program> program, own::Program::of_command(command));
  cores_.wait_for(*program);
  cores_.remember(command);
  state_.file.clear();  // Ctrl+S must not replace the recording of the old build
  ++attempts_;
  played_ = program;
  outcomes_ = scripting_.own_outcomes();
  report({LoopStage::kPlaying, words::phrase("Playing the scenario with your core…")});
  scripting_.rerun_with(program);
  return ok();
}

void CoreLoop::report_run() {
  using words::phrase;
  const LoopStage stage = state_.own<CoreState>().loop.stage;
  const bool newer =
      std::exchange(outcomes_, scripting_.own_outcomes()) != scripting_.own_outcomes();
  if (stage != LoopStage::kPlaying) {
    // The report was about the text before this edit.
    if (newer && stage != LoopStage::kBroken) report({});
    return;
  }
  const Scripting::Progress progress = scripting_.progress();
  if (progress == Scripting::Progress::kTyping || progress == Scripting::Progress::kRunning) return;
  const script::Verdict* verdict = last_verdict(scripting_);
  if (verdict == nullptr || played_.expired() || played_.lock() != session::program_of(session_)) {
    report({});
    state_.notice = words::tr("The scenario has not run with your new core yet.");
    return;
  }
  if (verdict->exit == session::Exit::kOk) {
    if (scripting_.has_left_scenario() &&
        !has_milestone(session_, session::MilestoneKind::kDifference))
      return report({LoopStage::kHolds, phrase("Nothing fails on this branch"),
                     phrase("It lacks the later lines of the scenario.")});
    return report(passed_round(failed_before_, differed_before_,
                               has_milestone(session_, session::MilestoneKind::kDifference)));
  }
  // A correct core may not send the message that a line drops, so this says nothing about the core.
  if (!verdict->violation && verdict->failed &&
      std::holds_alternative<sim::Command>(verdict->failed->what)) {
    return report({LoopStage::kFails,
                   phrase("Line {1} cannot be done with this build", verdict->line),
                   phrase("That need not be your core's fault. Change or delete the line in Step, "
                          "and the later lines run.")});
  }
  report({LoopStage::kFails,
          failed_before_ ? phrase("The scenario still fails") : phrase("The scenario fails now"),
          verdict->line == 0 ? phrase("This was attempt {1}.", attempts_)
                             : phrase("Attempt {1} fails at line {2}.", attempts_, verdict->line)});
}

void CoreLoop::report(CoreState::Loop loop) {
  if (!loop.title.empty() || state_.notice == state_.own<CoreState>().loop.title.text())
    state_.notice = loop.title.text();
  if (loop.stage == LoopStage::kBroken && state_.dialog.open == Dialog::kNone) {
    // In a small window, the editor is a tab of the same pane.
    if (state_.own<StepState>().tab != StepTab::kScenario)
      state_.own<StepState>().show(StepTab::kResult);
    if (!state_.shown.has(Show::kStep)) open_page(state_, Page::kProgram);
  }
  state_.own<CoreState>().loop = std::move(loop);
}

}  // namespace ui
