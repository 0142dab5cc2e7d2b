// The pictures of the welcome screen. They are class pictures.
#pragma once

#include "app/pictures/scene/glyphs.h"
#include "app/pictures/signs/mark.h"

namespace ui::drawing {

picture::Marks draw_live_cluster(const scene::Pen& pen, const scene::Box& box,
                                 const picture::Content& content);
// Draws a small ring, or else a white slide with the logs.
void draw_card_picture(const scene::Pen& pen, const scene::Box& box,
                       const picture::Content& content, bool as_slide);

}  // namespace ui::drawing
