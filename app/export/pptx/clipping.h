// A deck cannot clip its shapes, so they are cut to size here.
#pragma once

#include <vector>

#include "app/export/pptx/figures.h"

namespace exporter::pptx {

// REQUIRES: there is a point.
scene::Box bounds_of(const std::vector<scene::Point>& points);
scene::Box box_of_both(const scene::Box& one, const scene::Box& other);
// If the boxes lie apart, the width or the height is negative.
scene::Box shared_box(const scene::Box& one, const scene::Box& other);

// Adds what lies inside `clip`. A line may fall into pieces, and a label keeps whole characters.
// REQUIRES: a label has one run.
void add_clipped(std::vector<Figure>& figures, Figure figure, const scene::Box& clip);

}  // namespace exporter::pptx
