// Draws the small signs for facts that the lists and the sequence view share.
#pragma once

#include <cstdint>

#include "app/pictures/scene/glyphs.h"
#include "app/simulation/cluster/fact.h"

namespace scene {

// `r` is half the height of the sign.
void draw_fact_sign(const Pen& pen, float x, float y, const sim::Fact& fact, float r);

}  // namespace scene
