// Looks up facts, and draws the small signs for them that the lists and the sequence view share.
#pragma once

#include <cstdint>
#include <deque>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/fact.h"

namespace scene {

// Returns the fact with this id, or null if `facts` does not hold it.
const sim::Fact* find_fact(const std::deque<sim::Fact>& facts, std::uint64_t id);

// The first fact with an id above `id`.
std::deque<sim::Fact>::const_iterator fact_after(const std::deque<sim::Fact>& facts,
                                                 std::uint64_t id);

// `r` is half the height of the sign.
void draw_fact_sign(const Pen& pen, float x, float y, const sim::Fact& fact, float r);
// The sign for the message that the fact sends, receives or drops.
MessageGlyph message_glyph(const sim::Fact& fact, float r);

}  // namespace scene
