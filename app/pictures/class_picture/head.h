// What stands around the headline: the tick of free play, and the badges at the top edge.
#pragma once

#include "app/pictures/signs/brush.h"

namespace picture {

// The width includes the gap to the headline.
float clock_width(const Ruler& ruler, const Clock& clock);
// `end` is its right end, at the middle of its height.
void draw_clock(const Brush& brush, Point end, const Clock& clock);

inline constexpr float kBadgeHeight = 32;
// Returns the box of the red badge and the grey one, at the right end of `room`. It has no width if
// the content has neither.
Box badges_box(const Ruler& ruler, const Content& content, const Box& room);
// Returns that box.
Box draw_badges(const Brush& brush, const Content& content, const Box& room);

}  // namespace picture
