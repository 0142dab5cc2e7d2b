#include "app/teaching/lesson/outline/premise.h"

namespace story {

std::uint64_t premise_in(const lesson::Focus& focus) {
  for (const lesson::FocusItem& item : focus.items) {
    if (item.panel == "premise") return item.index;
  }
  return 0;
}

std::optional<sim::Position> end_of_premise(const Played& played, const lesson::Predict& question,
                                            std::uint64_t commands) {
  for (const auto* block : lesson::parts_of<lesson::Commands>(played.lesson.steps[question.step])) {
    if (block->line < question.line) continue;
    if (commands == 0 || commands > block->statements.size()) break;
    const scenario::Statement& last = block->statements[static_cast<std::size_t>(commands - 1)];
    return played.statements.at(static_cast<std::size_t>(last.place.line)).span.to;
  }
  return std::nullopt;
}

}  // namespace story
