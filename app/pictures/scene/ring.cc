#include "app/pictures/scene/ring.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "app/pictures/scene/logs.h"
#include "app/pictures/scene/ring_parts.h"
#include "app/pictures/scene/seats.h"
#include "app/simulation/analysis/reach.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

using sim::NodeState;
using sim::RoleName;

constexpr std::size_t kFew = 5;  // a ring with more nodes counts as crowded

// A narrower stage is taken to be a phone held upright.
constexpr float kNarrowStage = 520;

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
  draw_seats(c.pen(), seats, {box.x, box.y}, {.r = r});
}

// Lists the members in the middle of the ring, unless all nodes are simply voters.
void draw_members(const RingContext& c) {
  const raft::ConfState* members = c.view.members();
  if (members == nullptr || members->voters.empty()) return;
  const bool joint = !members->outgoing.empty();
  const bool plain =
      !joint && members->learners.empty() && members->voters.size() == c.view.nodes.size();
  if (plain) return;
  if (c.input.simple && (c.layout.bare || !crowded(c))) return draw_middle_seats(c);
  std::vector<std::pair<std::string, std::string>> lines;
  if (joint) {
    lines.emplace_back(tr("joint: majorities of both"), "");
    lines.emplace_back(tr("old") + " ", words::names(members->outgoing));
    lines.emplace_back(tr("new") + " ", words::names(members->voters));
  } else {
    lines.emplace_back(tr("voters") + " ", words::names(members->voters));
  }
  std::vector<NodeId> learners = members->learners;
  learners.insert(learners.end(), members->learners_next.begin(), members->learners_next.end());
  if (!learners.empty()) lines.emplace_back(tr("learning") + " ", words::names(learners));
  const Style word{.size = 13, .color = c.t.ink3};
  const Style figure{.size = 13, .color = c.t.ink2, .face = Face::kMono};
  // In a crowded ring, cards take up the middle, so use the corner.
  const bool corner = crowded(c);
  float y = corner ? c.input.stage.y + (c.input.small ? 56.0f : 72.0f) +
                         (c.view.partition.empty() ? 0.0f : 20.0f)
                   : c.layout.centre.y - 9.5f * static_cast<float>(lines.size() - 1) + 4;
  for (const auto& [what, who] : lines) {
    const float w = c.list.width(what, word) + c.list.width(who, figure);
    const float x = corner ? c.input.stage.x + 24 : c.layout.centre.x - w / 2;
    c.list.rect({x - 6, y - 14, w + 12, 19}, 4, {.fill = c.t.canvas.faded(0.86f)});
    c.list.runs(x, y, {{what, word}, {who, figure}});
    y += corner ? 17.0f : 19.0f;
  }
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
    glyph.in_vain = c.input.simple && leads_in_vain(c.view, node);
    if (node.timer && node.timer->limit > 0) {
      const auto share = c.input.tick_share.find(node.id);
      const float extra = c.input.jumps || share == c.input.tick_share.end() ? 0 : share->second;
      glyph.timer =
          (static_cast<float>(node.timer->elapsed) + extra) / static_cast<float>(node.timer->limit);
    }
    glyph.selected = c.input.selected.is_at(node.id);
    glyph.hovered =
        (c.input.hovered.kind == Target::Kind::kNode && c.input.hovered.node == node.id) ||
        (glyph.selected && c.input.keyboard_focus);
    draw_node(c.pen(), p.x, p.y, glyph);
    if (c.input.simple) draw_vote(c, node);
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

// Draws the number of requests that wait at a node, below the node's card.
void draw_waiting_count(const RingContext& c, NodeId node, std::size_t requests) {
  const auto place = c.layout.places.find(node);
  if (place == c.layout.places.end() || inner_card(c, node)) return;
  const RingLayout& g = c.layout;
  const Point p = place->second;
  if (!g.islands.empty()) return;  // the island's caption shows the count
  if (g.below) {
    c.list.text(p.x, p.y + g.r + g.rim + g.cell_h + 26, waiting_words(requests),
                {.size = 13, .color = c.t.ink2, .anchor = Anchor::kMiddle});
    return;
  }
  if (c.input.simple) {
    const bool left = on_left(c, node);
    const float beside = g.r + std::max(g.card_gap - 8, 24.0f);
    if (!has_room_down_to(c, node, p.y + 38)) return;
    c.list.text(left ? p.x - beside : p.x + beside, p.y + 36, waiting_words(requests),
                {.size = 13, .color = c.t.ink2, .anchor = left ? Anchor::kEnd : Anchor::kStart});
    return;
  }
  const float x =
      on_left(c, node) ? p.x - g.r - g.card_gap - g.card_width() : p.x + g.r + g.card_gap;
  // If the card shows no indexes, draw the text where they would be.
  const float below = !g.figures ? g.cell_h + 18 : c.input.small ? 46.0f : 62.0f;
  c.list.text(x, p.y + below, waiting_words(requests), {.size = 13, .color = c.t.ink2});
}

// Shows the open requests, each beside the node that it was last sent to.
void draw_waiting(const RingContext& c) {
  std::map<NodeId, std::vector<const sim::RequestView*>> at;
  for (const sim::RequestView& request : c.view.requests) {
    if (request.outcome == sim::Outcome::kPending) at[request.asked].push_back(&request);
  }
  for (const auto& [node, requests] : at) {
    if (node != c.view.leader) draw_waiting_count(c, node, requests.size());
  }
  const auto leader = c.layout.places.find(c.view.leader);
  const std::vector<const sim::RequestView*>& open = at[c.view.leader];
  if (leader == c.layout.places.end() || open.empty()) return;
  // In a narrow or crowded ring, a list of requests would cover the cards, so show only a count.
  const bool narrow = c.input.simple && c.input.stage.w < 760;
  if (!c.layout.figures || narrow || !c.layout.islands.empty() || (c.input.small && crowded(c)))
    return draw_waiting_count(c, c.view.leader, open.size());
  const std::size_t shown = std::min<std::size_t>(open.size(), 2);
  const float w = c.input.small ? 112 : 150, h = 8 + 19 * static_cast<float>(shown);
  const Point p = leader->second;
  const RingLayout& g = c.layout;
  const bool top = p.y < g.centre.y - g.ry + 2;
  const bool left = top || on_left(c, c.view.leader);
  const float side = left ? -1.0f : 1.0f;
  Box box{p.x + side * (top ? (c.input.small ? 104.0f : 150.0f) : (c.input.small ? 66.0f : 96.0f)) -
              (left ? w : 0),
          p.y - (c.input.small ? 58 : 72) - h, w, h};
  if (p.y > g.centre.y) {
    // In the lower half, the list would cover the card above. Move it aside, or show only a count.
    const float outer = g.r + g.card_gap + g.card_width() + 24;
    box.x = left ? p.x - outer - w : p.x + outer;
    box.y = p.y - h / 2 + 6;
    const bool fits = box.x > c.input.stage.x + 12 && box.right() < c.input.stage.right() - 12;
    if (c.input.small || !fits) return draw_waiting_count(c, c.view.leader, open.size());
  }
  box.x = std::clamp(box.x, c.input.stage.x + 12, c.input.stage.right() - w - 12);
  box.y = std::max(box.y, c.input.stage.y + (c.input.small ? 62.0f : 76.0f));
  const Color line = c.t.mesh;
  if (p.y < g.centre.y && !top) {
    c.list.line({left ? box.right() - 8 : box.x + 8, box.bottom()},
                {p.x + side * 0.7f * (g.r + 16), p.y - 0.7f * (g.r + 16)},
                c.pen().dashed(line, 1.2f, 2, 4));
  }
  c.list.rect(box, 8, c.pen().stroked(line, 1.2f).with_fill(c.t.canvas.faded(0.86f)));
  std::string head = tr("waiting for an answer");
  if (open.size() > shown) head += ", +" + std::to_string(open.size() - shown);
  const Style head_style{.size = 13, .color = c.t.ink3};
  const float head_x = std::min(box.x, c.input.stage.right() - 12 - c.list.width(head, head_style));
  c.list.text(head_x, box.y - 8, head, head_style);
  for (std::size_t i = 0; i < shown; ++i) {
    const sim::RequestView& request = *open[i];
    const float y = box.y + 19 + 19 * static_cast<float>(i);
    c.list.text(box.x + 12, y, "c" + std::to_string(request.client),
                {.size = 14, .color = c.t.ink, .weight = 600});
    c.list.text_within(box.x + 44, y, sim::describe(request.request), w - 52,
                       {.size = 13, .color = c.t.ink2, .face = Face::kMono});
  }
}

// Shows what happened, and the reason below it.
void draw_simple_view(const RingContext& c) {
  const Told& told = c.input.told;
  const bool small = c.input.small;
  const float x = c.input.stage.x + (small ? 16 : 24), room = c.input.stage.w - (small ? 32 : 48);
  const float y = c.input.stage.bottom() - (small ? 13 : 18);
  const Style what{.size = small ? 17.0f : 22.0f, .color = c.t.ink, .weight = 600},
      why{.size = small ? 13.0f : 16.0f, .color = c.t.ink2};
  const float first = told.why.empty() ? y : y - (small ? 19.0f : 25.0f);
  c.list.text_within(x, first, told.what.capitalised().text(), room, what);
  if (!told.why.empty()) c.list.text_within(x, y, told.why.capitalised().text(), room, why);
}

void draw_narration(const RingContext& c) {
  const Told& told = c.input.told;
  if (told.what.empty()) return;
  if (c.input.simple) return draw_simple_view(c);
  const float size = c.input.small ? 15 : 16;
  const float x = c.input.stage.x + (c.input.small ? 16 : 24),
              y = c.input.stage.bottom() - (c.input.small ? 14 : 22);
  const float end = c.input.stage.right() - 24;
  float at = c.list.text(x, y, grouped(told.event),
                         {.size = size - 2, .color = c.t.ink3, .face = Face::kMono}) +
             14;
  at = c.list.text_within(at, y, told.what.text(), end - at,
                          {.size = size, .color = c.t.ink, .weight = 600});
  if (!told.why.empty() && end - at > 80) {
    c.list.text_within(at, y, "; " + told.why.text(), end - at, {.size = size, .color = c.t.ink2});
  }
}

}  // namespace

