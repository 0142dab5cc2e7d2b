// There are eight colours for terms. From term 9 on a shape is also hatched, in another direction
// for each further round of the colours, so that terms of one colour look different.
#pragma once

#include "app/pictures/scene/glyphs.h"

namespace scene {

// What the hatching is drawn on.
enum class TermGround : std::uint8_t { kFilled, kOutlined };

// Both draw nothing up to term 8.
void hatch_term(const Pen& pen, Box box, raft::Term term, TermGround ground);
void hatch_term(const Pen& pen, Point centre, float r, raft::Term term, TermGround ground);

// A rectangle in the term's colour, with its hatching.
void draw_term_rect(const Pen& pen, Box box, float radius, raft::Term term);

}  // namespace scene
