// The links of the ring view: their lanes, cuts, loss rates and still heartbeats.
#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/ring_parts.h"

#include "app/simulation/analysis/followers.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

bool parted(const sim::ClusterView& view, NodeId a, NodeId b) {
  return std::any_of(view.partition.begin(), view.partition.end(),
                     [&](const auto& group) { return holds(group, a) != holds(group, b); });
}

bool has_held(const sim::ClusterView& view, const sim::LinkView& link) {
  return std::any_of(view.messages.begin(), view.messages.end(),
                     [&](const sim::MessageView& message) {
                       return !message.due && message.from == link.from && message.to == link.to;
                     });
}

Lane lane_between(const RingContext& c, NodeId from, NodeId to, float offset) {
  return lane(c.layout.places.at(from), c.layout.places.at(to), c.layout.r + c.layout.rim, offset);
}

// True if water or a wall already shows that the link is cut.
bool are_shown_apart(const RingContext& c, NodeId a, NodeId b) {
  const auto& islands = c.layout.islands;
  if (islands.empty()) return c.layout.bare && parted(c.view, a, b);
  return std::any_of(islands.begin(), islands.end(),
                     [&](const Island& one) { return holds(one.nodes, a) != holds(one.nodes, b); });
}

bool is_lossy(const sim::LinkView* link) {
  return link != nullptr && link->quality.loss.numerator > 0;
}
bool is_severed(const sim::LinkView* link) { return link != nullptr && link->cut; }

// One direction of a link that is cut in at least one of them.
void draw_direction(const RingContext& c, const Lane& way, bool cut) {
  constexpr float kMark = 0.42F;
  draw_arrowhead(c, way, cut ? c.t.danger : c.t.control);
  if (!cut) return c.list.line(way.from, way.to, c.pen().stroked(c.t.control, 1.4F));
  const Point p = way.at(kMark);
  const float heading = way.heading(), scale = std::min(0.9F, c.layout.r / 40);
  c.list.line(way.from, polar(p.x, p.y, -9 * scale, heading), c.pen().stroked(c.t.danger, 1.6F));
  c.list.line(polar(p.x, p.y, 10 * scale, heading), way.to, c.pen().dashed(c.t.danger, 1.6F, 2, 5));
  draw_cut_mark(c.pen(), p.x, p.y, heading, scale);
  c.taken.push_back(Box{p.x, p.y, 0, 0}.inset(-9 * scale));
  const Point head = polar(way.to.x, way.to.y, -6, heading);
  c.taken.push_back(Box{head.x, head.y, 0, 0}.inset(-5));
}

void draw_link(const RingContext& c, NodeId a, NodeId b, bool all_wait) {
  const sim::LinkView* there = analysis::link_of(c.view, {a}, {b});
  const sim::LinkView* back = analysis::link_of(c.view, {b}, {a});
  const bool apart = are_shown_apart(c, a, b), cut = is_severed(there) || is_severed(back);
  const Lane mesh = lane_between(c, a, b, 0);
  const Color color = c.t.mesh.faded(0.75F);
  if (apart && c.layout.islands.empty()) {
    c.list.line(mesh.at(0), mesh.at(0.3F), {.stroke = color});
    c.list.line(mesh.at(0.7F), mesh.at(1), {.stroke = color});
  } else if (!cut && (is_lossy(there) || is_lossy(back))) {
    c.list.line(mesh.from, mesh.to, {.stroke = color, .width = 1.4F, .dash_on = 9, .dash_off = 5});
  } else if (!cut && !is_crowded(c.view)) {
    c.list.line(mesh.from, mesh.to, {.stroke = color});
  }
  for (const auto& [from, to] : {std::pair{a, b}, std::pair{b, a}}) {
    const sim::LinkView* link = from == a ? there : back;
    const Lane way = lane_between(c, from, to, c.layout.lane_offset);
    const Target target{.kind = Target::Kind::kLink, .from = from, .to = to};
    c.hits.push_back({target, true, way.from, way.to, std::min(5.6F, c.layout.lane_offset)});
    if (cut && !apart) draw_direction(c, way, is_severed(link));
    if (c.input.hovered == target || c.input.selected == target)
      c.list.line(way.from, way.to, c.pen().stroked(c.t.accent.faded(0.7F), 1.5F));
    if (link != nullptr && link->held && !all_wait && !(c.layout.bare && has_held(c.view, *link))) {
      const Point p = way.at(0.72F);
      draw_icon(c.pen(), Icon::kPause, p.x, p.y, c.t.ink2, 0.7F);
    }
  }
}

