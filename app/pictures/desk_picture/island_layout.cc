// Places the islands of a partitioned network side by side, and the nodes on them.
#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/ring_parts.h"

namespace scene {
namespace {

// Assigns the nodes to `slots`. They keep their order around the ring, rotated so that they move as
// little as possible.
std::vector<NodeId> turned(std::vector<NodeId> nodes, const std::vector<Point>& slots,
                           const std::map<NodeId, Point>& places) {
  const std::size_t n = nodes.size();
  Point middle{0, 0};
  for (const NodeId node : nodes) {
    middle.x += places.at(node).x / static_cast<float>(n);
    middle.y += places.at(node).y / static_cast<float>(n);
  }
  const auto from_middle = [&](NodeId node) {
    return Point{places.at(node).x - middle.x, places.at(node).y - middle.y};
  };
  std::stable_sort(nodes.begin(), nodes.end(), [&](NodeId a, NodeId b) {
    const Point p = from_middle(a), q = from_middle(b);
    return std::atan2(p.x, -p.y) < std::atan2(q.x, -q.y);
  });
  std::vector<NodeId> best = nodes;
  float least = -1;
  for (std::size_t turn = 0; turn < n; ++turn) {
    float way = 0;
    for (std::size_t i = 0; i < n; ++i) {
      const Point p = from_middle(nodes[i]);
      way += std::hypot(p.x - slots[i].x, p.y - slots[i].y);
    }
    if (least < 0 || way < least - 0.5f) {
      least = way;
      best = nodes;
    }
    std::rotate(nodes.begin(), nodes.begin() + 1, nodes.end());
  }
  return best;
}

// Divides the total width `lands` among the islands. Those with more nodes get more, and none gets
// less than `least`, the width that one node needs.
std::vector<float> widths_of(const std::vector<Island>& islands, float lands, float least) {
  std::vector<float> out(islands.size(), 0);
  const auto share = [](const Island& island) {
    if (island.nodes.size() > 2) return 1.5F;
    return island.nodes.size() == 1 ? 0.5F : 0.8F;
  };
  // Widening one island to `least` leaves less room for the others, so repeat.
  for (bool raised = true; raised;) {
    raised = false;
    float free = lands, shares = 0;
    for (std::size_t i = 0; i < islands.size(); ++i) {
      if (out[i] == least) free -= least;
      if (out[i] != least) shares += share(islands[i]);
    }
    for (std::size_t i = 0; i < islands.size(); ++i) {
      if (out[i] == least) continue;
      out[i] = free * share(islands[i]) / shares;
      if (out[i] >= least) continue;
      out[i] = least;
      raised = true;
    }
  }
  return out;
}

// The islands keep the left-to-right order that their nodes have in the ring. With cards, larger
// ones come first, because the clients at the left mostly talk to the majority.
void order_islands(const std::vector<std::vector<NodeId>>& groups, RingLayout& g) {
  g.islands.clear();
  for (const auto& nodes : groups) g.islands.push_back({nodes, {}});
  const auto middle = [&](const Island& island) {
    float sum = 0;
    for (const NodeId node : island.nodes) sum += g.places.at(node).x;
    return sum / static_cast<float>(island.nodes.size());
  };
  std::stable_sort(g.islands.begin(), g.islands.end(), [&](const Island& a, const Island& b) {
    if (!g.bare && a.nodes.size() != b.nodes.size()) return a.nodes.size() > b.nodes.size();
    return middle(a) < middle(b);
  });
}

void settle(const Island& island, Point centre, const std::vector<Point>& slots, RingLayout& g) {
  const std::vector<NodeId> order = turned(island.nodes, slots, g.places);
  for (std::size_t i = 0; i < order.size(); ++i)
    g.places[order[i]] = {centre.x + slots[i].x, centre.y + slots[i].y};
}

// The places on an island with cards, from its middle, and the size of its land.
struct IslandPlan {
  std::vector<Point> slots;
  Point size;
};

IslandPlan plan_island(std::size_t nodes, Point room, float r) {
  constexpr float kCardBelow = 60, kHalfCard = 76;
  const float above = kCrown * r + 4, rings = kRings * r + 10;
  const float flat = std::min(room.y, above + rings + kCardBelow);
  if (nodes == 1)
    return {{{0, above - flat / 2}}, {std::min(room.x, 2 * std::max(kHalfCard, rings + 12)), flat}};
  const float w = std::min(room.x, (nodes == 2 ? 5 * r : std::max(12 * r, 400.0F)) + 2 * kHalfCard);
  const float rx =
      std::max(1.0F, w / 2 - std::max(rings, std::min({0.2F * w, kHalfCard, 2.4F * r})));
  if (nodes == 2 && rx >= std::min(2 * r, (room.y - above - rings) / 2))
    return {{{-rx, above - flat / 2}, {rx, above - flat / 2}}, {w, flat}};
  const float tallest = nodes == 2 ? 2.6F * r : std::max(3 * r, 0.8F * rx);
  const float ry = std::clamp((room.y - above - rings) / 2, 1.0F, tallest);
  // The first place is at the left, and the cards of the next ones fit at their right.
  IslandPlan plan{polygon(0, 0, 1, static_cast<int>(nodes), 270), {w, 2 * ry + above + rings}};
  // On a flat island, many nodes move towards the top and the bottom, so that the gaps are alike.
  for (std::size_t i = 0; nodes > 4 && rx > 1.5F * ry && i < nodes; ++i) {
    const float degrees = 270 + 360 * static_cast<float>(i) / static_cast<float>(nodes);
    plan.slots[i] = polar(0, 0, 1, degrees - polar(0, 0, 11, 2 * degrees).x);
  }
  if (nodes == 2) plan.slots = {{-0.9F, -1}, {-0.9F, 1}};
  if (nodes == 3) plan.slots = {{-1, 0}, {0.2F, -1}, {0.2F, 1}};
  if (nodes == 3 && ry < 2 * r && r <= 26) plan.slots = {{-1, 1}, {0, -1}, {1, 1}};
  // Without the height for a ring, the smallest nodes stand in a zigzag.
  for (std::size_t i = 0; nodes > 2 && r < 14 && ry < 2 * r && i < nodes; ++i)
    plan.slots[i] = {2 * static_cast<float>(i) / static_cast<float>(nodes - 1) - 1,
                     i % 2 == 0 ? 1.0F : -1.0F};
  for (Point& slot : plan.slots) slot = {slot.x * rx, slot.y * ry + (above - rings) / 2};
  return plan;
}

bool has_room(const IslandPlan& plan, float r) {
  const float least = (plan.slots.size() > 4 ? 3.4F : 4) * r;
  for (std::size_t i = 0; i < plan.slots.size(); ++i) {
    for (std::size_t j = 0; j < i; ++j) {
      if (std::hypot(plan.slots[i].x - plan.slots[j].x, plan.slots[i].y - plan.slots[j].y) < least)
        return false;
    }
  }
  return plan.size.x >= 2 * kRings * r + 8 && plan.size.y >= (kCrown + kRings) * r + 30;
}

}  // namespace

void place_islands(const std::vector<std::vector<NodeId>>& groups, Box area, int largest,
                   RingLayout& g) {
  constexpr float kCaption = 30, kMargin = 10;
  order_islands(groups, g);
  const auto count = static_cast<float>(groups.size());
  const float water = std::clamp(0.08F * area.w / count, 8.0F, 60.0F);
  const float lands = area.w - 2 * kMargin - water * (count - 1), h = area.h - kCaption - 6;
  const std::vector<float> widths =
      widths_of(g.islands, lands, std::min(126.0F, 0.7F * lands / count));
  std::vector<IslandPlan> plans(groups.size());
  float spare = 0;
  bool fits = false;
  for (int r = largest; r >= 12 && !fits; r -= 2) {
    set_radius(g, static_cast<float>(r));
    spare = 0;
    fits = true;
    // The largest island also gets the width that the others do not need.
    for (std::size_t i = plans.size(); i-- > 0;) {
      plans[i] = plan_island(g.islands[i].nodes.size(), {widths[i] + (i == 0 ? spare : 0), h}, g.r);
      spare += widths[i] - plans[i].size.x;
      fits = fits && has_room(plans[i], g.r);
    }
  }
  float x = area.x + kMargin + spare / 2;
  for (std::size_t i = 0; i < plans.size(); ++i) {
    const Point size = plans[i].size, centre{x + size.x / 2, area.y + 6 + h / 2};
    Island& island = g.islands[i];
    island.land = {x, centre.y - size.y / 2, size.x, size.y};
    island.words = {centre.x, island.land.bottom() + 21};
    settle(island, centre, plans[i].slots, g);
    x += size.x + water;
  }
}

void place_bare_islands(const std::vector<std::vector<NodeId>>& groups, Box area, RingLayout& g) {
  constexpr float kCaption = 42, kMargin = 10;
  order_islands(groups, g);
  const float node = g.r + 14, shore = node + 8;
  // With many islands, the gaps between them get narrow.
  const auto count = static_cast<float>(groups.size());
  const float water =
      std::clamp((area.w - 2 * kMargin - 2 * shore * count) / (count - 1), 4.0F, 44.0F);
  const std::vector<float> widths =
      widths_of(g.islands, area.w - 2 * kMargin - water * (count - 1), 2 * shore);
  float x = area.x + kMargin;
  for (Island& island : g.islands) {
    const float w = widths[static_cast<std::size_t>(&island - g.islands.data())];
    const Box land{x + shore, area.y + shore, std::max(2.0F, w - 2 * shore),
                   std::max(2.0F, area.h - 2 * shore - kCaption)};
    x += w + water;
    const Point centre{land.x + land.w / 2, land.y + land.h / 2};
    const std::size_t n = island.nodes.size();
    const float ry = std::min(land.h / 2, std::max(1.1F * land.w, 2.2F * node)),
                rx = std::min(land.w / 2, 1.6F * ry);
    // On a narrow island a ring of nodes would overlap, so they stand in a column.
    const bool column = n > 2 && rx < node && land.h > static_cast<float>(n - 1) * node;
    std::vector<Point> slots;
    for (std::size_t i = 0; i < n; ++i) {
      Point unit{0, 0};
      if (n == 2) unit = {i == 0 ? -0.25F : 0.25F, i == 0 ? -0.8F : 0.8F};
      if (n > 2) unit = polar(0, 0, 1, 360 * static_cast<float>(i) / static_cast<float>(n));
      const float down =
          static_cast<float>(i) / static_cast<float>(std::max<std::size_t>(n, 2) - 1);
      slots.push_back(column ? Point{0, (down - 0.5F) * land.h} : Point{unit.x * rx, unit.y * ry});
    }
    settle(island, centre, slots, g);
    island.words = {centre.x, area.bottom() - kCaption + 24};
  }
}

}  // namespace scene
