// The ring without cards, for web pages and phones.
#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/ring_parts.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

constexpr float kEdge = 5, kIslandCaption = 42;

float least_distance(const RingLayout& g) {
  float least = 1e6f;
  for (const auto& [one, a] : g.places) {
    for (const auto& [other, b] : g.places) {
      if (one < other) least = std::min(least, std::hypot(a.x - b.x, a.y - b.y));
    }
  }
  return least;
}

void place_on_ring(const sim::ClusterView& view, Box stage, RingLayout& g) {
  const std::vector<Point> units = ring_places(view.nodes.size());
  float lowest = 0.5f, widest = 0.5f;
  for (const Point& unit : units) {
    lowest = std::max(lowest, unit.y);
    widest = std::max(widest, unit.x);
  }
  const float high = stage.h - (kCrown + kRings) * g.r - kEdge;
  const float room = (stage.w / 2 - kRings * g.r - kEdge) / widest;
  g.ry = std::max(1.0f, std::min(high / (1 + lowest), 1.05f * room));
  g.rx = std::max(1.0f, std::min(room, 2.2f * g.ry));
  const float spare = high - (1 + lowest) * g.ry;
  g.centre = {stage.x + stage.w / 2, stage.y + spare / 2 + kCrown * g.r + g.ry};
  for (std::size_t i = 0; i < view.nodes.size(); ++i)
    g.places[view.nodes[i].id] = {g.centre.x + units[i].x * g.rx, g.centre.y + units[i].y * g.ry};
  if (view.nodes.size() == 1) g.places.begin()->second = {g.centre.x, stage.y + 0.55F * stage.h};
}

// Returns the centre of a label of this width. It lies on the side of the node where no link ends.
Point label_place(const RingContext& c, NodeId node, float width) {
  const Point p = c.layout.places.at(node);
  const Box& stage = c.input.stage;
  const float rings = kRings * c.layout.r, side = on_left(c, node) ? -1.0f : 1.0f;
  const float beside = p.x + side * (rings + 6 + width / 2);
  const bool fits = beside - width / 2 > stage.x && beside + width / 2 < stage.right();
  if (fits && c.layout.islands.empty()) return {beside, p.y};
  const float half = width / 2 + 2;
  const float x = std::max(stage.x + half, std::min(p.x, stage.right() - half));
  const bool above =
      (c.layout.islands.empty() && p.y < c.layout.centre.y) || p.y + rings + 17 > stage.bottom();
  return {x, above ? p.y - rings - 12 : p.y + rings + 10};
}

}  // namespace

RingLayout layout_bare_ring(const sim::ClusterView& view, Box stage, bool islands) {
  if (is_multitude(view)) return layout_multitude(view, stage);
  const auto groups = islands ? analysis::islands_of(view) : std::vector<std::vector<NodeId>>{};
  RingLayout g;
  g.bare = true;
  // Start large, and shrink the nodes until the messages have room between them.
  constexpr int kLargest = 52, kSmallest = 15;
  const float apart = groups.size() > 1 ? 3.1f : 4.0f;
  for (int r = std::clamp(static_cast<int>(std::min(stage.w / 10.5f, stage.h / 8)), kSmallest,
                          kLargest);
       r >= kSmallest; --r) {
    set_radius(g, static_cast<float>(r));
    place_on_ring(view, stage, g);
    if (groups.size() > 1) {
      const float crown = std::max(0.0f, kCrown * g.r - g.r - 22) + 14;
      const Box land{stage.x + 4, stage.y + crown, stage.w - 8,
                     std::max(stage.h - crown, 2 * kIslandCaption)};
      place_bare_islands(groups, land, g);
    }
    if (least_distance(g) >= apart * g.r) break;
  }
  return g;
}

void draw_bare_card(const RingContext& c, const sim::NodeView& node) {
  using sim::RoleName;
  if (node.state == sim::NodeState::kDown) return;
  const bool asks = node.role == RoleName::kCandidate || node.role == RoleName::kPreCandidate;
  if (asks && node.state == sim::NodeState::kUp) {
    VotePips pips = vote_pips(node);
    pips.size = std::clamp(0.16f * c.layout.r, 4.6f, 8.0f);
    const auto count = static_cast<float>(pips.granted + pips.unknown + pips.refused);
    // Above or below the node, messages would cover them. So they rather shrink to fit beside it.
    const Point p = c.layout.places.at(node.id);
    const float edge = on_left(c, node.id) ? p.x - c.input.stage.x : c.input.stage.right() - p.x;
    const float fitting = (edge - kRings * c.layout.r - 7) / (3 * count - 1);
    if (fitting >= 4.6F) pips.size = std::min(pips.size, fitting);
    pips.gap = pips.size;
    const float width = (3 * count - 1) * pips.size;
    const Point at = label_place(c, node.id, width);
    c.taken.push_back({at.x - width / 2, at.y - 10, width, 20});
    draw_pips(c.pen(), at.x - width / 2, at.y, pips);
    return;
  }
  if (node.role == RoleName::kLeader || node.role == RoleName::kFollower) return;
  const Style style{.size = 14, .color = c.t.ink2, .anchor = Anchor::kMiddle};
  // A new member learns only from its log that it is one.
  const raft::ConfState* members = c.view.members();
  const bool joining = node.role == RoleName::kNone && !node.unknown.role &&
                       node.state == sim::NodeState::kUp && members != nullptr &&
                       (holds(members->voters, node.id) || holds(members->learners, node.id));
  const std::string role = joining ? words::tr("joining") : words::role_label(node);
  const float width = c.list.width(role, style);
  const Point at = label_place(c, node.id, width);
  c.taken.push_back({at.x - width / 2, at.y - 10, width, 20});
  c.list.text(at.x, at.y + 5, role, style);
}

}  // namespace scene
