#include "app/teaching/story/document/close_up_steps.h"

#include "app/teaching/lesson/close_up_focus.h"

namespace story {

std::optional<CloseLook> close_look_of(const Played& played, std::size_t step) {
  const lesson::Step& own = played.lesson.steps[step];
  const auto focuses = lesson::parts_of<lesson::Focus>(own);
  if (step == 0 || focuses.size() != 1 || own.goal() != nullptr ||
      !lesson::parts_of<lesson::Commands>(own).empty())
    return std::nullopt;
  const lesson::Focus& focus = *focuses.front();
  if (const std::uint64_t message = lesson::recalled_message(focus); message != 0)
    return CloseLook{.message = message, .at_vote = focus.items.back().panel == "vote"};
  if (!lesson::opens_node(focus) || focus.items.front().kind != lesson::FocusKind::kNode)
    return std::nullopt;
  return CloseLook{.node = focus.items.front().node};
}

std::size_t step_before_close_ups(const Played& played, std::size_t step) {
  while (close_look_of(played, step)) --step;
  return step;
}

std::size_t step_after_close_ups(const Played& played, std::size_t step) {
  ++step;
  while (step + 1 < played.parts.size() && close_look_of(played, step)) ++step;
  return step;
}

}  // namespace story
