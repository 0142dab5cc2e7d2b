// The panels of the mode Draw logs.
#pragma once

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"

namespace ui {

// Fills the window below the header, with the editor or with a problem of Practice.
void draw_set_up(PanelContext& c);
void draw_practice(PanelContext& c, scene::Box rest, const exercises::Practice& practice);
// The strip above a run that proves an answer.
void draw_proof_bar(PanelContext& c, const std::string& title);

// What to start from, and the cluster's size and options.
void add_starts(PanelContext& c, Column& page);
// The three answers, or while they are hidden, the buttons that ask for them.
void add_answers(PanelContext& c, Column& page);
// The dashed box that says what the offered edit would change.
void add_preview(PanelContext& c, Column& page, const drawn::Edit& edit);

namespace drawing {

// editor.cc
void draw_logs_editor(PanelContext& c, const scene::Box& box);
float logs_editor_height(const PanelContext& c);

// pictures.cc
void draw_ballot_ring(PanelContext& c, const scene::Box& box);
void draw_logs_picture(PanelContext& c, const scene::Box& box, const log_drawings::DrawnLogs& logs);
// A seat for each node, the voters first, and a bar after the majority. It takes the rest of its
// line.
Piece voters(const drawn::Ballot& ballot, std::size_t candidate, std::size_t nodes);
// What Make exercises would write: as much of the page as the window has room for.
Piece sheet_preview(PanelContext& c, float width);

}  // namespace drawing
}  // namespace ui
