// The puzzle that is open in the window: its game, and what the pane remembers.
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
  // Reads the puzzle and boots its cluster.
  struct Opened;
  static Result<Opened> open(const std::string& path);

  const puzzle::Game& game() const { return game_; }
  const std::string& path() const { return path_; }
  // "Puzzle 3" if the file has a number.
  std::string number() const;
  // The next one in the folder; empty: there is none.
  const std::string& next_path() const { return next_path_; }

  // Whatever somebody does to the run is a move, or refused.
  Status act(session::Session& session, const sim::Command& command);
  bool step_back(session::Session& session);
  // Each frame: somebody may have gone elsewhere in the run, and what lies ahead may be known.
  void follow(session::Session& session);

  // How many moves it takes from here, searched beside the window.
  struct Outlook {
    bool known = false;
    std::uint64_t moves = 0;  // 0: it cannot be done any more
  };
  const Outlook& outlook() const { return outlook_; }
  bool hides_mistakes() const { return !game_.solved(); }

  // --- What the pane remembers.
  std::size_t hints = 0;    // that are shown; one more than there are: the distance, too
  bool to_top = true;       // scroll there in the next frame
  float news_height = 150;  // in the frame before
  double moved_at = -1;     // seconds of the window, when a row was last clicked
  Departures departures;

 private:
  PuzzleRun(std::string path, puzzle::Puzzle puzzle);
  void look_ahead();

  std::string path_;
  std::string next_path_;
  puzzle::Game game_;
  std::unique_ptr<explore::Job> job_;
  std::optional<std::size_t> looked_at_;  // moves, when it was last looked how far the goal is
  Outlook outlook_;
};

struct PuzzleRun::Opened {
  std::unique_ptr<PuzzleRun> run;
  session::Session session;
};

}  // namespace ui
