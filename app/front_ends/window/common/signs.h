// The small pictures that the panels of several features use. Each is a Piece that keeps references
// to its arguments, so draw it in the same frame in which you create it.
#pragma once

#include <set>
#include <string>

#include "app/explaining/explain/answers.h"
#include "app/front_ends/window/common/panels.h"
#include "app/pictures/signs/content.h"

namespace ui::drawing {

// --- Signs are small symbols. The large versions go beside a page's title.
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
Piece warning(scene::Color color, bool filled);
Piece undecided();
Piece tick_box(bool ticked);
Piece radio_button(bool chosen);
Piece step_number(std::size_t number);
// Draws the line between two such numbers, one above the other.
void join_step_numbers(const scene::Pen& pen, const scene::Box& upper, const scene::Box& lower);
Piece seats(const picture::Count& count);
// A placeholder for something that a lesson hides.
Piece cover();
// The bar before a line that a program printed.
Piece quote_bar();

// --- Marks on other pieces.
// Marks a text that leads somewhere.
Piece link(Piece text);
Piece dash_underlined(Piece text);
// Puts a frame around the piece. The frame takes up room even if it is not `shown`.
Piece framed(Piece piece, bool shown);
// Puts the piece at the right end of the room that `sample` takes.
Piece at_right(Piece sample, Piece piece);
// A button that is hardly wider than its label.
Piece chip(std::string name, ButtonOptions options, Callback on_click);
// A line along the right edge of a pane that scrolls.
void draw_right_border(Surface& s);
// A line between two panes.
void draw_edge(PanelContext& c, const char* id, const scene::Box& box);
void draw_logo(const scene::Pen& pen, scene::Point centre, float r);
void draw_top_border(Surface& s);
// The band behind a line of code that has run.
void draw_lit_line(Surface& s, const scene::Box& line);

}  // namespace ui::drawing
