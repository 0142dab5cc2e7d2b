// The pictures of the welcome screen. They are class pictures.
#pragma once

#include "app/pictures/class_picture/mark.h"
#include "app/pictures/scene/glyphs.h"

namespace ui::drawing {

class_picture::Marks draw_live_cluster(const scene::Pen& pen, const scene::Box& box,
                                       const class_picture::Content& content);
// Draws a small ring, or else a white slide with the logs.
void draw_card_picture(const scene::Pen& pen, const scene::Box& box,
                       const class_picture::Content& content, bool as_slide);

}  // namespace ui::drawing