std::string waiting_words(std::size_t requests) {
  return tr(requests == 1 ? "{1} request waits" : "{1} requests wait", requests);
}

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

RingLayout layout_ring(const sim::ClusterView& view, Box stage, bool small, bool simple) {
  if (is_multitude(view)) return layout_multitude(view, stage);
  RingLayout g;
  if (small) {
    g.r = 30;
    g.rim = 15;
    g.lane_offset = 5;
    g.message_r = 10.5f;
    g.card_gap = 19;
    g.cell_w = 14;
    g.cell_h = 13;
  } else {
    const float more = std::clamp(std::min(stage.h / 620, stage.w / 1412), 1.0f, 1.5f);
    g.r *= more;
    g.rim *= more;
  }
  const std::vector<Point> units = ring_places(view.nodes.size());
  float lowest = 0.5f, widest = 0.951f;
  for (const Point& unit : units) {
    lowest = std::max(lowest, unit.y);
    widest = std::max(widest, unit.x);
  }
  const auto reach = [&](std::uint64_t cells) {
    g.cells = cells;
    return (stage.w / 2 - g.r - g.card_gap - g.card_width() - 16) / widest;
  };
  // A narrow stage has smaller cards, which leaves room for the ring.
  float room = reach(8);
  if (room < 96) {
    g.figures = false;
    room = reach(4);
  }
  // The simple view's labels are narrower than cards with log entries.
  if (simple && !small && g.figures) room += 30;
  g.below =
      small && view.nodes.size() <= kFew && stage.w < kNarrowStage && stage.h > 0.9f * stage.w;
  if (g.below) {
    g.figures = false;
    g.cells = 4;
    room = (stage.w / 2 - g.card_width() / 2 - 10) / widest;
  }
  // Leave room for the crown above, and for the node's rings and the narration below. On a narrow
  // stage, the top node also has to stay below the controls.
  const bool under_controls = simple && !g.below && stage.w < 620;
  const float above = 1.95f * g.r +
                      (g.below ? 30.0f
                       : small ? 4.0f
                               : 16.0f) +
                      (under_controls ? 26.0f : 0.0f);
  const float below = g.r + g.rim +
                      (g.below ? 56.0f
                       : small ? (simple ? 50.0f : 34.0f)
                               : (simple ? 76.0f : 52.0f));
  g.ry = std::max(40.0f, (stage.h - above - below) / (1 + lowest));
  if (g.below) g.ry = std::min(g.ry, 1.2f * room);
  g.rx = std::clamp(room, 40.0f, 2 * g.ry);
  const float top = stage.h > above + below + 40 ? above : (stage.h - 1.8f * g.ry) / 2;
  g.centre = {stage.x + stage.w / 2, stage.y + top + g.ry};
  // On a short stage, shrink the nodes so that they do not overlap.
  const float fit = std::clamp(std::min(g.ry / (g.below ? 3.3f : 2.6f), g.rx / 2.6f), 16.0f, g.r);
  const float k = fit / g.r;
  if (k < 1) {
    g.r *= k;
    g.rim *= k;
    g.message_r = std::max(8.0f, g.message_r * k);
    g.card_gap = std::max(12.0f, g.card_gap * k);
  }
  for (std::size_t i = 0; i < view.nodes.size(); ++i) {
    g.places[view.nodes[i].id] = {g.centre.x + units[i].x * g.rx, g.centre.y + units[i].y * g.ry};
  }
  if (simple) {
    const auto groups = analysis::islands_of(view);
    // The islands lie below the stage's controls and above the narration.
    const float head = small ? 50 : 56, foot = small ? 44 : 62;
    const Box land{stage.x, stage.y + head, stage.w, stage.h - head - foot};
    if (groups.size() > 1) {
      // Shrink the nodes until two fit above each other, with their rings and the caption.
      const float most_r = std::max(14.0f, (land.h - 100) / 4.4f);
      if (most_r < g.r) {
        g.rim *= most_r / g.r;
        g.message_r = std::max(8.0f, g.message_r * most_r / g.r);
        g.r = most_r;
      }
      g.islands = place_islands(groups, {land, g.r + (small ? 14.0f : 22.0f), small}, g.places);
    }
  }
  // Shrink the nodes until neighbours do not overlap.
  float apart = 2 * g.rx;
  for (std::size_t i = 1; i < view.nodes.size(); ++i) {
    const Point a = g.places.at(view.nodes[i - 1].id), b = g.places.at(view.nodes[i].id);
    apart = std::min(apart, std::hypot(a.x - b.x, a.y - b.y));
  }
  const float most = std::max(14.0f, apart * 0.34f);
  if (g.r > most) {
    g.rim *= most / g.r;
    g.r = most;
  }
  return g;
}

