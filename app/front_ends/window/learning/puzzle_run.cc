#include "app/front_ends/window/learning/puzzle_run.h"

#include <utility>

#include "app/front_ends/window/platform/outside.h"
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
  if (looked_at_ != game_.count()) look_ahead();
  if (!job_ || job_->poll()) return;
  const std::unique_ptr<explore::Job> done = std::move(job_);
  if (!done->result()) return;
  const bool found = !done->scenario().empty();
  if (!found && done->end() != explore::End::kWhole) return;
  outlook_ = {true, found ? done->survey().depth + 1 : 0};
}

void PuzzleRun::look_ahead() {
  looked_at_ = game_.count();
  outlook_ = {};
  job_.reset();
  if (game_.solved()) return;
  explore::Limits limits;
  // In a browser the search blocks the window, so keep it small.
  limits.bytes = kInBrowser ? 16ull << 20 : 256ull << 20;
  if (auto job = explore::Job::start(game_.question(), limits))
    job_ = std::make_unique<explore::Job>(*std::move(job));
}

}  // namespace ui
