#include "app/teaching/lesson/step_play.h"

#include <variant>
#include <vector>

namespace lesson {
namespace {

// Returns the questions between the previous deciding part and this one, oldest first.
std::vector<const Predict*> open_before(const Lesson& lesson, std::size_t number,
                                        std::size_t part) {
  std::vector<const Predict*> open;
  for (std::size_t i = number + 1; i-- > 0;) {
    const Step& step = lesson.steps[i];
    for (std::size_t k = i == number ? part : step.parts.size(); k-- > 0;) {
      if (is_deciding(step, step.parts[k])) return open;
      if (const auto* predict = std::get_if<Predict>(&step.parts[k]))
        open.insert(open.begin(), predict);
    }
  }
  return open;
}

}  // namespace

const Part* last_of_goal(const Step& step) {
  const Part* last = nullptr;
  for (const Part& part : step.parts) {
    const auto* commands = std::get_if<Commands>(&part);
    const bool by_hand = commands && commands->doing == Doing::kByHand;
    if (by_hand || std::holds_alternative<Goal>(part)) last = &part;
  }
  return last;
}

bool is_deciding(const Step& step, const Part& part) {
  if (const auto* commands = std::get_if<Commands>(&part))
    return commands->doing != Doing::kByHand || &part == last_of_goal(step);
  return std::holds_alternative<Goal>(part) && &part == last_of_goal(step);
}

const Part* decides(const Step& step, const Predict& predict) {
  bool after = false;
  for (const Part& part : step.parts) {
    if (after && is_deciding(step, part)) return &part;
    if (const auto* asked = std::get_if<Predict>(&part))
      after = after || asked->line == predict.line;
  }
  return nullptr;
}

Status play_parts(const Lesson& lesson, std::size_t number, std::size_t& cursor,
                  const PartPlayer& player) {
  const Step& step = lesson.steps[number];
  const Part* const goal_at = last_of_goal(step);
  for (; cursor < step.parts.size(); ++cursor) {
    const Part& part = step.parts[cursor];
    if (!player.meet(part)) break;
    if (const auto* commands = std::get_if<Commands>(&part)) RAFT_TRY(player.play(*commands));
    if (&part == goal_at) {
      RAFT_TRY_ASSIGN(const bool reached, player.reach(*step.goal()));
      if (!reached) break;
    }
    if (!is_deciding(step, part)) continue;
    for (const Predict* predict : open_before(lesson, number, cursor)) player.judge(*predict);
  }
  return ok();
}

}  // namespace lesson
