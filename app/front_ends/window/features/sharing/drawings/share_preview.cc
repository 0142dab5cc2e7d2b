#include "app/front_ends/window/features/sharing/drawings/share_preview.h"

#include "app/front_ends/window/common/scaled_copy.h"
#include "app/front_ends/window/features/sharing/exporting.h"

namespace ui::drawing {

Piece share_preview(PanelContext& c) {
  constexpr float kRestOfDialog = 400, kLeast = 140, kMost = 440;
  const float height =
      std::clamp(std::min(c.layout.h - kRestOfDialog, c.layout.w / 2), kLeast, kMost);
  return piece::strip(height, [&c](Surface& s, const scene::Box& box) {
    const scene::DisplayList& list = c.part<Exporting>().preview(s.list().measure());
    if (list.shapes().empty()) return;
    // Each picture begins with its background.
    const scene::Box page = list.shapes().front().box;
    const float scale = std::min(box.w / page.w, box.h / page.h);
    const scene::Box frame{box.x + (box.w - scale * page.w) / 2, box.y, scale * page.w,
                           scale * page.h};
    copy_scaled(list, {frame.x, frame.y}, scale, Texts::kKept, s.list());
    s.list().rect(frame, 0, {.stroke = s.t().control});
  });
}

}  // namespace ui::drawing
