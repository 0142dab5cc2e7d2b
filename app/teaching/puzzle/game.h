// A puzzle that is being played. The player has the same moves as the search, so the search can
// find the fewest moves needed. The caller owns the session, and may rewind it between moves.
#pragma once

#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

// The event in which a core refused something, and the rule that the core followed.
struct Refusal {
  explore::Defence rule = explore::Defence::kOlderLog;
  sim::Fact fact;
};

// A move that has been made.
struct Made {
  explore::Step step;
  std::string line;   // its line in a `solution` block
  sim::Position end;  // the run's position after the move
  std::vector<Refusal> refusals;
  bool reached = false;  // it reached the goal
};

// How many moves of each limited kind are left.
struct Left {
  std::uint64_t elections = 0, writes = 0, crashes = 0, duplicates = 0, changes = 0, transfers = 0,
                compactions = 0, reads = 0;
};

// A move that is possible now.
struct Move {
  sim::Command command;
  raft::NodeId node;          // the node that acts, or that receives the message
  std::uint64_t message = 0;  // the id of its message; 0: none
};

class Game {
 public:
  explicit Game(Puzzle puzzle) : puzzle_(std::move(puzzle)) {}

  const Puzzle& puzzle() const { return puzzle_; }
  // Starts the cluster and makes the moves of the `before` block. Errors name the puzzle's file.
  Result<session::Session> begin();

  // Fails, and changes nothing, if the command is not a possible move. The error is for the player.
  Status make(session::Session& session, const sim::Command& command);
  // Checks whether the command is a possible move, without making it.
  Status can(session::Session& session, const sim::Command& command) const;
  // Returns all possible moves: those of nodes first, then those of messages.
  std::vector<Move> moves(session::Session& session) const;

  // Returns the command for a step of the search. Fails if the simulation cannot repeat that step.
  Result<sim::Command> command_of(session::Session& session, const explore::Step& step) const;

  // Forgets the moves that end after the session's current position. There are such moves if the
  // player has rewound the run.
  void look(const session::Session& session);
  // Calls look(), then moves the session to the end of the last remaining move. So the next move
  // cannot start in the middle of another.
  Status resume(session::Session& session);
  // Undoes the last move. Returns false if there is none.
  bool step_back(session::Session& session);

  std::uint64_t count() const { return made_.size() - before_; }
  const std::vector<Made>& made() const { return made_; }  // including the `before` block
  bool solved() const { return !made_.empty() && made_.back().reached; }
  Left left() const;
  // Returns the player's moves as the text of a `solution` block.
  std::string solution() const;
  // Returns the input for a search that finds the fewest moves from here.
  explore::Question question() const;

 private:
  Result<explore::Step> step_of(session::Session& session, const sim::Command& command) const;
  bool reached(session::Session& session, const Made& move, std::size_t violations) const;

  Puzzle puzzle_;
  std::vector<Made> made_;
  std::size_t before_ = 0;  // number of moves from the `before` block
  sim::Position begin_;
};

}  // namespace puzzle
