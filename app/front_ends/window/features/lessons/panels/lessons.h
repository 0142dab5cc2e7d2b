// The panels of lessons and puzzles.
#pragma once

#include <cstdint>
#include <vector>

#include "app/front_ends/window/common/panels.h"

namespace ui {

// The whole lesson screen, and then its parts.
void draw_guide_screen(PanelContext& c);
void draw_guide_picture(PanelContext& c);
void draw_lesson(PanelContext& c, LessonRun& run);
void draw_puzzle(PanelContext& c, PuzzleRun& run);
// The bar above a lesson while one of its questions is asked again.
void draw_asked_again(PanelContext& c, const scene::Box& box);
// The bar that leads back to a lesson or puzzle from All tools.
void draw_lesson_bar(PanelContext& c);

}  // namespace ui
