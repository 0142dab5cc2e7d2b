#include "app/pictures/signs/ring_places.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace picture {
namespace {

constexpr float kNodeRadius = 56, kCrownRoom = 30, kRingRoom = 14;
// In a low ring, the messages between neighbours still need their room.
constexpr float kLeastHalfWidth = 400;

std::vector<NodeId> order_on_ring(const std::vector<std::vector<NodeId>>& sides) {
  std::vector<NodeId> by_side;
  std::map<NodeId, std::size_t> side_of;
  for (std::size_t side = 0; side < sides.size(); ++side) {
    for (const NodeId node : sides[side]) side_of[by_side.emplace_back(node)] = side;
  }
  std::vector<NodeId> by_id = by_side;
  std::sort(by_id.begin(), by_id.end());
  std::size_t borders = 0;
  for (std::size_t i = 0; i < by_id.size(); ++i)
    borders += side_of[by_id[i]] == side_of[by_id[(i + 1) % by_id.size()]] ? 0U : 1U;
  if (borders <= sides.size()) return by_id;
  // Of all turns of the ring, take the one that leaves the most nodes where they were.
  std::vector<NodeId> best;
  std::size_t most = 0;
  for (std::size_t turn = 0; turn < by_side.size(); ++turn) {
    std::size_t staying = 1;
    for (std::size_t i = 0; i < by_id.size(); ++i) staying += by_side[i] == by_id[i] ? 1U : 0U;
    if (staying > most) best = by_side;
    most = std::max(most, staying);
    std::rotate(by_side.begin(), by_side.begin() + 1, by_side.end());
  }
  return best;
}

// The places on a circle of radius 1. On a flat ellipse, many nodes move towards the top and the
// bottom, so that their gaps are alike.
std::vector<Point> unit_places(std::size_t count, bool flat) {
  std::vector<Point> units;
  for (std::size_t i = 0; i < count; ++i) {
    float degrees = (count == 2 ? -90.0F : 0.0F) + 360 * real(i) / real(count);
    if (flat && count > 5) degrees -= scene::polar(0, 0, 11, 2 * degrees).x;
    units.push_back(count == 1 ? Point{} : scene::polar(0, 0, 1, degrees));
  }
  return units;
}

// The ellipse fills the height, and is about twice as wide.
void fit_ellipse(const std::vector<Point>& units, float margin, RingPlaces& ring) {
  // How far the lowest node is below the middle, as a part of the height of the highest.
  float low = units.size() > 2 ? 0 : 1;
  for (const Point& unit : units) low = std::max(low, unit.y);
  const Box& room = ring.room;
  ring.ry = std::max(0.0F, room.h - 2 * ring.r - kCrownRoom - kRingRoom) / (1 + low);
  const float widest = std::max(0.0F, room.w / 2 - ring.r - std::max(margin, kRingRoom));
  ring.rx = std::min(std::max(2 * ring.ry, kLeastHalfWidth), widest);
  ring.ry = units.size() == 1 ? 0 : std::min(ring.ry, ring.rx);
  ring.centre = {centre_of(room).x,
                 centre_of(room).y + (kCrownRoom - kRingRoom + ring.ry * (1 - low)) / 2};
}

Point on_ellipse(const RingPlaces& ring, Point unit) {
  return {ring.centre.x + ring.rx * unit.x, ring.centre.y + ring.ry * unit.y};
}

Point kept_in(const Box& box, Point point) {
  return {std::clamp(point.x, box.x, box.right()), std::clamp(point.y, box.y, box.bottom())};
}

}  // namespace

Point beside(Point on, Point from, Point to, float by) {
  const float scale = by / std::max(1.0F, distance(from, to));
  return {on.x - scale * (to.y - from.y), on.y + scale * (to.x - from.x)};
}

float distance(const Box& box, Point point) { return distance(kept_in(box, point), point); }

std::vector<Point> hull_of(const std::vector<Point>& points, float rim) {
  static const std::vector<Point> kWays = scene::polygon(0, 0, 1, 40);
  std::vector<Point> hull;
  hull.reserve(kWays.size());
  for (const Point way : kWays) {
    const Point furthest = *std::max_element(points.begin(), points.end(), [way](Point a, Point b) {
      return a.x * way.x + a.y * way.y < b.x * way.x + b.y * way.y;
    });
    hull.push_back({furthest.x + rim * way.x, furthest.y + rim * way.y});
  }
  return hull;
}

