// Small pictures for the panes of lessons and puzzles.
#pragma once

#include <cstdint>
#include <functional>

#include "app/front_ends/window/widgets/pieces.h"
#include "app/teaching/lesson/walkthrough.h"

namespace ui::drawing {

// A frame with an arrow and the logo. The label may be empty.
Piece course_button(std::string label);
// A dot for each beat of the shown step.
Piece beat_dots(const lesson::Walkthrough& walk);
// A bar for each step. A click on a step that the learner has reached calls `go_to`. All steps
// count as reached if the learner `has_finished` the lesson before.
Piece lesson_steps(const lesson::Walkthrough& walk, bool has_finished,
                   std::function<void(std::size_t)> go_to);
// A bar for each move of the shortest solution, plus a red bar for each extra move the player made.
Piece puzzle_steps(std::uint64_t made, std::uint64_t fewest);

// The symbol for the message that a puzzle move delivers, or a dot if `message` is null.
Piece move_sign(const sim::ClusterView& view, const sim::MessageView* message);

// A button of a task, as wide as its line. Its label wraps.
Piece move_button(std::string name, std::string label, lesson::Offer::State state, float text_size,
                  Callback on_click);

}  // namespace ui::drawing
