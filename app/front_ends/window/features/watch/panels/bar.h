// The parts of the bar above the tape. transport.cc puts them together.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/common/panels.h"

namespace ui {

// A button of the bar is a frame with one or two parts that take clicks.
void draw_bar_frame(Surface& s, const scene::Box& box);
// Returns true if the part was clicked. It uses the label, `enabled`, the tip, and kChosen.
bool bar_part(Surface& s, const std::string& name, const scene::Box& box,
              const ButtonOptions& options);
// The tooltip of an action, with its key.
Tip bar_tip(Action action);
float bar_label_width(Surface& s, const std::string& label);
enum class BarArrow : std::uint8_t { kLeft, kRight, kDown };
void draw_bar_arrow(Surface& s, scene::Point centre, BarArrow way);
// The line between two groups of buttons.
void draw_bar_divider(Surface& s, scene::Point centre);

// Draws the buttons from Write to Heal, and in Step also More. Returns their right edge.
float draw_quick_row(PanelContext& c, Surface& s, const scene::Box& room);
// Draws the menu of Write or Read, if one is open. Call it after the bar's pane has ended.
void draw_request_menu(PanelContext& c);

// --- transport.cc
// They return the button's box, and its right edge.
scene::Box draw_play(PanelContext& c, Surface& s, float x, float cy);
float draw_speed(PanelContext& c, Surface& s, float x, float cy);
// Chooses a line of a trace.
void draw_line_slider(PanelContext& c, Surface& s, const ShownRun::Lines& place,
                      const scene::Box& box);
std::string event_words(const PanelContext& c);

}  // namespace ui
