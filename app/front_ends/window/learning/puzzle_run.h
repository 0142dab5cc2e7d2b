// The open puzzle: its game, and the state of the puzzle pane.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "app/checking/explore/job.h"
#include "app/front_ends/window/state/departures.h"
#include "app/teaching/puzzle/game.h"

namespace ui {

class PuzzleRun {
 public:
  // open() reads the puzzle and starts its cluster.
  struct Opened;
  static Result<Opened> open(const std::string& path);

  const puzzle::Game& game() const { return game_; }
  const std::string& path() const { return path_; }
  // Returns a label such as "Puzzle 3", if the file has a number.
  std::string number() const;
  // The next puzzle in the same folder, or an empty string.
  const std::string& next_path() const { return next_path_; }

  // Plays the command as a move, or fails if the puzzle does not allow it.
  Status act(session::Session& session, const sim::Command& command);
  bool step_back(session::Session& session) { return game_.step_back(session); }
  // Call once per frame. Updates the game if the run has jumped in time, and collects the result of
  // the background search.
  void follow(session::Session& session);

  // The number of moves from here to the goal, found by a background search.
  struct Outlook {
    bool known = false;
    std::uint64_t moves = 0;  // 0: the goal can no longer be reached
    bool operator==(const Outlook&) const = default;
  };
  const Outlook& outlook() const { return outlook_; }
  bool hides_mistakes() const { return !game_.solved(); }

  // --- The state of the puzzle pane.
  std::size_t hints = 0;  // hints shown; an extra last hint gives the distance to the goal
  bool to_top = true;     // scroll to the top in the next frame
  double moved_at = -1;   // ImGui::GetTime() when the player last clicked a move
  Departures departures;

 private:
  PuzzleRun(std::string path, puzzle::Puzzle puzzle);
  void look_ahead();

  std::string path_;
  std::string next_path_;
  puzzle::Game game_;
  std::unique_ptr<explore::Job> job_;
  std::optional<std::size_t> looked_at_;  // the move count when the search last started
  Outlook outlook_;
};

struct PuzzleRun::Opened {
  std::unique_ptr<PuzzleRun> run;
  session::Session session;
};

}  // namespace ui
