#include "app/front_ends/window/features/welcome/drawings/welcome_pictures.h"

#include <algorithm>
#include <vector>

#include "app/pictures/class_picture/picture.h"
#include "app/pictures/signs/palette.h"
#include "app/support/words/tr.h"

namespace ui::drawing {
namespace {

picture::Marks draw_bare_ring(const scene::Pen& pen, const scene::Box& box, float scale,
                              const picture::Content& content) {
  const picture::Needs needs{.form = picture::Form::kRing};
  const picture::Words none;
  return picture::draw(pen, {.box = box, .scale = scale, .margin = 0},
                       {.content = content, .needs = needs, .words = none, .paper = false});
}

}  // namespace

picture::Marks draw_live_cluster(const scene::Pen& pen, const scene::Box& box,
                                 const picture::Content& content) {
  constexpr float kLeastScale = 0.6F;  // the smallest text is then 14 units high
  return draw_bare_ring(pen, box, std::max(kLeastScale, std::min(box.w / 672, box.h / 600)),
                        content);
}

void draw_card_picture(const scene::Pen& pen, const scene::Box& box,
                       const picture::Content& content, bool as_slide) {
  const scene::Pen own{pen.list, as_slide ? scene::light_theme() : pen.t};
  pen.list.rect(box, box.h / 12,
                {.fill = picture::palette_for(own.t).paper,
                 .stroke = pen.t.outlined ? pen.t.divider : scene::Color{}});
  if (!as_slide) {
    const scene::Box inner = box.inset(box.h / 20);
    draw_bare_ring(own, inner, inner.h / 440, content);
    return;
  }
  const picture::Needs needs{.form = picture::Form::kRows};
  const picture::Words headline{.headline =
                                    words::tr("The leader sends an entry to its followers")};
  picture::draw(own, picture::slide_frame(box),
                {.content = content, .needs = needs, .words = headline, .paper = false});
}

}  // namespace ui::drawing
