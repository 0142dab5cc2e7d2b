#include "app/teaching/puzzle/standing.h"

#include <utility>

#include "app/support/os/system.h"
#include "app/support/words/tr.h"

namespace puzzle {

using words::tr;
using words::tr_later;

void Lookout::follow(const Game& game) {
  if (std::exchange(looked_at_, game.count()) != game.count()) {
    outlook_ = {};
    job_.reset();
    if (game.solved()) return;
    explore::Limits limits;
    // In a browser the search blocks the page, so keep it small.
    limits.bytes = os::kWebAssembly ? 16ULL << 20U : 256ULL << 20U;
    if (auto job = explore::Job::start(game.question(), limits))
      job_ = std::make_unique<explore::Job>(*std::move(job));
  }
  if (!job_ || job_->poll()) return;
  const std::unique_ptr<explore::Job> done = std::move(job_);
  if (!done->result()) return;
  const bool found = !done->scenario().empty();
  if (!found && done->end() != explore::End::kWhole) return;
  outlook_ = {true, found ? done->survey().depth + 1 : 0};
}

std::string count_words(std::uint64_t moves) {
  return tr(moves == 1 ? "{1} move" : "{1} moves", moves);
}

std::string left_words(const Game& game) {
  const Left left = game.left();
  const explore::Bounds& bounds = game.puzzle().bounds;
  std::string out;
  const auto add = [&](const char* one, const char* more, std::uint64_t count, std::uint64_t most) {
    if (most == 0) return;
    out += (out.empty() ? "" : " · ") + tr(count == 1 ? one : more, count);
  };
  add(tr_later("{1} election"), tr_later("{1} elections"), left.elections, bounds.campaigns);
  add(tr_later("{1} write"), tr_later("{1} writes"), left.writes, bounds.writes);
  add(tr_later("{1} read"), tr_later("{1} reads"), left.reads, bounds.reads);
  add(tr_later("{1} crash"), tr_later("{1} crashes"), left.crashes, bounds.crashes);
  add(tr_later("{1} copy"), tr_later("{1} copies"), left.duplicates, bounds.duplicates);
  add(tr_later("{1} change of members"), tr_later("{1} changes of members"), left.changes,
      bounds.changes);
  add(tr_later("{1} handover"), tr_later("{1} handovers"), left.transfers, bounds.transfers);
  add(tr_later("{1} compaction"), tr_later("{1} compactions"), left.compactions,
      bounds.compactions);
  return tr("You have left: {1}", out);
}

std::string outlook_words(const Outlook& outlook) {
  if (!outlook.known) return tr("counting the moves from here…");
  return outlook.moves == 1 ? tr("It takes one more move from here.")
                            : tr("It takes {1} moves from here, at least.", outlook.moves);
}

std::string verdict_words(const Puzzle& puzzle) {
  if (puzzle.holds()) return tr("Raft holds: it cannot be broken.");
  return puzzle.goal.violation ? tr("Done. You broke the cluster.") : tr("Done.");
}

std::string score_words(const Game& game) {
  const Puzzle& puzzle = game.puzzle();
  if (puzzle.holds()) return tr("You have met the rule that protects it.");
  const std::string moves = count_words(game.count());
  if (game.count() > puzzle.fewest)
    return tr("{1}; it can be done with {2}.", moves, puzzle.fewest);
  return puzzle.proven ? tr("{1}: a search of all ways found no shorter solution.", moves)
                       : tr("{1}: no shorter solution is known.", moves);
}

}  // namespace puzzle
