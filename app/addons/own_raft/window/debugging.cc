#include "app/addons/own_raft/window/debugging.h"

#include <algorithm>
#include <filesystem>

#include "app/addons/own_raft/explaining/debugger_way.h"
#include "app/addons/own_raft/explaining/lab_way.h"
#include "app/addons/own_raft/window/core_state.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "raft/node_name.h"

namespace ui {
namespace {

// Returns the file's path. An older file stays as it is, since it may be a regression test.
Result<std::string> write_calls(const std::filesystem::path& folder, const std::string& stem,
                                const std::string& calls) {
  std::error_code ignored;
  for (std::size_t number = 1;; ++number) {
    const std::string name = stem + (number == 1 ? "" : "-" + std::to_string(number)) + ".calls";
    const std::string path = os::text_of(folder / name);
    if (!std::filesystem::exists(path, ignored)) {
      RAFT_TRY(files::write_file(path, calls));
      return path;
    }
    const Result<std::string> old = files::read_file(path, calls.size());
    if (old && *old == calls) return path;
  }
}

void show_way(const step::DebuggerWay& way, const std::string& introduction, UiState& state) {
  state.playing = false;
  state.own<CoreState>().debugging = {.written = introduction,
                                      .debugger = way.debugger,
                                      .command = way.command,
                                      .vs_code = way.vs_code,
                                      .hint = way.hint.text()};
  show_dialog(state, Dialog::kDebug);
}

}  // namespace

Status debug_event(const session::Session& session, raft::NodeId node, UiState& state) {
  RAFT_TRY_ASSIGN(const std::string calls, step::calls_until_latest(session, node));
  const std::string stem =
      raft::node_name(node) + "-event-" + std::to_string(session.position().events);
  std::error_code ignored;
  const std::filesystem::path folder =
      state.own<StepState>().folder.empty() ? os::current_folder() : state.own<StepState>().folder;
  Result<std::string> path = write_calls(folder, stem, calls);
  if (!path) path = write_calls(std::filesystem::temp_directory_path(ignored), stem, calls);
  if (!path) return path.error();
  hand_over(*path);
  // A browser's user gets the file as a download, and knows only its name.
  const std::string shown = kInBrowser ? std::filesystem::path(*path).filename().string() : *path;
  const step::DebuggerWay way =
      step::way_to_debugger(session::program_of(session)->command(), shown);
  show_way(way,
           words::tr("The calls that {1} got up to this event are in {2}. Your core plays "
                     "them alone, so no timer runs while you think.",
                     words::names({node}), shown),
           state);
  state.own<CoreState>().debugging.from_recording = lacks_program(&session);
  return ok();
}

void debug_event(const explain::TraceRun& trace, UiState& state) {
  const std::optional<step::DebuggerWay> way = step::way_to_lab_debugger(trace);
  if (!way) return;
  show_way(*way,
           words::tr("This command plays the test's seed again, and stops in your code at this "
                     "event. The clock waits while you think. After an edit of your code, the seed "
                     "may give another run."),
           state);
}

}  // namespace ui
