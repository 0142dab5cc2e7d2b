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

// --- step_bar.cc
// Draws Event, Tick, Line and Next stop, each with its way back. Returns their right edge.
float draw_step_pairs(PanelContext& c, Surface& s, const scene::Box& room);
// Says where an action would insert its line. Empty if the text cannot be edited.
std::string insertion_words(const PanelContext& c);
std::string next_at_node_words(const PanelContext& c);
// In a narrower window, the console takes the place of the actions while the user types. Otherwise
// the right pane shows its notices.
inline constexpr float kStepConsoleFrom = 1880;
bool step_bar_has_console(const PanelContext& c);

}  // namespace ui
