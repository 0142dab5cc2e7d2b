// Terms cycle through eight colours. From term 9 on, shapes are also hatched, in a different
// direction for each cycle. This way, two terms with the same colour still look different.
#pragma once

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/view.h"

namespace scene {

// What the hatching is drawn on.
enum class TermGround : std::uint8_t { kFilled, kOutlined };

// Both overloads draw nothing for terms up to 8.
void hatch_term(const Pen& pen, Box box, raft::Term term, TermGround ground);
void hatch_term(const Pen& pen, Point centre, float r, raft::Term term, TermGround ground);

// Draws a disc in the term's colour. Term 0 is hollow.
void draw_term_disc(const Pen& pen, float x, float y, float r, raft::Term term, float hollow_width);
// The disc with the term's number in it.
void draw_term_badge(const Pen& pen, float x, float y, float r, raft::Term term,
                     sim::Untold untold = {});
// A rectangle in the term's colour, with its hatching.
void draw_term_rect(const Pen& pen, Box box, float radius, raft::Term term);

}  // namespace scene
