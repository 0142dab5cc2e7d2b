// Divides the stage between the clients and the nodes, and places the nodes on their ring.
#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/ring_parts.h"
#include "app/simulation/analysis/reach.h"

namespace scene {
namespace {

constexpr std::size_t kFew = 5;

Box take_client_row(Box area, RingLayout& g) {
  area.h -= kClientHeight;
  g.clients = {area.x, area.bottom(), area.w, kClientHeight};
  g.client_row = true;
  return area;
}

// Returns the part of the stage that is left for the nodes.
Box divide_stage(const sim::ClusterView& view, const RingRoom& room, RingLayout& g) {
  constexpr float kControlsWidth = 300, kSkipSign = 40;
  Box area = room.stage;
  const bool has_headline = room.headline.w > 0;
  const float controls = room.small ? 38 : 50;
  float below_head = area.y + 6;
  if (has_headline) {
    g.reserved = {room.headline};
    if (room.headline.w < area.w)
      g.reserved.push_back({area.right() - kControlsWidth, area.y, kControlsWidth, 72});
    below_head = room.headline.bottom() + kSkipSign;
  } else if (room.controls) {
    g.reserved = {{area.x, area.y, kControlsWidth, controls},
                  {area.right() - 170, area.y, 170, controls}};
    below_head += controls;
  }
  // On a wide stage, the first client finds its room free.
  const bool wide = area.w >= 960;
  if (view.requests.empty() && !(wide && has_headline)) return area;
  if (area.w < 760 && area.w < 2.4F * (area.h - room.headline.h)) return take_client_row(area, g);
  const float w = wide ? std::max(250.0F, 0.2F * area.w) : kClientWidth;
  below_head = std::min(below_head, area.bottom() - kClientHeight);
  g.clients = {area.x, below_head, w, area.bottom() - below_head};
  area.x += w + 12;
  area.w -= w + 12;
  return area;
}

int largest_radius(const sim::ClusterView& view, Box stage) {
  float r = view.nodes.size() > kFew ? 32 : 38;
  if (is_crowded(view)) r = 26;
  return static_cast<int>(r * std::clamp(std::min(stage.h / 560, stage.w / 1280), 1.0F, 1.5F));
}

// On a flat ellipse, many nodes move towards the top and the bottom, so that the gaps are alike.
std::vector<Point> spread_units(std::size_t nodes, bool flat) {
  if (nodes == 1) return {{0, 0}};
  std::vector<Point> units;
  for (std::size_t i = 0; i < nodes; ++i) {
    const float degrees = 360 * static_cast<float>(i) / static_cast<float>(nodes);
    const float shift = flat && nodes > kFew ? polar(0, 0, 11, 2 * degrees).x : 0;
    units.push_back(polar(0, 0, 1, degrees - shift));
  }
  return units;
}

Point on_ellipse(const RingLayout& g, Point unit) {
  return {g.centre.x + unit.x * g.rx, g.centre.y + unit.y * g.ry};
}

// The stage between Step's two panes is narrow, but the lowest nodes have room for cards beside
// them.
bool is_middle_column(Box area) { return area.w >= 420 && area.w < 480; }

// Makes the ellipse as large as it can be. Its top comes down until no node lies on what is
// reserved.
void fit_ellipse(const std::vector<Point>& units, Box area, RingLayout& g) {
  float lowest = 0.5F, widest = 0.5F;
  for (const Point& unit : units) {
    lowest = std::max(lowest, unit.y);
    widest = std::max(widest, unit.x);
  }
  // In a narrow area, the cards lie above and below their nodes.
  const bool narrow = area.w < 480;
  const float card = narrow ? 20 : std::min(230.0F, 0.2F * area.w), rings = kRings * g.r;
  const float bottom = area.bottom() - rings - (narrow && !is_middle_column(area) ? 40.0F : 10.0F);
  const auto is_covered = [&](Point unit) {
    const Point p = on_ellipse(g, unit);
    return overlaps_any({p.x - rings, p.y - 2 * g.r, 2 * rings, 2 * g.r}, g.reserved);
  };
  float top = area.y + kCrown * g.r;
  do {
    const float tallest = std::max(20.0F, (bottom - top) / (1 + lowest));
    g.rx = std::clamp((area.w / 2 - rings - card) / widest, 20.0F,
                      std::max(2.15F * tallest, 20 * static_cast<float>(units.size())));
    g.ry = std::min(tallest, 1.15F * g.rx);
    g.centre = {area.x + area.w / 2, (top + bottom + (1 - lowest) * g.ry) / 2};
    top += 6;
  } while (top < bottom - 40 && std::any_of(units.begin(), units.end(), is_covered));
}

// True if messages have room between neighbours.
bool are_spaced(const std::vector<Point>& units, Box area, const RingLayout& g) {
  const float among_few = is_middle_column(area) && g.r <= 26 ? 3.9F : 4.6F;
  const float least = (units.size() > kFew ? 3.6F : among_few) * g.r;
  for (std::size_t i = 1; i < units.size(); ++i) {
    const Point a = on_ellipse(g, units[i - 1]), b = on_ellipse(g, units[i]);
    if (std::hypot(a.x - b.x, a.y - b.y) < least) return false;
  }
  return true;
}

}  // namespace

bool is_crowded(const sim::ClusterView& view) { return view.nodes.size() > 7; }

void set_radius(RingLayout& g, float r) {
  g.r = r;
  g.rim = 0.42f * r;
  g.message_r = std::clamp(0.36f * r, 9.0f, 16.0f);
  g.lane_offset = std::max(4.5f, 0.16f * r);
}

std::vector<Point> ring_places(std::size_t n) {
  std::vector<Point> places;
  if (n <= kFew) {
    for (std::size_t i = 0; i < n; ++i)
      places.push_back(polar(0, 0, 1, 360.0f * static_cast<float>(i) / static_cast<float>(n)));
    return places;
  }
  const bool foot = n % 2 == 0;  // true if there is a node at the very bottom
  const std::size_t side = (n - 1) / 2;
  const float first = side > 2 ? -0.76f : -0.56f, last = !foot ? 0.84f : -first;
  const auto at = [&](std::size_t i) {
    const float y = first + (last - first) * static_cast<float>(i) / static_cast<float>(side - 1);
    return Point{std::pow(1 - y * y, 0.3f), y};
  };
  places.push_back({0, -1});
  for (std::size_t i = 0; i < side; ++i) places.push_back(at(i));
  if (foot) places.push_back({0, 1});
  for (std::size_t i = side; i-- > 0;) places.push_back({-at(i).x, at(i).y});
  return places;
}

RingLayout layout_ring(const sim::ClusterView& view, const RingRoom& room) {
  if (is_multitude(view)) return layout_multitude(view, room.stage);
  RingLayout g;
  Box area = divide_stage(view, room, g);
  const std::vector<Point> units = spread_units(view.nodes.size(), area.w > 1.4F * area.h);
  const int largest = largest_radius(view, room.stage);
  for (int r = largest; r >= 14; r -= 2) {
    set_radius(g, static_cast<float>(r));
    fit_ellipse(units, area, g);
    if (are_spaced(units, area, g)) break;
  }
  for (std::size_t i = 0; i < units.size(); ++i)
    g.places[view.nodes[i].id] = on_ellipse(g, units[i]);
  if (const auto groups = analysis::islands_of(view); groups.size() > 1) {
    const float head = room.controls || room.headline.w > 0 ? g.reserved.front().bottom() : area.y;
    area = {area.x, head, area.w, area.bottom() - head};
    place_islands(groups, area, largest, g);
  }
  g.message_r = std::clamp(0.32F * g.r, 8.0F, 14.0F);
  return g;
}

RingLayout layout_phone_ring(const sim::ClusterView& view, Box stage, bool islands) {
  if (view.requests.empty()) return layout_bare_ring(view, stage, islands);
  RingLayout g =
      layout_bare_ring(view, {stage.x, stage.y, stage.w, stage.h - kClientHeight}, islands);
  take_client_row(stage, g);
  return g;
}

}  // namespace scene
