// The parts of the bar above the tape. transport.cc puts them together.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/panels/panels.h"

namespace ui {

// A button of the bar is a frame with one or two parts that take clicks.
void draw_bar_frame(Surface& s, const scene::Box& box);
// Returns true if the part was clicked. It uses the label, `enabled`, the tip, and kChosen.
bool bar_part(Surface& s, const std::string& name, const scene::Box& box,
              const ButtonOptions& options);
float bar_label_width(Surface& s, const std::string& label);
enum class BarArrow : std::uint8_t { kLeft, kRight, kDown };
void draw_bar_arrow(Surface& s, scene::Point centre, BarArrow way);
// The line between two groups of buttons.
void draw_bar_divider(Surface& s, scene::Point centre);

// Draws the buttons from Write to Heal, or those of Step. Returns their right edge.
float draw_quick_row(PanelContext& c, Surface& s, const scene::Box& room);
// Draws the menu of Write or Read, if one is open. Call it after the bar's pane has ended.
void draw_request_menu(PanelContext& c);

}  // namespace ui