RingPlaces ring_places(const Content& content, const RingRoom& room) {
  RingPlaces ring{.room = room.box, .order = order_on_ring(room.sides)};
  // A node that is alone stands in the middle, even if others come later.
  if (content.nodes.size() == 1) ring.order = {content.nodes.front().id};
  const std::size_t count = ring.order.size();
  const std::vector<Point> units = unit_places(count, room.box.w > 1.4F * room.box.h);
  // In a low room, the nodes leave some of it to the messages, as long as they can show their
  // terms.
  const float wanted = std::clamp(room.box.h / 8.5F, kLeastForTwoLines, kNodeRadius);
  ring.r = std::min({wanted, room.box.h / (count > 4 ? 5.6F : 5.2F), room.box.w / 7});
  fit_ellipse(units, room.margin, ring);
  // Many nodes shrink, until a message can pass between two neighbours.
  for (std::size_t i = 1; i < count && count > 5; ++i) {
    const float apart = distance(on_ellipse(ring, units[i - 1]), on_ellipse(ring, units[i]));
    ring.r = std::max(2.0F, std::min(ring.r, apart / 3));
  }
  if (count > 5) fit_ellipse(units, room.margin, ring);
  // To stay in sight, the ring gets narrower, and then it moves left.
  ring.room.w -= room.covered;
  const float rim = ring.r + kRingRoom;
  ring.rx = std::min(ring.rx, std::max(0.0F, ring.room.w / 2 - rim));
  if (room.covered > 0) {
    const float right = ring.room.right() - rim;
    ring.rx = std::min(ring.rx, std::max(1.3F * ring.ry, right - ring.centre.x));
    ring.centre.x = std::min(ring.centre.x, right - ring.rx);
  }
  const bool all_there = count == content.nodes.size();
  for (std::size_t i = 0; i < count; ++i) {
    const NodeId id = ring.order[i];
    if (!all_there && content.node(id) == nullptr) continue;
    const Point goal = on_ellipse(ring, units[i]);
    ring.at[id] = {glided(room.glide, Glide::What::kNodeX, id.value, goal.x),
                   glided(room.glide, Glide::What::kNodeY, id.value, goal.y)};
  }
  std::erase_if(ring.order, [&ring](NodeId id) { return !ring.at.contains(id); });
  return ring;
}

NodeId RingPlaces::nearest_to(const Box& box) const {
  const auto is_nearer = [&box](const auto& one, const auto& other) {
    return distance(box, one.second) < distance(box, other.second);
  };
  return std::min_element(at.begin(), at.end(), is_nearer)->first;
}

// Two islands have one zigzag between them, and more have a short one between each two.
std::vector<Divide> RingPlaces::divides(const Content& content) const {
  std::vector<Divide> straits;
  for (std::size_t i = 0; i < order.size() && content.islands.size() > 1; ++i) {
    const NodeId one = order[i], next = order[(i + 1) % order.size()];
    if (content.island_of(one) == content.island_of(next)) continue;
    const Point from = at.at(one), to = at.at(next), middle = between(from, to, 0.5F);
    straits.push_back({{beside(middle, from, to, -0.8F * r), beside(middle, from, to, 0.8F * r)},
                       content.island_of(one)});
  }
  if (order.size() == 2 && !straits.empty()) straits.pop_back();
  if (straits.size() != 2) return straits;
  const Point a = between(straits[0].points[0], straits[0].points[1], 0.5F);
  const Point b = between(straits[1].points[0], straits[1].points[1], 0.5F);
  // The line bends around a node that is alone on its side.
  Point bend = between(a, b, 0.5F);
  const Point node = at.at(nearest_to({bend.x, bend.y, 0, 0}));
  const float clear = r + 26, away = std::max(1.0F, distance(node, bend));
  const Box inner = room.inset(6);
  if (away >= clear) {
    const float beyond = 1.4F * r / std::max(1.0F, distance(a, b));
    return {
        {{kept_in(inner, between(a, b, -beyond)), kept_in(inner, between(a, b, 1 + beyond))}, 0}};
  }
  bend = between(node, bend, (clear + 0.3F * r) / away);
  // The first point of each strait lies outside the ring.
  return {{{kept_in(inner, straits[0].points[0]), a, bend, b, kept_in(inner, straits[1].points[0])},
           0}};
}

}  // namespace picture
