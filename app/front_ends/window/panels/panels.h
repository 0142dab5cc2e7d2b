// Every panel is a function: it gets the view and what the window remembers, draws, and asks for
// commands through the outbox.
#pragma once

#include "app/front_ends/window/app_layout.h"
#include "app/front_ends/window/panels/panel_context.h"
#include "app/front_ends/window/platform/input.h"
#include "app/front_ends/window/state/shown_run.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/column.h"

namespace session {
struct Milestone;
}
namespace scene {
struct HitRegion;
struct RingLayout;
struct Told;
}  // namespace scene

namespace ui {

struct Waiting;

// All of them, as the layout has them.
void draw_window(PanelContext& c);

void draw_header(PanelContext& c);
// The logs as cards that say what was written.
void draw_story_logs(PanelContext& c, const scene::Box& box);
// The tip of an entry of a node's log.
void explain_entry(PanelContext& c, Surface& s, const Touch& touch, raft::NodeId where_it_is,
                   std::uint64_t index);
void draw_rail(PanelContext& c);
void draw_stage(PanelContext& c);
// Above the picture, from `x` on beside the choice of views.
void draw_stage_head(PanelContext& c, Surface& s, float x, float y);
// Below that, if there is something to say. Returns the height used.
float draw_own_sentence(PanelContext& c, Surface& s, float x, float y);
// The difference that it tells; null: none.
const session::Milestone* told_difference(const PanelContext& c);
// Stage, logs and pane while two branches are compared.
void draw_comparison(PanelContext& c);
// The whole window in demo mode.
void draw_demo(PanelContext& c);
// What happened last and why, in large letters.
void draw_caption(PanelContext& c);
void draw_time(PanelContext& c);
// Write, Crash, Partition and Compact, from the left of `room` on. Returns where they end.
float draw_quick_row(PanelContext& c, Surface& s, const scene::Box& room);
void draw_splitters(PanelContext& c);
void draw_context_menu(PanelContext& c);
void draw_dialogs(PanelContext& c);
// The whole window, while a program is waited for.
void draw_waiting(const Gui& gui, const Waiting& waiting);

// Says what a client read, if that is what happened last.
void tell_answer(const PanelContext& c, scene::Told& told);
// `hits`: nodes and messages, over which it does not lie.
void draw_newest_answer(PanelContext& c, Surface& s, const scene::RingLayout& ring,
                        const std::vector<scene::HitRegion>& hits);
// Whether the mouse draws a line across the ring: its end is no click then. `over`: what lies
// below the mouse.
bool cut_with_mouse(PanelContext& c, Surface& s, const Touch& touch,
                    const scene::RingLayout& layout, const scene::Target& over);

// A part of the stage; leaves what answers to the mouse in `hits`.
void draw_sequence(PanelContext& c, Surface& s, const scene::Box& box,
                   std::vector<scene::HitRegion>& hits);

// Instead of it: the clients' operations and charts.
void draw_history(PanelContext& c, Surface& s, const scene::Box& box);

void draw_console(PanelContext& c, Surface& s, const scene::Box& box);

// Left and right margin of panes.
inline float pane_margin(const Layout& layout) { return layout.tabbed ? 16.0f : 24.0f; }
std::string bytes_text(std::uint64_t bytes);
// The chosen node, else the leader, else the first; null: there is none.
const sim::NodeView* shown_node(const PanelContext& c);
const sim::MessageView* find_message(const sim::ClusterView& view, std::uint64_t id);

}  // namespace ui
