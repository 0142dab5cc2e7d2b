// The user can drag a line across the ring to cut every link that the line crosses.
#include "app/pictures/scene/cutting.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/front_ends/window/panels/panels.h"
#include "app/pictures/scene/ring_parts.h"

namespace ui {
namespace {

// Returns true if no link inside any of the `islands` is cut. The caller checks this because the
// `partition` command would restore such a link.
bool is_whole(const sim::ClusterView& view, const std::vector<std::vector<raft::NodeId>>& islands) {
  return std::none_of(view.links.begin(), view.links.end(), [&](const sim::LinkView& link) {
    return link.cut && std::any_of(islands.begin(), islands.end(), [&](const auto& island) {
             return scene::holds(island, link.from.node) && scene::holds(island, link.to.node);
           });
  });
}

void cut(PanelContext& c, scene::Parting parting) {
  if (parting.parts && is_whole(c.view, parting.islands)) {
    c.out.emplace_back(sim::Command{sim::Partition{std::move(parting.islands)}});
    return;
  }
  for (const auto& [a, b] : parting.links)
    c.out.emplace_back(sim::Command{sim::Cut{{a, 0}, {b, 0}, true}});
}

}  // namespace

bool cut_with_mouse(PanelContext& c, Surface& s, const Touch& touch,
                    const scene::RingLayout& layout, const scene::Target& over) {
  constexpr float kShortest = 24;  // a shorter drag counts as a click
  std::optional<scene::Point>& begun = c.state.cut_from;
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
  scene::Parting parting = scene::parting_of(c.view, layout, from, to);
  if (touch.held) {
    scene::draw_parting(c.view, layout, parting, from, to, s.t(), s.list());
  } else if (!parting.empty()) {
    cut(c, std::move(parting));
  }
  return true;
}

}  // namespace ui
