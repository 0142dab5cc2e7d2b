// The panels of Watch. The other modes that show the run use them, too.
#pragma once

#include <optional>
#include <vector>

#include "app/explaining/explain/compare.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/pictures/class_picture/picture.h"
#include "app/pictures/desk_picture/desk_ring.h"
#include "app/pictures/desk_picture/tape.h"
#include "app/pictures/log_table/table.h"
#include "app/pictures/scene/target.h"
#include "app/presenting/for_class/step_picture.h"

namespace ui {

void draw_stage(PanelContext& c);
// Draws the headline, the tabs of the views and the verdict, from `top` down. Returns the box that
// the picture keeps clear. It does not depend on the words, and may be as wide as the stage.
// In Step it is a band of a fixed height, without the tabs.
scene::Box draw_stage_head(PanelContext& c, Surface& s, float top);
// The button that stands for those tabs in Step. It is 26 high.
void draw_view_menu(PanelContext& c, Surface& s, scene::Point top_right);
inline constexpr float kViewMenuHeight = 22;
// A sentence about the user's own core, if there is one. Returns the height used.
float draw_own_sentence(PanelContext& c, Surface& s, float x, float y);
// Returns the first event at which the user's core differs from Raft's rules. Returns null if
// draw_own_sentence() is not showing such a difference.
const check::Difference* told_difference(const PanelContext& c);
// Draws the stage, the logs and the right pane while two branches are compared.
void draw_comparison(PanelContext& c);
void draw_differences(PanelContext& c, Column& page, const explain::Differences& all);
void draw_time(PanelContext& c);
// Call it before the tape itself takes the mouse.
void touch_tape_marks(PanelContext& c, Surface& s, const scene::TapeScale& scale);
// Opens the dialog that edits the bookmark or caption, or that adds one.
void ask_for_mark(UiState& state, std::optional<session::Mark> mark);
void draw_context_menu(PanelContext& c);

// Returns true while the user drags a line across the ring. The caller must then not treat the
// release as a click. `over` is the target under the mouse.
bool cut_with_mouse(PanelContext& c, Surface& s, const Touch& touch, const picture::DrawnRing& ring,
                    const scene::Target& over);

// Draws the table of logs, and takes the mouse for it.
picture::Table draw_table(PanelContext& c, Surface& s, const scene::Box& box,
                          picture::Density density);
// Gives a field, a leader's mark or a lost entry of that table its tooltip and its question.
void touch_table_value(PanelContext& c, Surface& s, const Touch& touch,
                       const picture::TableHit& hit);

// Draws the sequence view, and adds its clickable regions to `hits`.
void draw_sequence(PanelContext& c, Surface& s, const scene::Box& box,
                   std::vector<scene::HitRegion>& hits);

// The history view: the clients' operations, and charts.
void draw_history(PanelContext& c, Surface& s, const scene::Box& box);

void draw_console(PanelContext& c, Surface& s, const scene::Box& box);
// The notice takes its room from the bottom of the right pane. Without that pane, it floats above
// the bar.
void draw_notice_in_pane(PanelContext& c, scene::Box& rest);
void draw_floating_notice(PanelContext& c);

// The class picture as the stage of Watch or Step.
void draw_step_stage(PanelContext& c, Surface& s, scene::Box box);
// Returns the message of the open answer, or else that of the step.
presenting::MarkedMessage marked_message(const PanelContext& c);
// Takes the clicks on the nodes of a class picture that is drawn on `s`.
void touch_class_marks(PanelContext& c, Surface& s, const picture::Marks& marks);

}  // namespace ui
