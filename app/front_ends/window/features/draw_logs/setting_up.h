// The mode Draw logs. It shows the editor for drawn logs or a problem of Practice, and leads to the
// runs that prove their answers. The user's own run waits meanwhile.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/draft.h"
#include "app/front_ends/window/features/draw_logs/drawing_file.h"
#include "app/front_ends/window/features/draw_logs/exercising.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/presenting/drawn_board.h"
#include "app/teaching/exercises/practice.h"

namespace progress {
class Memory;
}
namespace story {
class Document;
}

namespace ui {

class Files;
class Playback;

class SettingUp {
 public:
  // The references must outlive this object.
  SettingUp(session::Session& session, UiState& state, Playback& playback, Files& files,
            progress::Memory& memory);

  // Goes to the editor, or from a proof to where it was asked for.
  void enter();
  // Call it each frame, before the panels are drawn.
  void follow();
  // Returns true if it has used a key of this frame.
  bool take_keys();
  // For Esc. Both return false if there was nothing to close.
  bool close_chooser();
  bool close();

  // --- The editor
  Draft& draft() { return draft_; }
  DrawingFile& file() { return file_; }
  // Goes to the editor, and keeps its drawing even if the run has one of its own.
  void show_drawing();
  // `origin` is "moment", "empty", "random" or the name of a figure.
  void start_from(const std::string& origin);
  // On an error the drawing stays.
  Status read(const std::string& text);
  // Replaces the user's run, after asking to save it. `core` is the command of an own core, or "".
  void play_from_here(const std::string& core);
  Exercising& exercising() { return exercising_; }

  // --- Proofs
  void show_proof(const std::string& title, const std::string& scenario);
  // Null unless a proof is shown.
  const std::string* proof_title() const;
  void replay_proof() { show_proof(std::string(proof_title_), std::string(proof_scenario_)); }
  // Makes the proof the user's run, after asking to save the old one.
  void keep_proof();
  // Drafts a lesson of the proof that is shown. Returns null if the user has acted in it.
  Result<std::unique_ptr<story::Document>> draft_of_proof() const;

  // --- Practice
  // Null unless a problem is open.
  const exercises::Practice* practice() const { return practice_ ? &*practice_ : nullptr; }
  // The same seed gives the same problems.
  void practise(std::uint64_t level, std::uint64_t seed);
  void pose(exercises::Problem problem);
  void answer(std::optional<std::size_t> option);
  bool has_deciding_run() const { return !deciding_run_.empty(); }
  void show_deciding_run();
  // After a single problem it returns to the editor.
  void next_problem();
  // For a presenter's remote: shows the answer, then the run, then the next problem. Returns false
  // if no problem is open.
  bool go_on();
  // What the wall and the phones show. Returns nullopt if they show the run or the lesson.
  std::optional<presenting::DrawnBoard> for_class() const;
  // What a class calls the nodes: the paper's names, if the logs are one of its figures.
  std::vector<std::string> class_names() const;

  // Sent when the user has asked for a problem, so that a room can show it to the class.
  Signal<> new_problem;

 private:
  void open_mode();
  void begin_problem();
  bool take_practice_keys();

  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Files& files_;
  progress::Memory& memory_;
  Draft draft_;
  DrawingFile file_;
  std::uint64_t booted_run_ = UINT64_MAX;  // the run whose `boot` lines the editor has seen
  std::uint64_t random_seed_ = 0;
  std::string proof_title_, proof_scenario_;
  std::size_t proof_commands_ = 0;  // before the user has acted
  Exercising exercising_{state_};
  std::optional<exercises::Practice> practice_;
  std::size_t problems_ = 0;
  std::string deciding_run_;
  Show before_practice_ = Show::kSetUp;
};

}  // namespace ui
