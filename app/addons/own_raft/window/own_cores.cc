#include "app/addons/own_raft/window/own_cores.h"

#include <algorithm>
#include <chrono>

#include "app/addons/own_raft/window/core_state.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/support/os/paths.h"

namespace ui {
namespace {

using words::tr;
using Clock = std::chrono::steady_clock;

// The waiting screen appears only if an answer takes longer than this.
constexpr std::chrono::milliseconds kSoon{1000};

// Checks that the program starts, before the current run is discarded. Does not check the program's
// answers.
Status try_to_start(const std::string& command) {
  RAFT_TRY_ASSIGN(const std::vector<std::string> words, own::split_command(command));
  const auto process = own::Process::start(words);
  if (process) return ok();
  // A page does not know the folder of the terminal.
  if (process.error().code != Code::kNotFound || kInBrowser) return process.error();
  return Error{Code::kNotFound,
               tr("Cannot find the program {1}. Give its full path, or a path relative to {2}.",
                  words.front(), os::current_folder())};
}

}  // namespace

OwnCores::OwnCores(session::Session& session, UiState& state, Files& files, Wait wait)
    : session_(session), state_(state), files_(files), wait_(std::move(wait)) {}

bool OwnCores::there() const { return session::program_of(session_) != nullptr; }
bool OwnCores::runs() const { return there() && !lacks_program(&session_); }

void OwnCores::wait_for(own::Program& program) const {
  // `program` owns the callback, so the captured reference stays valid.
  program.set_patience(
      [wait = wait_, &program, calls = std::size_t{0}, since = Clock::time_point{}]() mutable {
        const auto now = Clock::now();
        // Restart the clock for each new call to the program.
        if (calls != program.steps().size() || since == Clock::time_point{}) since = now;
        calls = program.steps().size();
        if (now - since < kSoon) return true;
        const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(now - since).count();
        return wait({tr("Your program has not answered for {1} s", seconds),
                     tr("After ten seconds, or with Esc, its node halts and the others go on"),
                     program.command(),
                     {}});
      });
}

void OwnCores::follow() {
  const auto& program = session::program_of(session_);
  if (!lacks_program(&session_)) state_.needs_program = false;
  if (program == followed_.lock()) return;
  const bool rerun = state_.own<CoreState>().loop.stage != CoreState::Loop::Stage::kIdle ||
                     state_.shown.has(Show::kCheck);
  followed_ = program;
  if (program == nullptr) return;
  wait_for(*program);
  // The user wants to see the program's output, so open its page.
  if (!rerun || !state_.shown.has(Show::kStep)) open_page(state_, Page::kProgram);
}

Status OwnCores::begin(const std::string& command, bool go_on) {
  RAFT_TRY(try_to_start(command));
  if (go_on && there()) {
    RAFT_TRY(allow(command));
    close_dialog_if(state_, ok());
    return ok();
  }
  const std::uint64_t seed = session_.view().config.seed, nodes = session_.view().config.nodes;
  files_.leave([this, command, seed, nodes] { return start(command, seed, nodes); });
  return ok();
}

Status OwnCores::start(const std::string& command, std::uint64_t seed, std::uint64_t nodes) {
  RAFT_TRY(try_to_start(command));
  RAFT_TRY_ASSIGN(std::shared_ptr<own::Program> program, own::Program::of_command(command));
  wait_for(*program);
  RAFT_TRY(files_.start(seed, nodes, std::move(program)));
  remember(command);
  state_.playing = true;
  return ok();
}

// Keeps the command for the settings file, unless the command contains a line break.
void OwnCores::remember(const std::string& command) {
  if (command.find('\n') == std::string::npos) state_.last_core = command;
}

Status OwnCores::allow(const std::string& command) {
  if (!there()) {
    return Error{Code::kInvalidArgument,
                 tr("This run was made with the built-in core, so it continues with that core")};
  }
  RAFT_TRY(try_to_start(command));
  RAFT_TRY(session::program_of(session_)->allow(command));
  remember(command);
  state_.needs_program = false;
  state_.notice = tr("The program starts with the next event");
  return ok();
}

}  // namespace ui
