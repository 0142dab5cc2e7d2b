#include "app/teaching/lesson/wall.h"

#include <algorithm>
#include <iterator>
#include <variant>

#include "app/teaching/lesson/walkthrough.h"

namespace lesson {
namespace {

// True for a paragraph that begins with a bold word and a colon.
bool has_label(const Block& block) {
  if (block.depth > 0 || block.text.size() < 2 || !block.text.front().strong) return false;
  const std::string &label = block.text[0].text, &rest = block.text[1].text;
  return label.ends_with(':') || label.ends_with("：") || rest.starts_with(':') ||
         rest.starts_with("：");
}

bool points_at(const Step& step, bool (*wanted)(const FocusItem&)) {
  return std::any_of(step.parts.begin(), step.parts.end(), [wanted](const Part& part) {
    const auto* focus = std::get_if<Focus>(&part);
    return focus != nullptr && std::any_of(focus->items.begin(), focus->items.end(), wanted);
  });
}

}  // namespace

ClassQuestion class_question(const Walkthrough& walk) {
  if (walk.asked() != nullptr) return {walk.asked(), true, false};
  const Predict* last = nullptr;
  for (std::size_t i = 0; i < walk.shown_parts(); ++i) {
    if (const auto* predict = std::get_if<Predict>(&walk.shown_step().parts[i])) last = predict;
  }
  return {last, false, last != nullptr && walk.decided(*last)};
}

std::vector<Block> wall_text(const Lesson& lesson, std::size_t step, std::size_t parts,
                             const ClassQuestion& question) {
  const Step& shown = lesson.steps[step];
  if (!shown.wall.empty()) return question.decided ? std::vector<Block>{} : shown.wall;
  const Part* decision = question.decided ? decides(shown, *question.predict) : nullptr;
  std::vector<Block> blocks;
  for (std::size_t i = 0; i < std::min(parts, shown.parts.size()); ++i) {
    const Part& part = shown.parts[i];
    const bool asks =
        question.predict != nullptr && std::get_if<Predict>(&part) == question.predict;
    if (asks && question.open) break;
    if ((asks && question.decided) || &part == decision) blocks.clear();
    if (const auto* prose = std::get_if<Prose>(&part)) {
      std::copy_if(prose->blocks.begin(), prose->blocks.end(), std::back_inserter(blocks),
                   [](const Block& block) { return !block.at_desk; });
    }
  }
  const auto in_list = [](const Block& block) { return block.depth > 0 && !block.quote; };
  const bool sums_up = step + 1 == lesson.steps.size() && question.predict == nullptr;
  // "Sources:" and "Try next:" are for readers.
  if (sums_up) std::erase_if(blocks, has_label);
  if (sums_up && std::any_of(blocks.begin(), blocks.end(), in_list))
    std::erase_if(blocks, [&](const Block& block) { return !in_list(block); });
  return blocks;
}

bool is_about_logs(const Step& step) {
  return points_at(step, [](const FocusItem& item) {
    return item.kind == FocusKind::kLog || (item.kind == FocusKind::kPanel && item.panel == "logs");
  });
}

bool is_about_tape(const Step& step) {
  return points_at(step, [](const FocusItem& item) {
    return item.kind == FocusKind::kPanel && item.panel == "tape";
  });
}

}  // namespace lesson
