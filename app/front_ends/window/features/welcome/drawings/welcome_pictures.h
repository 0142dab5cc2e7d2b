// The pictures of the welcome screen. All but the logo are class pictures.
#pragma once

#include "app/pictures/class_picture/mark.h"
#include "app/pictures/scene/glyphs.h"

namespace ui::drawing {

void draw_logo(const scene::Pen& pen, scene::Point centre, float r);
class_picture::Marks draw_live_cluster(const scene::Pen& pen, const scene::Box& box,
                                       const class_picture::Content& content);
// Draws a small ring, or else a white slide with the logs.
void draw_card_picture(const scene::Pen& pen, const scene::Box& box,
                       const class_picture::Content& content, bool as_slide);

}  // namespace ui::drawing