// The lanes on which this node's heartbeats stand still.
std::vector<Lane> heartbeat_lanes(const RingContext& c, const sim::NodeView& leader) {
  std::vector<Lane> lanes;
  if (!has_still_heartbeats(c, leader.id)) return lanes;
  for (const sim::NodeView& node : c.view.nodes) {
    if (!analysis::gets_heartbeats(c.view, leader, node)) continue;
    const bool shares = analysis::has_cut(c.view, leader.id, node.id);
    lanes.push_back(lane_between(c, leader.id, node.id, shares ? c.layout.lane_offset : 0));
  }
  return lanes;
}

void write_at_lane(const RingContext& c, const Lane& way, const std::string& words,
                   const Style& style, bool beside) {
  // Lost messages break apart in the middle of their lane, so words on the lane avoid that.
  const auto box =
      take_place_at(c, way, beside ? 0.5F : 0.26F, {c.list.width(words, style) + 8, 18}, beside);
  if (!box) return;
  c.list.rect(*box, 4, {.fill = c.t.floor.over(c.t.canvas).faded(beside ? 0.7F : 1)});
  c.list.text(box->x + 4, box->y + 13.5F, words, style);
}

// More than a few labels would hide the arrows.
void name_cuts(const RingContext& c) {
  std::vector<std::pair<NodeId, NodeId>> cuts;
  for (const sim::LinkView& link : c.view.links) {
    const NodeId a = link.from.node, b = link.to.node;
    if (link.cut && c.layout.places.contains(a) && c.layout.places.contains(b) &&
        !are_shown_apart(c, a, b) && (a < b || !analysis::are_apart(c.view, a, b)))
      cuts.emplace_back(a, b);
  }
  if (cuts.size() > 3) return;
  for (const auto& [a, b] : cuts) {
    const bool both = analysis::are_apart(c.view, a, b);
    write_at_lane(c, lane_between(c, a, b, 0),
                  tr(both ? "{1}–{2} is cut" : "{1} → {2} is cut", words::node_label(a),
                     words::node_label(b)),
                  {.size = 13, .color = c.t.danger, .weight = 600}, true);
  }
}

void name_loss_rates(const RingContext& c) {
  for (const sim::LinkView& link : c.view.links) {
    const NodeId a = link.from.node, b = link.to.node;
    if (!is_lossy(&link) || link.cut || !c.layout.places.contains(a) ||
        !c.layout.places.contains(b))
      continue;
    if (b < a && is_lossy(analysis::link_of(c.view, {b}, {a}))) continue;
    const sim::Ratio loss = link.quality.loss;
    write_at_lane(c, lane_between(c, a, b, 0),
                  std::to_string(loss.numerator) + "/" + std::to_string(loss.denominator),
                  {.size = 13, .color = c.t.ink2, .face = Face::kMono}, false);
  }
}

}  // namespace

std::optional<Lane> way_of(const RingContext& c, const sim::Endpoint& from,
                           const sim::Endpoint& to) {
  const bool from_node = c.layout.places.contains(from.node),
             to_node = c.layout.places.contains(to.node);
  if (from.client != 0 && to_node) return client_way(c, from.client, to.node);
  if (to.client != 0 && from_node) {
    const Lane there = client_way(c, to.client, from.node);
    return Lane{there.to, there.from, there.bow};
  }
  if (!from_node || !to_node || from == to) return std::nullopt;
  return lane_between(c, from.node, to.node, c.layout.lane_offset);
}

