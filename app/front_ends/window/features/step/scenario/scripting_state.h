// The private state of Scripting. Only the files that implement Scripting include this.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/explaining/script/branch_texts.h"
#include "app/explaining/script/edits.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/state/files.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"

namespace ui {

// A text that runs beside the shown run, a slice in each frame.
struct ScriptJob {
  enum class For : std::uint8_t {
    kEdit,     // its run replaces the branch
    kTrial,    // its run is shown for a while
    kResults,  // the text has followed the branch, which stays
  };
  For purpose = For::kEdit;
  script::Options options;
  script::Runner runner;
  std::uint64_t edits = 0;  // BranchText::edits() at its start
  ScriptTrial trial{};
  double seconds = 0;
  std::optional<std::size_t> line{};  // set once the run has ended, and seeks its position

  script::Outcome outcome() const { return {runner.text(), options, runner.run()}; }
};

// All that belongs to one opened run. Playback keeps it, so it ends or waits together with the run.
struct ScriptDocument {
  script::BranchTexts texts;
  std::uint64_t id = 0;
  std::string file = "scenario";
  std::optional<std::uint32_t> text_of_file{};  // the id of its entry in `texts`
  // The databases from which a live run has booted; null for an opened scenario.
  std::shared_ptr<const session::DiskImages> images{};
  std::shared_ptr<own::Program> new_program{};  // the next run is the first to use it
  std::optional<session::Target> opens_at{};    // until the first run has ended
  std::optional<ScriptJob> job{};
  script::Run reusable{};  // the latest run that has checkpoints
  double pause_left = 0;   // seconds until the typed text runs
  bool slow = false;
  std::string problem{};
  // These two are set together, while the trial's run is shown.
  std::optional<ScriptTrial> trial{};
  std::optional<script::ShownResults> tried{};
  bool typed_in_trial = false;
};

// Returns a function that returns true for so many seconds from now.
std::function<bool()> script_slice(double seconds);

struct Scripting::State {
  // --- scripting.cc
  ScriptDocument& document();
  script::BranchText& branch() { return document().texts.active().text; }
  // The results of the trial, or else of the branch. May be null.
  script::ShownResults* shown();
  // Null if there is none, or if the text has changed since it began.
  const ScriptJob* rerun();
  bool is_traced() const { return playback.run().trace() != nullptr; }
  bool in_step() const { return ui.shown.has(Show::kStep); }
  // Returns why this run's text cannot be edited at all, or an empty string.
  std::string why_fixed() const;
  bool wants_run() { return branch().needs_run() || document().new_program != nullptr; }
  Progress progress();

  // --- scripting_runs.cc
  // Notices what has happened to the run. With `needs_text`, a live run is written even in Watch.
  void look(const std::function<bool()>& more, bool needs_text = false);
  void work(const std::function<bool()>& more);
  // Runs the text without waiting for a pause in typing.
  void work_at_once();
  void start_due_job();
  void start_job(ScriptJob::For purpose, std::string text, std::vector<std::size_t> left_out = {});
  void drop_job();
  bool wants_results();
  // Returns true when the job's session stands where the user will see it.
  bool advance_job(const std::function<bool()>& more);
  void finish_job();
  void show_rerun(ScriptJob& job);
  void show_opened();
  void keep_actions_apart();

  // --- scripting_edits.cc
  void change(std::string text);
  void undo(bool redo);
  void go_to_line(std::size_t number);
  // Errors: the shown run is not that of the text.
  Status require_run();
  void begin_trial(const ScriptTrial& trial);
  script::LeftOut text_with(const ScriptTrial& trial);
  void apply_trial();
  void end_trial();

  session::Session& session;
  UiState& ui;
  Playback& playback;
  Files& files;
  Patience patience{};
  Pointer pointer{};
  std::uint64_t documents = 0, trials = 0;
};

}  // namespace ui
