// What stands at the right of the headline in free play: the newest client, and the tick.
#pragma once

#include "app/pictures/signs/brush.h"

namespace picture {

float head_signs_width(const Ruler& ruler, const Content& content, const Clock& clock);
// `end` is their right end, at the middle of their height.
void draw_head_signs(const Brush& brush, Point end, const Content& content, const Clock& clock);

}  // namespace picture
