#include "app/front_ends/window/state/puzzle_run.h"

#include <utility>

#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/puzzle/library.h"

namespace ui {

PuzzleRun::PuzzleRun(std::string path, puzzle::Puzzle puzzle)
    : path_(std::move(path)), next_path_(lesson::next_beside(path_)), game_(std::move(puzzle)) {}

Result<PuzzleRun::Opened> PuzzleRun::open(const std::string& path) {
  puzzle::Loaded loaded = puzzle::load_puzzle(path);
  if (loaded.error) return *loaded.error;
  if (!loaded.parsed.puzzle) return Error{Code::kInvalidArgument, loaded.parsed.errors.front()};
  auto run = std::unique_ptr<PuzzleRun>(new PuzzleRun(path, *std::move(loaded.parsed.puzzle)));
  RAFT_TRY_ASSIGN(session::Session session, run->game_.begin());
  return Opened{std::move(run), std::move(session)};
}

std::string PuzzleRun::number() const {
  const auto number = lesson::number_of(path_);
  return number ? words::tr("Puzzle {1}", *number) : words::tr("Puzzle");
}

Status PuzzleRun::act(session::Session& session, const sim::Command& command) {
  RAFT_TRY(game_.resume(session));
  return game_.make(session, command);
}

void PuzzleRun::follow(session::Session& session) {
  game_.look(session);
  lookout_.follow(game_);
}

}  // namespace ui
