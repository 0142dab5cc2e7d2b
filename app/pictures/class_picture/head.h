// The tick, which stands at the right of the headline in free play.
#pragma once

#include "app/pictures/signs/brush.h"

namespace picture {

// The width includes the gap to the headline.
float clock_width(const Ruler& ruler, const Clock& clock);
// `end` is its right end, at the middle of its height.
void draw_clock(const Brush& brush, Point end, const Clock& clock);

}  // namespace picture
