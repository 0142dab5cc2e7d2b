#include "app/teaching/lesson/wall.h"

#include <algorithm>
#include <iterator>
#include <variant>

namespace lesson {

std::vector<Block> wall_text(const Lesson& lesson, std::size_t step, std::size_t parts,
                             const Predict* asked) {
  const Step& shown = lesson.steps[step];
  if (!shown.wall.empty()) return shown.wall;
  std::vector<Block> blocks;
  for (std::size_t i = 0; i < std::min(parts, shown.parts.size()); ++i) {
    if (asked != nullptr && std::get_if<Predict>(&shown.parts[i]) == asked) break;
    if (const auto* prose = std::get_if<Prose>(&shown.parts[i])) {
      std::copy_if(prose->blocks.begin(), prose->blocks.end(), std::back_inserter(blocks),
                   [](const Block& block) { return !block.at_desk; });
    }
  }
  const auto in_list = [](const Block& block) { return block.depth > 0 && !block.quote; };
  const bool sums_up = step + 1 == lesson.steps.size() && asked == nullptr;
  if (sums_up && std::any_of(blocks.begin(), blocks.end(), in_list))
    std::erase_if(blocks, [&](const Block& block) { return !in_list(block); });
  return blocks;
}

bool can_give_way(const std::vector<Block>& text, bool answered) {
  return text.size() > (answered ? 0U : 1U) && text.front().depth == 0;
}

bool is_about_logs(const Step& step) {
  return std::any_of(step.parts.begin(), step.parts.end(), [](const Part& part) {
    const auto* focus = std::get_if<Focus>(&part);
    return focus != nullptr &&
           std::any_of(focus->items.begin(), focus->items.end(), [](const FocusItem& item) {
             return item.kind == FocusKind::kLog ||
                    (item.kind == FocusKind::kPanel && item.panel == "logs");
           });
  });
}

}  // namespace lesson
