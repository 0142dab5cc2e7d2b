// The open puzzle: its game, and the state of the puzzle pane.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "app/pictures/scene/target.h"
#include "app/teaching/lesson/older_rules.h"
#include "app/teaching/puzzle/game.h"
#include "app/teaching/puzzle/standing.h"

namespace ui {

class PuzzleRun {
 public:
  // open() reads the puzzle and starts its cluster. `rules` replaces the model of the file, unless
  // it is 0. A puzzle that can begin only under older rules gets those.
  struct Opened;
  static Result<Opened> open(const std::string& path, std::uint64_t rules = 0);

  const puzzle::Game& game() const { return game_; }
  const std::string& path() const { return path_; }
  // Returns a label such as "Puzzle 3", if the file has a number.
  std::string number() const;
  // The next puzzle in the same folder, or an empty string.
  const std::string& next_path() const { return next_path_; }

  // Plays the command as a move, or fails if the puzzle does not allow it.
  Status act(session::Session& session, const sim::Command& command);
  bool step_back(session::Session& session) { return game_.step_back(session); }
  Status resume(session::Session& session) { return game_.resume(session); }
  // Call once per frame. Updates the game if the run has jumped in time, and collects the result of
  // the background search.
  void follow(session::Session& session);

  using Outlook = puzzle::Outlook;
  const Outlook& outlook() const { return lookout_.outlook(); }
  bool searches() const { return lookout_.busy(); }
  bool hides_mistakes() const { return !game_.solved(); }

  // Set if the file's solution works only under older rules.
  std::optional<lesson::Outdated> outdated;

  // --- The state of the puzzle pane.
  std::size_t hints = 0;    // hints shown; an extra last hint gives the distance to the goal
  bool to_top = true;       // scroll to the top in the next frame
  scene::Target hovered{};  // what the move under the pointer acts on

 private:
  PuzzleRun(std::string path, puzzle::Puzzle puzzle);

  std::string path_;
  std::string next_path_;
  puzzle::Game game_;
  puzzle::Lookout lookout_;
};

struct PuzzleRun::Opened {
  std::unique_ptr<PuzzleRun> run;
  session::Session session;
};

}  // namespace ui
