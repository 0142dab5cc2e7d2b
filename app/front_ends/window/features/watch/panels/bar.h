// The parts of the bar above the tape. transport.cc puts them together.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/common/panels.h"
#include "app/presenting/bar_buttons.h"

namespace ui {

// A button of the bar is a frame with one or two parts that take clicks.
void draw_bar_frame(Surface& s, const scene::Box& box);
// Returns true if the part was clicked. It uses the label, `enabled`, the tip, and kChosen.
bool bar_part(Surface& s, const std::string& name, const scene::Box& box,
              const ButtonOptions& options);
// The tooltip of an action, with its key.
Tip bar_tip(Action action);
float bar_label_width(Surface& s, const std::string& label);
enum class BarArrow : std::uint8_t { kLeft, kRight, kDown, kUp };
void draw_bar_arrow(Surface& s, scene::Point centre, BarArrow way, bool enabled = true);
// The line between two groups of buttons.
void draw_bar_divider(Surface& s, scene::Point centre);

// Draws the buttons from Write to Compact, and More if that is needed. Returns their right edge.
float draw_quick_row(PanelContext& c, Surface& s, const scene::Box& room);
// Draws the menu of Write or Read, if one is open. Call it after the bar's pane has ended.
void draw_request_menu(PanelContext& c);

// --- choice_menu.cc
// Opens the menu of a button above it. `name` and `box` are those of the button's widget.
void open_choices(PanelContext& c, const std::string& name, const scene::Box& box,
                  presenting::BarButton button);
bool shows_choices_of(const PanelContext& c, const std::string& name);
// Call it inside the bar's pane, after the buttons.
void draw_choice_menu(PanelContext& c, Surface& s);
// Returns the choice's commands as they would be typed.
std::string lines_of(const presenting::Choice& choice);

// --- transport.cc
// They return the button's box, and its right edge.
scene::Box draw_play(PanelContext& c, Surface& s, float x, float cy);
float draw_speed(PanelContext& c, Surface& s, float x, float cy);
// Chooses a line of a trace.
void draw_line_slider(PanelContext& c, Surface& s, const ShownRun::Lines& place,
                      const scene::Box& box);
// Returns the tick with one decimal. Step, traces and All details have all three.
std::string tick_words(const PanelContext& c, sim::Instant at);
std::string event_words(const PanelContext& c);

}  // namespace ui
