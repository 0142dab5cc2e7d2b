// The run as something that one keeps: where it lies, what no file holds, and what is asked before
// it is left. Whatever puts another run in its place comes by here.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/pictures/explain/trace_run.h"
#include "app/simulation/session/session.h"

namespace session {
class Journal;
struct LeftBehind;
}  // namespace session

namespace ui {

class Playback;
struct UiState;

class Files {
 public:
  // All must outlive it.
  Files(session::Session& session, UiState& state, Playback& playback);

  // `leaves` is called whenever another run takes the place of the one that is there.
  void watch(std::function<void()> leaves) { leaves_ = std::move(leaves); }

  // Puts a run in the place of the one that is there; it counts as saved.
  void begin(session::Session run);
  // Errors of all of these: why not; then nothing has changed.
  // `program`: that the nodes run; null: the built-in core. One that does not come up is an error.
  Status start(std::uint64_t seed, std::uint64_t nodes,
               std::shared_ptr<own::Program> program = nullptr);
  Status open_recording(const std::string& path, const session::Target& at);
  Status open_scenario(const std::string& path, const session::Target& at,
                       const std::string& core = {});
  // The same of a text; `name` is for messages.
  Status play_scenario(const std::string& text, const std::string& name);
  // A trace of any implementation; the session is kept beside it and goes on when it is left.
  Status open_trace(const std::string& path, const session::Target& at);
  // Bare cores that a file drives, shown as a trace.
  Status open_interaction(const std::string& path, const session::Target& at);
  // A recording; a lesson if it ends in .md.
  Status save(const std::string& path);
  // Writes where the run lies; false: it lies nowhere yet.
  bool save_again();

  // Whether there is something that no file holds.
  bool unsaved() const;
  // What there is by now is nobody's to lose.
  void forgive();

  // Goes over to something else, which takes the place of this run: at once if nothing is unsaved,
  // else once somebody has said what is to become of it. What fails is told in the dialog or below
  // the stage.
  void leave(std::function<Status()> next);
  void answer_unsaved(bool save_first);
  void stay() { leaving_ = nullptr; }
  // Asked for by a dialog, which closes when it is done.
  void save_from_dialog(const std::string& path);

  // Keeps the session in a journal, also the one that replaces it. Not owned.
  void keep(session::Journal* journal);
  void pulse();  // each frame
  // An earlier session that its program left behind: Ctrl+O begins with it.
  void offer(const session::LeftBehind& session);
  // Its file; empty: there is none.
  const std::string& offered() const { return offered_; }

 private:
  void settle();
  Status show_trace(explain::TraceRun trace, const std::string& path, const session::Target& at);
  void go_on_leaving();

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  std::optional<std::uint64_t> saved_work_ = 0;  // Session::work() that a file holds; none: no file
  std::function<Status()> leaving_;              // what follows once the run is saved or given up
  std::function<void()> leaves_;
  std::string offered_;  // a session that was left behind
  session::Journal* journal_ = nullptr;
  std::chrono::steady_clock::time_point pulsed_;
  sim::Position kept_;  // how far the journal says that the run has come
};

// The dialog that asked closes if it is done, else it says why not.
void close_dialog_if(UiState& state, const Status& done);

}  // namespace ui
