// Draws a ring that has too many nodes for cards. A trace may have a thousand nodes.
#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/ring_parts.h"
#include "app/pictures/scene/term_mark.h"
#include "app/simulation/fact_words/labels.h"

namespace scene {
namespace {

// The smallest radius at which a node's role can still be seen.
constexpr float kLeastGlyph = 12;

bool is_chosen(const RingContext& c, const sim::NodeView& node) {
  return c.input.selected.is_at(node.id) || c.input.hovered.is_at(node.id);
}

// Draws the node in full, with its name on the inner side of the ring.
void draw_named(const RingContext& c, const sim::NodeView& node) {
  const Point p = c.layout.places.at(node.id);
  NodeGlyph glyph = glyph_of(node, std::max(c.layout.r, kLeastGlyph));
  glyph.selected = is_chosen(c, node);
  draw_node(c.pen(), p.x, p.y, glyph);
  const Point in{c.layout.centre.x - p.x, c.layout.centre.y - p.y};
  const float share = (1.8f * glyph.r + 18) / std::max(1.0f, std::hypot(in.x, in.y));
  c.list.text(p.x + share * in.x, p.y + share * in.y + 5, words::node_label(node.id),
              {.size = 14, .color = c.t.ink, .weight = 600, .anchor = Anchor::kMiddle});
}

}  // namespace

bool is_multitude(const sim::ClusterView& view) { return view.nodes.size() > 40; }

RingLayout layout_multitude(const sim::ClusterView& view, Box stage) {
  RingLayout g;
  const float above = 60, below = 64, beside = 90;
  g.ry = std::max(40.0f, (stage.h - above - below) / 2);
  g.rx = std::clamp(stage.w / 2 - beside, 40.0f, 2 * g.ry);
  g.centre = {stage.x + stage.w / 2, stage.y + above + g.ry};
  const auto n = static_cast<float>(view.nodes.size());
  // Size the nodes to fit at the ends of the ellipse, where they are closest together.
  g.r = std::clamp(2.6f * std::min(g.rx, g.ry) / n, 1.2f, 14.0f);
  g.rim = g.r / 2;
  g.message_r = std::clamp(g.r, 3.0f, 8.0f);
  g.lane_offset = 1;
  for (std::size_t i = 0; i < view.nodes.size(); ++i) {
    const Point unit = polar(0, 0, 1, 360.0f * static_cast<float>(i) / n);
    g.places[view.nodes[i].id] = {g.centre.x + unit.x * g.rx, g.centre.y + unit.y * g.ry};
  }
  return g;
}

void draw_multitude(const RingContext& c) {
  for (const sim::NodeView& node : c.view.nodes) {
    const Point p = c.layout.places.at(node.id);
    const bool runs = node.state == sim::NodeState::kUp || node.state == sim::NodeState::kPaused;
    const Paint paint = runs ? Paint{.fill = c.t.term(node.term)}
                             : Paint{.stroke = c.t.ink3, .width = std::min(1.5f, c.layout.r)};
    c.list.circle(p.x, p.y, c.layout.r, paint);
    if (runs) hatch_term(c.pen(), p, c.layout.r, node.term, TermGround::kFilled);
    c.hits.push_back({Target::of_node(node.id), false, p, p, c.layout.r + 2});
  }
  for (const sim::NodeView& node : c.view.nodes) {
    if (node.id == c.view.leader || is_chosen(c, node)) draw_named(c, node);
  }
}

}  // namespace scene
