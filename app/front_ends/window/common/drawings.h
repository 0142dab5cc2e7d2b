// The pictures on the pages. Each is a Piece that keeps references to its arguments, so draw it in
// the same frame in which you create it.
#pragma once

#include <set>
#include <string>

#include "app/explaining/explain/answers.h"
#include "app/front_ends/window/common/panels.h"

namespace scene {
struct VotePips;
}
namespace step {
struct LogState;
}

namespace ui::drawing {

// --- Signs (signs.cc) are small symbols. The large versions go beside a page's title.
Piece term_badge(raft::Term term, sim::Untold untold = {});
Piece large_term_badge(const sim::NodeView& node);
// The term badge, or a dashed circle if the node is down.
Piece node_sign(const sim::NodeView& node);
Piece message_sign(const sim::MessageView& message);
// The symbol for a fact. It is a question mark if a lesson hides the fact, and an empty circle if
// `fact` is null.
Piece fact_sign(const PanelContext& c, const sim::Fact* fact, bool large = false);
// Adds a line from the sign down to the sign of the next row.
Piece linked(Piece sign);
Piece moment_sign(const session::Milestone& moment);
Piece answer_sign(explain::AnswerVerdict verdict);
Piece progress_sign(raft::ProgressState state);
Piece warning(scene::Color color, bool filled);
Piece undecided();
Piece tick_box(bool ticked);
Piece step_number(std::size_t number);
Piece vote_pips(const scene::VotePips& votes);
Piece folded_arrow();
// A placeholder for something that a lesson hides.
Piece cover();
// The bar before a line that a program printed.
Piece quote_bar();

// --- Marks on other pieces (signs.cc).
// Marks a text that leads somewhere.
Piece link(Piece text);
Piece dash_underlined(Piece text);
// Puts a frame around the piece. The frame takes up room even if it is not `shown`.
Piece framed(Piece piece, bool shown);
// A button that is hardly wider than its label.
Piece chip(std::string name, ButtonOptions options, Callback on_click);
// A line along the right edge of a pane that scrolls.
void draw_right_border(Surface& s);
void draw_top_border(Surface& s);
// The band behind a line of code that has run.
void draw_lit_line(Surface& s, const scene::Box& line);

// --- Disks (disk_pictures.cc).
Piece cylinder(const sim::NodeView& node);
Piece named_cylinder(const sim::NodeView& node);
// One square for each part of a write that was in progress when the node lost power.
Piece torn_pieces(const sim::NodeView& node);
// One bar for each epoch (the writes between two syncs) that is not durable yet, oldest first.
Piece pending_epochs(const sim::NodeView& node);
// The last entries as they are, and as a crash would leave them. REQUIRES: the log has entries.
Piece log_after_crash(const sim::NodeView& node, const sim::NodeView* leader, raft::Index survives,
                      raft::Index applied);

// --- The end of a node's log, with its markers (raft_log.cc).
Piece raft_log(const step::LogState& log);

// --- What Share and Make exercises would write (share_preview.cc).
Piece share_preview(PanelContext& c);
// As much of the page as the window has room for.
Piece sheet_preview(PanelContext& c, float width);

// --- Tables of nodes (matrices.cc).
// A table of all links, with a row for each sender and a column for each receiver. A click on a
// cell cuts or restores that direction.
Piece link_matrix(PanelContext& c);
struct Elected {
  raft::NodeId leader;
  std::set<raft::NodeId> voters;
};
// A table of the votes for two leaders of the same term. It marks nodes that voted for both.
Piece vote_matrix(const sim::ClusterView& view, raft::Term term, const Elected& one,
                  const Elected& other);

}  // namespace ui::drawing