void draw_lane(const RingContext& c, const Lane& way, float from, float to, const Paint& paint) {
  if (way.bow == Point{}) return c.list.line(way.at(from), way.at(to), paint);
  const int pieces = 1 + static_cast<int>(24 * (to - from));
  std::vector<Point> points;
  for (int i = 0; i <= pieces; ++i)
    points.push_back(
        way.at(from + (to - from) * static_cast<float>(i) / static_cast<float>(pieces)));
  c.list.path(points, false, paint);
}

void draw_arrowhead(const RingContext& c, const Lane& way, Color color) {
  const float heading = Lane{way.at(0.97F), way.to}.heading();
  const Point tip = polar(way.to.x, way.to.y, 2, heading);
  c.list.path({tip, polar(tip.x, tip.y, 11, heading + 158), polar(tip.x, tip.y, 11, heading - 158)},
              true, {.fill = color});
}

std::optional<Box> take_place_at(const RingContext& c, const Lane& way, float share, Point size,
                                 bool beside) {
  const Point across = polar(0, 0, 1, way.heading() + 90);
  const float off =
      beside ? (std::abs(across.x) * size.x + std::abs(across.y) * size.y) / 2 + 12 : 0;
  for (const int step : {0, -1, 1, -2, 2, -3, 3, -4, 4, -6, 6}) {
    const float along = share + 0.08F * static_cast<float>(step);
    if (along < 0.05F || along > 0.95F) continue;
    const Point p = way.at(along);
    for (const float side : {off, -off}) {
      const Box box{p.x + side * across.x - size.x / 2, p.y + side * across.y - size.y / 2, size.x,
                    size.y};
      if (is_vacant(c, box)) return c.taken.emplace_back(box);
      if (!beside) break;
    }
  }
  return std::nullopt;
}

float side_of(Point a, Point b, Point p) {
  return (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x);
}

std::vector<Point> outline_of(const RingLayout& layout, const std::vector<NodeId>& nodes, float r,
                              int corners) {
  std::vector<Point> points;
  for (const NodeId node : nodes) {
    const auto place = layout.places.find(node);
    if (place == layout.places.end()) continue;
    for (const Point p : polygon(place->second.x, place->second.y, r, corners)) points.push_back(p);
  }
  if (points.empty()) return points;
  // Find their convex hull, one half in each pass.
  std::sort(points.begin(), points.end(),
            [](Point a, Point b) { return a.x < b.x || (a.x == b.x && a.y < b.y); });
  std::vector<Point> out;
  for (int pass = 0; pass < 2; ++pass) {
    std::vector<Point> half;
    for (const Point p : points) {
      while (half.size() > 1 && side_of(half[half.size() - 2], half.back(), p) <= 0)
        half.pop_back();
      half.push_back(p);
    }
    half.pop_back();
    out.insert(out.end(), half.begin(), half.end());
    std::reverse(points.begin(), points.end());
  }
  return out;
}

void draw_regions(const RingContext& c) {
  for (const auto& group : c.view.partition) {
    const std::vector<Point> outline = outline_of(c.layout, group, c.layout.r + 26, 30);
    if (!outline.empty()) c.list.path(outline, true, {.fill = c.t.danger.faded(0.05f)});
  }
}

