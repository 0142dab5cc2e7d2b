// Story's start screen, where the user chooses the point of the run. All of it REQUIRES:
// Storytelling::start() is not null.
#pragma once

#include <string_view>

#include "app/front_ends/window/features/story/panels/story.h"
#include "app/front_ends/window/features/story/story_start.h"

namespace ui {

void draw_story_start(PanelContext& c, scene::Box rest);

namespace drawing {

// The cards of the points, and the one for everything. Together they try to be `room` high.
void add_point_cards(PanelContext& c, Column& page, float room);
// The commands of the run, each with a curve to its moment on the tape.
Piece command_strip(PanelContext& c);
// Draws a command, or a part of one, in at most `room`. A first word is bold.
void draw_command(Surface& s, scene::Point at, std::string_view line, float room, scene::Color ink);
scene::Style command_style(std::string_view line, scene::Color ink);

}  // namespace drawing
}  // namespace ui
