// The headline above the stage, and the sign that idle time is skipped.
#pragma once

#include "app/explaining/explain/failure.h"
#include "app/front_ends/window/common/panels.h"

namespace ui {

// Returns the run's first failed check, or else the failed line of its scenario.
explain::Failure shown_failure(const PanelContext& c);
// True if Step is about its latest event, and not about a tick, the result or a node.
bool shows_one_event(const PanelContext& c);
// Brings UiState::headliner to this frame.
void follow_headline(PanelContext& c);
// Draws both lines within `box`. The second has only `second_room` of its width.
void draw_stage_headline(PanelContext& c, Surface& s, const scene::Box& box, float second_room);

float skip_sign_width(Surface& s);
void draw_skip_sign(PanelContext& c, Surface& s, scene::Point corner);

}  // namespace ui
