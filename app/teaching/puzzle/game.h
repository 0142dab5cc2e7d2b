// A puzzle that is being played: every move is one of those of a search, so that their count stands
// against the fewest possible. The run belongs to somebody else, who may go back in it between two
// moves.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {

// What a core refused, and for which rule.
struct Refusal {
  explore::Defence rule = explore::Defence::kOlderLog;
  sim::Fact fact;
};

struct Made {
  explore::Step step;
  std::string line;  // as a solution has it
  sim::Position behind;
  std::vector<Refusal> refusals;
  bool reached = false;  // the goal
};

// What is left of the moves that are counted.
struct Left {
  std::uint64_t elections = 0, writes = 0, crashes = 0, duplicates = 0, changes = 0, transfers = 0,
                compactions = 0, reads = 0;
  bool operator==(const Left&) const = default;
};

// Something that can be done.
struct Move {
  sim::Command command;
  raft::NodeId node;          // at which it happens, or where the message arrives
  std::uint64_t message = 0;  // its number; 0: it is none
};

class Game {
 public:
  explicit Game(Puzzle puzzle) : puzzle_(std::move(puzzle)) {}

  const Puzzle& puzzle() const { return puzzle_; }
  // The puzzle's cluster, as the player finds it. Errors name the puzzle's file.
  Result<session::Session> begin();

  // Errors: it is no move of this puzzle, or cannot be made now: a sentence. Then nothing has
  // changed.
  Status make(session::Session& session, const sim::Command& command);
  // Why the command is no move now; ok: it is one.
  Status can(session::Session& session, const sim::Command& command) const;
  // All that can be done now: nodes first, then messages.
  std::vector<Move> moves(session::Session& session) const;

  // The command that is this step of a search. Errors: whole nodes went another way.
  Result<sim::Command> command_of(session::Session& session, const explore::Step& step) const;

  // Somebody may have gone elsewhere in the run: moves that lie behind it are no longer made.
  void look(const session::Session& session);
  // The same, and the run stands right behind the last move again: the next one shall not begin
  // in the middle of another.
  Status resume(session::Session& session);
  // One move back. False: there is none.
  bool step_back(session::Session& session);

  std::uint64_t count() const { return made_.size() - before_; }
  const std::vector<Made>& made() const { return made_; }  // with those of before
  bool solved() const { return !made_.empty() && made_.back().reached; }
  Left left() const;
  // The moves so far, a line each: what a block `solution` holds.
  std::string solution() const;
  // What a search is asked for to find the fewest moves from here on.
  explore::Question question() const;

 private:
  Result<explore::Step> step_of(session::Session& session, const sim::Command& command) const;
  bool reached(session::Session& session, const Made& move, std::size_t violations) const;

  Puzzle puzzle_;
  std::vector<Made> made_;
  std::size_t before_ = 0;  // of them were made when the player began
  sim::Position begin_;
};

}  // namespace puzzle
