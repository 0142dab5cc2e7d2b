// Controls puzzles in the window: opens one, undoes moves, shows hints, and opens the next one.
#pragma once

#include <cstdint>
#include <string>

#include "raft/result.h"

namespace session {
class Session;
}

namespace ui {

class Files;
class Look;
class Playback;
class PuzzleRun;
struct UiState;

class Puzzling {
 public:
  // The arguments must outlive this object.
  Puzzling(session::Session& session, UiState& state, Playback& playback, Files& files, Look& look);

  // Returns true if the file is a puzzle rather than a lesson.
  static bool takes(const std::string& path);
  // Fails, and changes nothing, if the file is unreadable or is not a valid puzzle.
  // `rules` is that of PuzzleRun::open().
  Status open(const std::string& path, std::uint64_t rules = 0);
  PuzzleRun* puzzle();  // null: none is open

  void follow();  // call once per frame
  // Switches the open puzzle to the selected language, and keeps its moves.
  void speak();

  // --- The player's actions. They do nothing if no puzzle is open.
  void step_back();
  void start_again();
  void hint();
  void next();
  void turn_page();  // like next(), but it keeps the moves of an unsolved puzzle
  void close();

 private:
  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Files& files_;
  Look& look_;
};

}  // namespace ui
