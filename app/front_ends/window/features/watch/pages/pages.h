// These draw the pages of the right pane. Each has its own file.
#pragma once

namespace presenting {
struct EarlierRows;
}

namespace scene {
struct Box;
}

namespace ui {

class Column;
struct PanelContext;

void draw_checks(PanelContext& c, Column& page);
void draw_faults(PanelContext& c, Column& page);
// REQUIRES: a question is open.
void draw_open_question(PanelContext& c, Column& page);
// Null if there is no step whose changes are to be lit.
const presenting::EarlierRows* rows_before_step(const PanelContext& c);
// These open their own panes inside the box.
void draw_logs(PanelContext& c, const scene::Box& box);
void draw_selected(PanelContext& c, const scene::Box& box);
void draw_moments(PanelContext& c, const scene::Box& box);

}  // namespace ui
