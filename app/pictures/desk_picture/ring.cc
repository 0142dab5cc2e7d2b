#include "app/pictures/desk_picture/ring.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "app/pictures/desk_picture/ring_parts.h"
#include "app/pictures/desk_picture/seats.h"
#include "app/pictures/scene/parts.h"
#include "app/simulation/fact_words/labels.h"

namespace scene {

namespace {

using sim::NodeState;
using sim::RoleName;

float distance_to_segment(Point p, Point a, Point b) {
  const float dx = b.x - a.x, dy = b.y - a.y;
  const float length2 = dx * dx + dy * dy;
  const float t =
      length2 == 0 ? 0 : std::clamp(((p.x - a.x) * dx + (p.y - a.y) * dy) / length2, 0.0f, 1.0f);
  return std::hypot(p.x - a.x - t * dx, p.y - a.y - t * dy);
}

void draw_floor(const RingContext& c) {
  std::vector<Point> points = polygon(0, 0, 1, 96);
  const RingLayout& g = c.layout;
  // With three nodes, none stands near the lowest point, which then may lie below the stage.
  if (g.centre.y + g.ry > c.input.stage.bottom() && c.view.nodes.size() == 3) return;
  for (Point& p : points) p = {g.centre.x + p.x * (g.rx + 8), g.centre.y + p.y * (g.ry + 8)};
  c.list.path(points, true, {.fill = c.t.floor});
}

// The seats shrink until they fit between the nodes.
void draw_middle_seats(const RingContext& c) {
  const Seats seats = seats_of(c.view);
  const auto box_of = [&](float r) {
    const Point size = seats_size(seats, {.r = r});
    return Box{c.layout.centre.x - size.x / 2, c.layout.centre.y - size.y / 2, size.x, size.y};
  };
  float r = 13;
  while (r > 6 && covers_node(c, box_of(r))) r -= 1;
  const Box box = box_of(r);
  c.list.rect(box.inset(-3), r, {.fill = c.t.canvas.faded(0.92F)});
  c.taken.push_back(box);
  draw_seats(c.pen(), seats, {box.x, box.y}, {.r = r});
}

// Lists the members in the middle of the ring, unless all nodes are simply voters.
void draw_members(const RingContext& c) {
  const raft::ConfState* members = c.view.members();
  if (members == nullptr || members->voters.empty()) return;
  const bool joint = !members->outgoing.empty();
  const bool plain =
      !joint && members->learners.empty() && members->voters.size() == c.view.nodes.size();
  if (!plain) draw_middle_seats(c);
}

// Marks the node's vote in this term, on the side that faces the candidate.
void draw_vote(const RingContext& c, const sim::NodeView& node) {
  const auto to = c.layout.places.find(node.vote);
  if (to == c.layout.places.end() || node.vote == node.id || node.state != NodeState::kUp) return;
  // Votes are shown only while the election is open, or in a puzzle.
  if (!c.input.all_held && c.view.node(node.vote)->role != RoleName::kCandidate) return;
  const Point p = c.layout.places.at(node.id);
  const float dx = to->second.x - p.x, dy = to->second.y - p.y;
  const float length = std::max(1.0f, std::hypot(dx, dy)), rim = c.layout.r + 0.3f * c.layout.rim;
  const MessageGlyph glyph{
      .type = "vote", .term = node.term, .r = std::clamp(0.2f * c.layout.r, 5.0f, 9.0f)};
  draw_message(c.pen(), p.x + dx / length * rim, p.y + dy / length * rim, glyph);
}

void draw_nodes(const RingContext& c) {
  for (const sim::NodeView& node : c.view.nodes) {
    const Point p = c.layout.places.at(node.id);
    NodeGlyph glyph = glyph_of(node, c.layout.r);
    glyph.in_vain = leads_in_vain(c.view, node);
    const bool never_campaigns =
        !node.unknown.role && (node.role == RoleName::kNone || node.role == RoleName::kLearner);
    if (!never_campaigns && node.timer && node.timer->limit > 0) {
      const auto share = c.input.tick_share.find(node.id);
      const float extra = c.input.jumps || share == c.input.tick_share.end() ? 0 : share->second;
      glyph.timer =
          (static_cast<float>(node.timer->elapsed) + extra) / static_cast<float>(node.timer->limit);
    }
    glyph.selected = c.input.selected.is_at(node.id);
    glyph.hovered =
        (c.input.hovered.kind == Target::Kind::kNode && c.input.hovered.node == node.id) ||
        (glyph.selected && c.input.keyboard_focus);
    // A lesson's highlight lies where the marks of a selection would.
    if (!c.layout.bare && holds(c.input.pointed_nodes, node.id)) glyph.selected = false;
    const PartScope part(c.list, PartKind::kNode, {node.id.value}, glyph.name);
    draw_node(c.pen(), p.x, p.y, glyph);
    draw_vote(c, node);
    draw_yours(c, node.id);
    draw_disk_fault(c, node);
    if (holds(c.input.broken, node.id)) {
      const Point at = polar(p.x, p.y, c.layout.r * 1.25f, 45);
      c.list.circle(at.x, at.y + 1, 12, {.fill = c.t.canvas});
      draw_warning(c.pen(), at.x, at.y, 1.1f, c.t.danger, true);
    }
    if (holds(c.input.differing, node.id)) {
      const Point at = polar(p.x, p.y, c.layout.r * 1.3f, 315);
      draw_not_equal(c.pen(), at.x, at.y, 9, node.id == c.input.differs_first);
    }
    c.hits.push_back({Target::of_node(node.id), false, p, p, c.layout.r + 9});
  }
}

void draw_network(const RingContext& c) {
  const bool has_wall = c.layout.bare && c.layout.islands.empty();
  if (has_wall) draw_regions(c);
  draw_islands(c);
  draw_links(c);
  draw_island_words(c);
  if (c.layout.islands.empty()) draw_members(c);
  if (has_wall) draw_wall(c);
}

}  // namespace

Target hit(const std::vector<HitRegion>& regions, Point p) {
  for (auto region = regions.rbegin(); region != regions.rend(); ++region) {
    const float distance = region->is_lane ? distance_to_segment(p, region->a, region->b)
                                           : std::hypot(p.x - region->a.x, p.y - region->a.y);
    if (distance <= region->reach) return region->target;
  }
  return {};
}

float Lane::heading() const {
  return std::atan2(to.x - from.x, -(to.y - from.y)) * 180.0f / 3.14159265f;
}

Lane lane(Point p, Point q, float rim, float offset) {
  const float dx = q.x - p.x, dy = q.y - p.y;
  const float length = std::max(1.0f, std::hypot(dx, dy));
  const float ux = dx / length, uy = dy / length;
  const float nx = -uy * offset, ny = ux * offset;
  return {{p.x + ux * rim + nx, p.y + uy * rim + ny}, {q.x - ux * rim + nx, q.y - uy * rim + ny}};
}

float message_share(const sim::MessageView& message, sim::Instant now) {
  if (!message.due || message.due->millis <= message.sent.millis) return 1;
  const float whole = static_cast<float>(message.due->millis - message.sent.millis);
  const float done = static_cast<float>(now.millis - std::min(now.millis, message.sent.millis));
  return std::clamp(done / whole, 0.0f, 1.0f);
}

bool covers_node(const RingContext& c, const Box& box) {
  const float r = c.layout.r;
  return std::any_of(c.view.nodes.begin(), c.view.nodes.end(), [&](const sim::NodeView& node) {
    const Point p = c.layout.places.at(node.id);
    const float dx = p.x - std::clamp(p.x, box.x, box.right()),
                dy = p.y - std::clamp(p.y, box.y, box.bottom());
    const bool crowned = node.role == RoleName::kLeader && node.state != NodeState::kDown;
    return dx * dx + dy * dy < 1.69F * r * r ||
           (crowned && std::abs(dx) < 0.32F * r && dy >= 0 && dy < 1.96F * r);
  });
}

bool lies_in(const Box& inner, const Box& outer) {
  return inner.x >= outer.x && inner.y >= outer.y && inner.right() <= outer.right() &&
         inner.bottom() <= outer.bottom();
}

bool is_vacant(const RingContext& c, const Box& box) {
  return lies_in(box, c.input.stage.inset(2)) && !overlaps_any(box, c.taken) &&
         !covers_node(c, box);
}

NodeGlyph glyph_of(const sim::NodeView& node, float r) {
  NodeGlyph out;
  out.name = words::node_label(node.id);
  out.term = node.term;
  out.term_untold = node.unknown.term;
  out.role = node.role;
  out.state = node.state;
  out.r = r;
  return out;
}

bool on_left(const RingContext& c, NodeId node) {
  return c.layout.places.at(node).x < c.layout.centre.x - 2;
}

RingTexts build_ring(const sim::ClusterView& view, const RingInput& input, const Theme& theme,
                     DisplayList& list, std::vector<HitRegion>& hits) {
  RingTexts texts;
  if (view.nodes.empty() || input.stage.w < 40 || input.stage.h < 40) return texts;
  std::optional<RingLayout> own;
  if (input.layout == nullptr)
    own = layout_ring(view, {.stage = input.stage, .small = input.small});
  const RingLayout& layout = own ? *own : *input.layout;
  std::vector<Box> taken = layout.reserved;
  const RingContext c{view, input, layout, theme, list, hits, texts, taken};
  list.push_clip(input.stage);
  if (layout.islands.empty() && !layout.bare) draw_floor(c);
  if (is_multitude(view)) {
    draw_multitude(c);
  } else {
    draw_network(c);
    draw_pointed(c);
    draw_clients(c);
    draw_cards(c);
    draw_client_line(c);
    draw_link_words(c);
    draw_nodes(c);
  }
  draw_messages(c);
  if (layout.bare) draw_bare_clients(c);
  list.pop_clip();
  return texts;
}

}  // namespace scene
