// Every panel is a function: it gets the view and what the window remembers, draws, and asks for
// commands through the outbox.
#pragma once

#include "app/front_ends/window/app_layout.h"
#include "app/front_ends/window/panels/panel_context.h"
#include "app/front_ends/window/platform/input.h"
#include "app/front_ends/window/state/shown_run.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/widgets.h"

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
void draw_lesson(PanelContext& c, LessonRun& run);
// What the lesson asks to look at: on the stage over the ring, and frames around panels.
void draw_ring_focus(PanelContext& c, Surface& s, const scene::RingLayout& ring);
void draw_panel_focus(PanelContext& c);
std::vector<std::uint64_t> focused_entries(const PanelContext& c);
// The logs as cards that say what was written.
void draw_story_logs(PanelContext& c, const scene::Box& box);
// Instead of all events. Lessons point at single ones.
bool shows_moments(const PanelContext& c);
void draw_moments(PanelContext& c, const scene::Box& box);
// The tip of an entry of a node's log.
void explain_entry(PanelContext& c, Surface& s, const Touch& touch, raft::NodeId where_it_is,
                   std::uint64_t index);
void draw_lesson_list(PanelContext& c);
void draw_puzzle(PanelContext& c, PuzzleRun& run);
void draw_puzzle_list(PanelContext& c);
// About a question that is asked again: which it is, when it comes back, and the way to the next.
void draw_asked_again(PanelContext& c, const scene::Box& box);
void draw_lesson_bar(PanelContext& c);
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
// What only the lecturer sees: instead of the window's panels, or as a pane.
void draw_notes(PanelContext& c);
void draw_notes_pane(PanelContext& c, const scene::Box& box);
// What the lesson says and asks, for the last row.
void draw_question(PanelContext& c, const scene::Box& box);
// What happened last and why, in large letters.
void draw_caption(PanelContext& c);
void draw_right_pane(PanelContext& c);
void draw_faults_pane(PanelContext& c);
float draw_mistake_switches(PanelContext& c, Surface& s, float x, float y, float w);
void draw_time(PanelContext& c);
// Write, Crash, Partition and Compact, from the left of `room` on. Returns where they end.
float draw_quick_row(PanelContext& c, Surface& s, const scene::Box& room);
// The room that the card of the first start needs below the ring, where no logs are.
inline constexpr float kWelcomeFoot = 192;
void draw_welcome(PanelContext& c);
void draw_splitters(PanelContext& c);
void draw_tour(PanelContext& c);
void draw_settings(PanelContext& c, Surface& s, const scene::Box& box);
void draw_context_menu(PanelContext& c);
void draw_dialogs(PanelContext& c);
// Open or Save: a path to type and what lies there, or what is waited for on the desktop.
scene::Point file_dialog_size(const DialogState& dialog);
void draw_file_dialog(PanelContext& c, Surface& s, const scene::Box& box);
// In another dialog: the path of a file to write, and a button that leads to the list. Returns true
// on Enter.
bool draw_path_field(PanelContext& c, Surface& s, const std::string& name, scene::Box box,
                     std::string& path, Writing what);
// Width and height, where there is so much room beside it.
scene::Point keys_dialog_size(const scene::TextMeasure& measure, float room);
void draw_keys(PanelContext& c, Surface& s, const scene::Box& box);
void draw_stops(PanelContext& c, Surface& s, const scene::Box& box);
void draw_branches(PanelContext& c, Surface& s, const scene::Box& box);
void draw_palette(PanelContext& c, Surface& s, const scene::Box& box);
void draw_export(PanelContext& c, Surface& s, const scene::Box& box);
void draw_search(PanelContext& c, Surface& s, const scene::Box& box);
void draw_hand_in(PanelContext& c, Surface& s, const scene::Box& box);
void draw_own_dialog(PanelContext& c, Surface& s, const scene::Box& box);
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

// What the inspector shows of a node, a message or a fact: drawn from `y` on, the height is
// returned.
float draw_inspector(PanelContext& c, Surface& s, float y);
float draw_message_inspector(PanelContext& c, Surface& s, float y);
// Its parts on how the message travels: the bytes, instead of its entries, and what changes it.
// REQUIRES of the first: `message.wire` is not null.
float draw_wire_bytes(PanelContext& c, Surface& s, const sim::MessageView& message, float y);
float draw_wire_choice(PanelContext& c, Surface& s, const sim::MessageView& message, float y);
float draw_fact_inspector(PanelContext& c, Surface& s, float y);
void draw_console(PanelContext& c, Surface& s, const scene::Box& box);

// Shared by several.
// In the place of something that a lesson keeps covered; returns the baseline below.
float draw_covered_note(Surface& s, float x, float y, float w);
// scene::draw_fact_sign(), or a question mark.
void draw_sign(PanelContext& c, Surface& s, float x, float y, const sim::Fact& fact, float r);
struct Figure {
  std::string label, value;
  bool changed = false;
};
void draw_figures(Surface& s, float x, float y, const std::vector<Figure>& figures, int per_row,
                  float dx, float dy, float size);
void draw_rule(Surface& s, float x, float y, float w);
void draw_section(Surface& s, float x, float y, float w, const std::string& title,
                  const std::string& right = "");
// Facts below each other, newest first; a click chooses one. `marked`: those that contradict.
// `name` tells the list from others. Returns the height used.
float draw_chain(PanelContext& c, Surface& s, const std::string& name, float x, float y, float w,
                 const std::vector<const sim::Fact*>& chain,
                 const std::vector<std::uint64_t>& marked);
// Two buttons at the foot of a dialog. Returns 1 for the first (primary), 2 for the second.
int draw_dialog_buttons(Surface& s, const scene::Box& box, const std::string& yes,
                        const std::string& no, bool dangerous = false);

// The same, and Enter presses the first wherever the keyboard is, unless it is dangerous.
int draw_dialog_foot(Surface& s, const scene::Box& box, const std::string& yes, bool dangerous,
                     const std::string& no = tr("Cancel"));
// At most three lines, from the baseline `y` on.
void draw_dialog_error(Surface& s, const scene::Box& box, float y, const std::string& error);

// What panes and lists in the lesson's place share.
// The left and right margin.
float guide_margin(const Layout& layout);
// Where one is, how far one has come, and the title. Returns the baseline below.
float draw_guide_head(Surface& s, float x, float w, const std::string& place,
                      const std::string& progress, const std::string& title);
// The title of a list, and the key that opens and closes it. Returns where the list begins.
float draw_list_head(PanelContext& c, Surface& s, const std::string& name, const std::string& title,
                     Action toggle);
// The ground of a row and its number. `open`: it is what one plays now.
Touch draw_list_row(Surface& s, const std::string& name, const scene::Box& box,
                    const std::string& number, bool open);
// Ends what is `height` high: scrolls, and has a line between it and the stage.
void end_guide_pane(const PanelContext& c, Surface& s, float height);

// Left and right margin of panes.
inline float pane_margin(const Layout& layout) { return layout.tabbed ? 16.0f : 24.0f; }
std::string bytes_text(std::uint64_t bytes);
// The chosen node, else the leader, else the first; null: there is none.
const sim::NodeView* shown_node(const PanelContext& c);
const sim::MessageView* find_message(const sim::ClusterView& view, std::uint64_t id);

}  // namespace ui
