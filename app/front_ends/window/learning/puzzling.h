// Leads through puzzles: opens one, goes a move back, shows hints, and goes on to the next.
#pragma once

#include <string>
#include <vector>

#include "app/front_ends/window/learning/puzzle_run.h"
#include "app/support/words/tr.h"

namespace ui {

class Files;
class Look;
class Playback;
struct UiState;

// A puzzle that can be opened.
struct PuzzleEntry {
  std::string path, name, number, title;
  std::uint64_t fewest = 0;
};

class Puzzling {
 public:
  // All must outlive it.
  Puzzling(session::Session& session, UiState& state, Playback& playback, Files& files, Look& look);

  // It is one, and no lesson.
  static bool takes(const std::string& path);
  // Errors: the file cannot be read, or is no puzzle; then nothing has changed.
  Status open(const std::string& path);
  PuzzleRun* puzzle();  // null: none is open
  // Those that come with the program, once somebody asked.
  const std::vector<PuzzleEntry>& puzzles() const { return puzzles_; }
  void find_puzzles();
  void toggle_list();

  void follow();  // each frame

  // --- What a player does. Without a puzzle nothing happens.
  void step_back();
  void start_again();
  void hint();
  void next();
  void close();

 private:
  session::Session& session_;
  UiState& state_;
  Playback& playback_;
  Files& files_;
  Look& look_;
  std::vector<PuzzleEntry> puzzles_;
};

}  // namespace ui
