// The user can drag a line across the ring to cut every link that the line crosses.
#include "app/pictures/desk_picture/cutting.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/watch_state.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/front_ends/window/common/panels.h"

namespace ui {

bool cut_with_mouse(PanelContext& c, Surface& s, const Touch& touch, const picture::DrawnRing& ring,
                    const scene::Target& over) {
  constexpr float kShortest = 24;  // a shorter drag counts as a click
  std::optional<scene::Point>& begun = c.state.own<WatchState>().cut_from;
  if (touch.held && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
    const bool free =
        over.kind == scene::Target::Kind::kNone || over.kind == scene::Target::Kind::kLink;
    if (free && c.run.why_not(Needs::kActing).empty()) begun = s.mouse();
  }
  if (!begun) return false;
  const scene::Point from = *begun, to = s.mouse();
  const bool drawn = std::hypot(to.x - from.x, to.y - from.y) >= kShortest;
  if (!touch.held) begun.reset();
  if (!drawn) return false;
  if (touch.held) {
    scene::draw_parting(s.pen(), c.view, ring, from, to);
  } else {
    for (sim::Command& command :
         scene::commands_of(c.view, scene::parting_of(c.view, ring.places, from, to)))
      c.out.emplace_back(std::move(command));
  }
  return true;
}

}  // namespace ui