void draw_wall(const RingContext& c) {
  if (c.view.partition.empty() || c.view.nodes.size() < 2) return;
  const std::size_t n = c.view.nodes.size();
  std::vector<Point> ends;
  for (std::size_t i = 0; i < n; ++i) {
    if (!parted(c.view, c.view.nodes[i].id, c.view.nodes[(i + 1) % n].id)) continue;
    // Draw the partition as a wall from the centre outwards, between these two neighbours.
    const Point a = c.layout.places.at(c.view.nodes[i].id);
    const Point b = c.layout.places.at(c.view.nodes[(i + 1) % n].id);
    Point to{(a.x + b.x) / 2 - c.layout.centre.x, (a.y + b.y) / 2 - c.layout.centre.y};
    if (std::hypot(to.x, to.y) < 1) to = {i == 0 ? c.layout.rx : -c.layout.rx, 0};
    const float out = 1.06f / std::max(0.05f, std::hypot(to.x / c.layout.rx, to.y / c.layout.ry));
    ends.push_back({c.layout.centre.x + to.x * out, c.layout.centre.y + to.y * out});
  }
  const Paint paint = c.pen().dashed(c.t.danger.faded(0.9f), 2.4f, 10, 7);
  if (ends.size() == 2) {
    c.list.line(ends[0], ends[1], paint);
  } else {
    for (const Point end : ends) c.list.line(c.layout.centre, end, paint);
  }
  std::string text = "partition";
  for (const auto& group : c.view.partition) text += " {" + words::names(group) + "}";
  // Put the text below the stage's controls, left of the top node.
  const float left = c.input.stage.x + (c.input.small ? 16.0f : 24.0f);
  const float room = c.layout.centre.x - 1.6f * c.layout.r - left;
  const float y = c.input.stage.y + (c.input.small ? 60.0f : 68.0f);
  c.list.text_within(left, y, text, room, {.size = 13, .color = c.t.danger});
}

bool all_links_wait(const RingContext& c) {
  return std::all_of(c.view.links.begin(), c.view.links.end(), [](const sim::LinkView& link) {
    return link.held || link.from.client != 0 || link.to.client != 0;
  });
}

bool has_still_heartbeats(const RingContext& c, NodeId node) {
  // An arrow stands for a stream, and rare heartbeats are none.
  constexpr std::uint64_t kRarest = 5;
  const sim::NodeView* leader = c.input.skipping ? c.view.node(node) : nullptr;
  return leader != nullptr && analysis::is_known_to_run(*leader) && analysis::leads(*leader) &&
         leader->options.heartbeat_tick <= kRarest &&
         analysis::at_disk(c.view, *leader).flow() == analysis::Flow::kFree;
}

void draw_links(const RingContext& c) {
  // If all links are held, none of them gets a pause sign.
  const bool all_wait = c.input.all_held || ((c.input.inbox || c.layout.bare) && all_links_wait(c));
  for (std::size_t i = 0; i < c.view.nodes.size(); ++i) {
    for (std::size_t j = i + 1; j < c.view.nodes.size(); ++j)
      draw_link(c, c.view.nodes[i].id, c.view.nodes[j].id, all_wait);
  }
  for (const sim::NodeView& node : c.view.nodes) {
    for (const Lane& way : heartbeat_lanes(c, node)) {
      const Color color = c.t.term_line(node.term).faded(0.75F).over(c.t.canvas);
      c.list.line(way.from, way.to, c.pen().stroked(color, 2));
      draw_arrowhead(c, way, color);
    }
  }
}

void draw_link_words(const RingContext& c) {
  if (c.view.network_preset.empty()) name_loss_rates(c);
  if (c.layout.bare) return;
  name_cuts(c);
  for (const sim::NodeView& node : c.view.nodes) {
    const std::vector<Lane> lanes = heartbeat_lanes(c, node);
    // Words read best along a level lane.
    const auto level =
        std::min_element(lanes.begin(), lanes.end(), [](const Lane& a, const Lane& b) {
          return std::abs(a.to.y - a.from.y) < std::abs(b.to.y - b.from.y);
        });
    if (level != lanes.end())
      write_at_lane(c, *level, tr("heartbeats"), {.size = 13, .color = c.t.ink3}, true);
  }
}

}  // namespace scene
