// The picture that the class sees, as a panel. It takes the clicks on nodes and options.
#pragma once

#include "app/front_ends/window/common/panels.h"
#include "app/presenting/for_class/step_picture.h"

namespace ui {

void draw_class_view(PanelContext& c, const scene::Box& box, const scene::Theme& theme);

// Takes the clicks on the nodes and options of a class picture that is drawn on `s`.
void touch_class_marks(PanelContext& c, Surface& s, const class_picture::Marks& marks);

// --- step_stage.cc
void draw_step_stage(PanelContext& c, Surface& s, scene::Box box, float margin);
// Returns the message of the open answer, or else that of the step.
presenting::MarkedMessage marked_message(const PanelContext& c);

}  // namespace ui