bool has_room_down_to(const RingContext& c, NodeId node, float y) {
  const Point p = c.layout.places.at(node);
  return std::none_of(c.layout.places.begin(), c.layout.places.end(), [&](const auto& other) {
    const Point q = other.second;
    const bool beside = on_left(c, node) ? q.x < p.x - c.layout.r : q.x > p.x + c.layout.r;
    return other.first != node && beside && q.y > p.y && y > q.y - 1.5f * c.layout.r;
  });
}

bool covers_node(const RingContext& c, const Box& box) {
  const float r = c.layout.r;
  return std::any_of(c.view.nodes.begin(), c.view.nodes.end(), [&](const sim::NodeView& node) {
    const Point p = c.layout.places.at(node.id);
    const float away = std::hypot(p.x - std::clamp(p.x, box.x, box.right()),
                                  p.y - std::clamp(p.y, box.y, box.bottom()));
    const bool crowned = node.role == RoleName::kLeader && node.state != NodeState::kDown;
    return away < 1.3F * r ||
           (crowned &&
            overlaps_any(box, {{p.x - 0.32F * r, p.y - 1.96F * r, 0.64F * r, 0.6F * r}}));
  });
}

bool crowded(const RingContext& c) { return c.view.nodes.size() > kFew; }

NodeGlyph glyph_of(const sim::NodeView& node, float r) {
  NodeGlyph out;
  out.name = node_label(node.id);
  out.term = node.term;
  out.term_untold = node.unknown.term;
  out.role = node.role;
  out.state = node.state;
  out.r = r;
  return out;
}

