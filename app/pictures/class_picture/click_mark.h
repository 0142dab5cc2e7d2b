// The gold marks that show a student where to click on the class picture.
#pragma once

#include <optional>

#include "app/pictures/class_picture/picture.h"

namespace picture {

// Draws four corners around the box, so that the mark looks like no timer and no highlight.
void draw_click_mark(const scene::Pen& pen, const Frame& frame, const scene::Box& box);

// Draws a dashed line across the links of a node on the ring, and returns the box around that line.
// Returns nullopt if the picture has rows, or lacks the node.
std::optional<scene::Box> draw_cut_here(const scene::Pen& pen, const Frame& frame,
                                        const Marks& marks, NodeId node);

}  // namespace picture
