// Every panel is a function. It gets the cluster's view and the window's state, draws, and sends
// commands through the outbox.
#pragma once

#include "app/front_ends/window/common/message_actions.h"
#include "app/front_ends/window/common/panel_context.h"
#include "app/front_ends/window/features/watch/pages/pages.h"
#include "app/front_ends/window/state/layout.h"
#include "app/front_ends/window/state/shown_run.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/column.h"
#include "app/front_ends/window/widgets/keys.h"

namespace explain {
struct Differences;
}
namespace scene {
struct HitRegion;
struct RingLayout;
}  // namespace scene

namespace check {
struct Difference;
}

namespace ui {

struct Waiting;

// Draws all panels where the layout puts them.
void draw_window(PanelContext& c);

void draw_header(PanelContext& c);
void draw_stage(PanelContext& c);
// Draws the headline, the tabs of the views and the verdict, from `top` down. Returns the box that
// the picture keeps clear. It does not depend on the words, and may be as wide as the stage.
scene::Box draw_stage_head(PanelContext& c, Surface& s, float top);
// A sentence about the user's own core, if there is one. Returns the height used.
float draw_own_sentence(PanelContext& c, Surface& s, float x, float y);
// Returns the first event at which the user's core differs from Raft's rules. Returns null if
// draw_own_sentence() is not showing such a difference.
const check::Difference* told_difference(const PanelContext& c);
// Draws the stage, the logs and the right pane while two branches are compared.
void draw_comparison(PanelContext& c);
void draw_differences(PanelContext& c, Column& page, const explain::Differences& all);
void draw_demo(PanelContext& c);
// Draws the last event and its reason in large letters.
void draw_caption(PanelContext& c);
void draw_time(PanelContext& c);
// Call it before the tape itself takes the mouse.
void touch_tape_marks(PanelContext& c, Surface& s, const scene::TapeScale& scale);
// Opens the dialog that edits the bookmark or caption, or that adds one.
void ask_for_mark(UiState& state, std::optional<session::Mark> mark);
void draw_splitters(PanelContext& c);
void draw_context_menu(PanelContext& c);
void draw_dialogs(PanelContext& c);
// Covers the window while it waits for the user's own core.
void draw_waiting(const Gui& gui, const Waiting& waiting);

// Returns true while the user drags a line across the ring. The caller must then not treat the
// release as a click. `over` is the target under the mouse.
bool cut_with_mouse(PanelContext& c, Surface& s, const Touch& touch,
                    const scene::RingLayout& layout, const scene::Target& over);

// Draws the sequence view, and adds its clickable regions to `hits`.
void draw_sequence(PanelContext& c, Surface& s, const scene::Box& box,
                   std::vector<scene::HitRegion>& hits);

// The history view: the clients' operations, and charts.
void draw_history(PanelContext& c, Surface& s, const scene::Box& box);

void draw_console(PanelContext& c, Surface& s, const scene::Box& box);

// Left and right margin of panes.
inline float pane_margin(const Layout& layout) { return layout.tabbed ? 16.0f : 24.0f; }
std::string bytes_text(std::uint64_t bytes);

}  // namespace ui
