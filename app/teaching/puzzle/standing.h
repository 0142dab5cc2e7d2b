// Says how a game stands: the moves that are left, the distance to the goal, and the result.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "app/checking/explore/job.h"
#include "app/teaching/puzzle/game.h"

namespace puzzle {

// The number of moves from here to the goal.
struct Outlook {
  bool known = false;
  std::uint64_t moves = 0;  // 0: the goal can no longer be reached
  bool dead_end() const { return known && moves == 0; }
  bool operator==(const Outlook&) const = default;
};

// Finds the outlook with a search in the background.
class Lookout {
 public:
  // Call once per frame. Starts a search after each move, and collects its result.
  void follow(const Game& game);
  bool busy() const { return job_ != nullptr; }
  const Outlook& outlook() const { return outlook_; }

 private:
  std::unique_ptr<explore::Job> job_;
  std::optional<std::size_t> looked_at_;  // the move count when the search last started
  Outlook outlook_;
};

std::string count_words(std::uint64_t moves);
std::string left_words(const Game& game);
std::string outlook_words(const Outlook& outlook);
// These two describe a solved puzzle.
std::string verdict_words(const Puzzle& puzzle);
std::string score_words(const Game& game);

}  // namespace puzzle