std::optional<Box> inner_words(const RingContext& c, const sim::NodeView& node) {
  if (c.layout.below) {
    const Point p = c.layout.places.at(node.id);
    const float w = c.layout.card_width();
    return Box{p.x - w / 2, p.y + c.layout.r, w, c.layout.rim + c.layout.cell_h + 34};
  }
  if (!inner_card(c, node.id)) return std::nullopt;
  const Point p = c.layout.places.at(node.id);
  const float r = c.layout.r, w = c.layout.figures ? 130.0f : 70.0f;
  const float crown = node.role == RoleName::kLeader ? 24 : 0;
  const float h = c.layout.figures ? 38.0f : 20.0f;
  if (p.y < c.layout.centre.y) return Box{p.x - w / 2, p.y + r + 10, w, h};
  return Box{p.x - w / 2, p.y - r - 6 - crown - h, w, h};
}

bool on_left(const RingContext& c, NodeId node) {
  return c.layout.places.at(node).x < c.layout.centre.x - 2;
}

Point client_place(const RingContext& c, NodeId node) {
  if (const auto box = c.layout.bare ? bare_client_box(c, node) : std::nullopt)
    return {box->x + box->w / 2, box->y + box->h / 2};
  const Point p = c.layout.places.at(node);
  const bool top = p.y < c.layout.centre.y - c.layout.ry + 2;
  const float side = on_left(c, node) || top ? -1.0f : 1.0f;
  const float k = c.layout.r / 40;
  if (top) return {p.x - 132 * k, p.y - 4 * k};
  // Place the client above the node, between the crown and the card.
  return {p.x + side * 56 * k, p.y - 106 * k};
}

