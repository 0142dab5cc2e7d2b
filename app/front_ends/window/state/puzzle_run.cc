#include "app/front_ends/window/state/puzzle_run.h"

#include <utility>

#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/puzzle/library.h"

namespace ui {
namespace {

bool solution_works(puzzle::Puzzle read, std::uint64_t rules) {
  read.bounds.rules = rules;
  puzzle::Game game(read);
  auto session = game.begin();
  if (!session) return false;
  for (const puzzle::MoveLine& move : read.solution) {
    if (!game.make(*session, move.command)) return false;
  }
  return game.solved() || read.solution.empty();
}

}  // namespace

PuzzleRun::PuzzleRun(std::string path, puzzle::Puzzle puzzle)
    : path_(std::move(path)), next_path_(lesson::next_beside(path_)), game_(std::move(puzzle)) {}

Result<PuzzleRun::Opened> PuzzleRun::open(const std::string& path, std::uint64_t rules) {
  puzzle::Loaded loaded = puzzle::load_puzzle(path);
  if (loaded.error) return *loaded.error;
  if (!loaded.parsed.puzzle) return Error{Code::kInvalidArgument, loaded.parsed.errors.front()};
  puzzle::Puzzle& read = *loaded.parsed.puzzle;
  if (rules != 0) read.bounds.rules = rules;
  const auto works = [&read](std::uint64_t tried) { return solution_works(read, tried); };
  const auto older =
      works(read.bounds.rules) ? std::nullopt : lesson::find_older_rules(read.bounds.rules, works);
  auto run = std::unique_ptr<PuzzleRun>(new PuzzleRun(path, std::move(read)));
  auto session = run->game_.begin();
  if (!session) return older ? open(path, *older) : session.error();
  if (older) run->outdated = {*older, words::phrase("The author's solution does not work.")};
  return Opened{std::move(run), *std::move(session)};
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
