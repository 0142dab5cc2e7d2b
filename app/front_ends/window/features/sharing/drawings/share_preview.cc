// The picture that an export would write, made smaller to fit the dialog.
#include "app/front_ends/window/common/drawings.h"
#include "app/front_ends/window/common/scaled_copy.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/teaching/exercises/sheets.h"

namespace ui::drawing {

Piece share_preview(PanelContext& c) {
  constexpr float kRestOfDialog = 400, kLeast = 140, kMost = 440;
  const float height =
      std::clamp(std::min(c.layout.h - kRestOfDialog, c.layout.w / 2), kLeast, kMost);
  return piece::strip(height, [&c](Surface& s, const scene::Box& box) {
    const scene::DisplayList& list = c.exporting->preview(s.list().measure());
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

Piece sheet_preview(PanelContext& c, float width) {
  constexpr float kRestOfDialog = 260, kLeast = 200, kUnseenMargin = 30;
  const float scale = width / (exercises::kPage.x - 2 * kUnseenMargin);
  const float height = std::min(std::max(c.layout.h - kRestOfDialog, kLeast),
                                scale * (exercises::kPage.y - kUnseenMargin));
  return piece::strip(height, [&c, scale](Surface& s, const scene::Box& box) {
    s.list().rect(box, 0, {.fill = {255, 255, 255, 255}, .stroke = s.t().control});
    s.list().push_clip(box);
    copy_scaled(c.setting_up->exercising().preview(s.list().measure()),
                {box.x - scale * kUnseenMargin, box.y - scale * kUnseenMargin}, scale, Texts::kKept,
                s.list());
    s.list().pop_clip();
  });
}

}  // namespace ui::drawing