void build_ring(const sim::ClusterView& view, const RingInput& input, const Theme& theme,
                DisplayList& list, std::vector<HitRegion>& hits) {
  if (view.nodes.empty() || input.stage.w < 40 || input.stage.h < 40) return;
  std::optional<RingLayout> own;
  if (input.layout == nullptr) own = layout_ring(view, input.stage, input.small, input.simple);
  const RingLayout& layout = own ? *own : *input.layout;
  const RingContext c{view, input, layout, theme, list, hits};
  list.push_clip(input.stage);
  if (is_multitude(view)) {
    draw_floor(c);
    draw_multitude(c);
    draw_messages(c);
    draw_narration(c);
    return list.pop_clip();
  }
  if (layout.islands.empty()) {
    if (!layout.bare) draw_floor(c);
    draw_regions(c);
    draw_links(c);
    draw_members(c);
    draw_wall(c);
  } else {
    draw_islands(c);
    draw_links(c);
    draw_island_words(c);
  }
  draw_pointed(c);
  draw_nodes(c);
  const std::uint64_t last = last_index(view);
  // The log strips in all cards show the same indexes, the newest ones.
  const std::uint64_t first = last > layout.cells ? last - layout.cells + 1 : 1;
  const sim::NodeView* leader = view.node(view.leader);
  for (const sim::NodeView& node : view.nodes) draw_card(c, node, leader, first);
  if (!layout.bare) draw_waiting(c);
  draw_messages(c);
  if (layout.bare) draw_bare_clients(c);
  draw_narration(c);
  list.pop_clip();
}

}  // namespace scene
