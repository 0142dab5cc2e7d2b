// Draws a node, and the small signs that other files share.
#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>

#include "app/pictures/scene/parts.h"
#include "app/pictures/scene/term_mark.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kBadge = 16, kRingGap = 11, kTimerGap = 9;
// The crown's height, as a part of its width.
constexpr float kCrownHeight = 0.62F;

Point offset(Point from, float scale, float x, float y) {
  return {from.x + scale * x, from.y + scale * y};
}

bool is_stopped(const Node& node) {
  return node.health == Health::kDown || node.health == Health::kHalted;
}

std::string term_figure(const Node& node) {
  return node.term ? std::to_string(node.term->value) : "?";
}

Point corner_of(const NodeLook& look) {
  return {look.at.x + std::max(std::clamp(look.r + 2, 30.0F, 33.0F), 0.8F * look.r),
          look.at.y - std::max(26.0F, 0.7F * look.r)};
}

void draw_term_badge(const Brush& brush, const Node& node, const NodeLook& look) {
  const Palette& c = brush.colours();
  const std::string figure = term_figure(node);
  const float w = figure.size() == 1 ? 2 * kBadge : brush.width(figure, kSmallestText) + 10;
  // A wide badge grows away from the log, unless a crown is in its way.
  const bool grows_right = node.role == Role::kLeader && look.within == 0;
  Point at = offset(corner_of(look), w / 2 - kBadge, grows_right ? 1 : -1, 0);
  if (w > 2 * kBadge) at.y -= 5;
  if (look.badge_left) at = {look.at.x - look.r - 2 - w / 2, look.at.y};
  if (look.badge_right)
    at = {look.at.x + look.r + (node.role == Role::kLeader ? 4.0F : 12.0F) + w / 2, look.at.y};
  const bool beside = look.badge_left || look.badge_right;
  const Box box = box_around(at, w, 2 * kBadge);
  const auto fill = [&](const Box& part, Color color) {
    if (figure.size() == 1) return brush.disc(at, part.h / 2, color);
    brush.box(part, part.h / 2, color);
  };
  // Beside a small circle, a filled badge would look like another node.
  const TermColours own = c.of(node.term.value_or(Term{}));
  if (!beside) fill(box.inset(-3), c.paper);
  fill(box, beside ? own.tint : own.edge);
  for (const MarkKind kind : {MarkKind::kBadge, MarkKind::kTerm})
    brush.take({kind, box, figure.size() == 1, node.id});
  brush.text(at, figure, {.color = beside ? c.ink : c.on_ink, .anchor = Anchor::kMiddle});
}

// A cross, or two bars. It takes the side that the term leaves free.
void draw_health_badge(const Brush& brush, const Node& node, const NodeLook& look) {
  const Palette& c = brush.colours();
  const bool is_small = look.term_badge && (look.badge_left || look.badge_right);
  const float r = is_small ? std::clamp(look.r / 2, 10.0F, 14.0F) : kBadge, k = r / kBadge;
  Point at = corner_of(look);
  if (look.badge_right) at = {look.at.x + look.r + 4 + r, look.at.y};
  if (is_small) at = {look.at.x + look.r + 17 - r, look.at.y - look.r + r};
  if (look.term_badge && !look.badge_left) at.x = 2 * look.at.x - at.x;
  if (!look.badge_left && !look.badge_right) brush.disc(at, r + 3, c.paper);
  brush.disc(at, r, is_stopped(node) ? c.danger : c.ink);
  for (const MarkKind kind : {MarkKind::kBadge, MarkKind::kRole})
    brush.take({kind, box_around(at, 2 * r, 2 * r), true, node.id});
  for (const float side : {-1.0F, 1.0F}) {
    if (is_stopped(node)) {
      brush.line({offset(at, 6 * k, -1, side), offset(at, 6 * k, 1, -side)}, {c.on_ink, 3.5F * k});
    } else {
      brush.line({offset(at, k, 4.5F * side, -6), offset(at, k, 4.5F * side, 6)},
                 {c.on_ink, 4 * k});
    }
  }
}

void draw_name(const Brush& brush, const Node& node, const NodeLook& look, Point at, float r,
               Color ink) {
  Type name{std::max(kSmallestText, 0.84F * r), ink, Font::kStrong, Anchor::kMiddle};
  if (!look.second_line.empty()) {
    name.size = 0.68F * r;
    brush.text({at.x, at.y + 0.38F * r}, look.second_line,
               {kSmallestText, ink, look.second_font, Anchor::kMiddle});
    at.y -= 0.22F * r;
  }
  const float room = 1.7F * r, wide = brush.width(node.name, name);
  if (wide > room) name.size = std::max(kSmallestText, std::floor(name.size * room / wide));
  brush.text(at, node.name, name);
}

}  // namespace

void draw_crown(const Brush& brush, Point foot, float w, bool hollow) {
  const scene::PartScope part(brush.list(), scene::PartKind::kCrown);
  const Palette& c = brush.colours();
  const Point left = offset(foot, w, -0.4F, 0), right = offset(foot, w, 0.4F, 0);
  const std::array outline = {left,
                              offset(foot, w, -0.5F, -0.5F),
                              offset(foot, w, -0.22F, -0.28F),
                              offset(foot, w, 0, -kCrownHeight),
                              offset(foot, w, 0.22F, -0.28F),
                              offset(foot, w, 0.5F, -0.5F),
                              right};
  if (hollow) return brush.shape(outline, {}, {c.crown_edge, w / 12});
  // Only convex shapes can be filled, so each point is one.
  brush.shape(std::array{left, outline[1], outline[2], foot}, c.crown);
  brush.shape(std::array{left, outline[2], outline[3], outline[4], right}, c.crown);
  brush.shape(std::array{foot, outline[4], outline[5], right}, c.crown);
  brush.shape(outline, {}, {c.crown_edge, w / 20});
}

void draw_small_leader(const Brush& brush, Point centre, float r, Term term) {
  brush.disc(offset(centre, r, 0, 0.4F), 0.7F * r, brush.colours().of(term).fill);
  draw_crown(brush, offset(centre, r, 0, -0.25F), 1.35F * r);
}

void draw_cross(const Brush& brush, Point centre) {
  for (const float side : {-9.0F, 9.0F})
    brush.line({{centre.x - 9, centre.y + side}, {centre.x + 9, centre.y - side}},
               {brush.colours().danger, 5});
}

void draw_tick(const Brush& brush, Point centre, float r, Color color) {
  brush.line({offset(centre, r, -0.8F, 0.05F), offset(centre, r, -0.25F, 0.6F),
              offset(centre, r, 0.8F, -0.6F)},
             {color, 0.42F * r});
}

void draw_zigzag(const Brush& brush, Point from, Point to, float step) {
  const scene::PartScope part(brush.list(), scene::PartKind::kCut);
  const float length = std::hypot(to.x - from.x, to.y - from.y);
  const int steps = std::max(2, static_cast<int>(length / step));
  float swing = 3.5F / length;
  std::vector<Point> points;
  for (int i = 0; i <= steps; ++i, swing = -swing) {
    const Point on = between(from, to, real(i) / real(steps));
    points.push_back(offset(on, swing, to.y - from.y, from.x - to.x));
  }
  brush.line(points, {brush.colours().danger, 2.8F});
}

std::string cut_words(const Content& content, NodeId one, NodeId other) {
  const bool both = content.is_cut(one, other) && content.is_cut(other, one);
  if (both ? other < one : !content.is_cut(one, other)) std::swap(one, other);
  const std::string &from = content.node(one)->name, &to = content.node(other)->name;
  return both ? words::tr("{1}–{2} cut", from, to) : words::tr("{1}→{2} cut", from, to);
}

std::vector<std::pair<NodeId, NodeId>> cut_links(const Content& content) {
  std::vector<std::pair<NodeId, NodeId>> links;
  for (const auto& [from, to] : content.cuts) {
    if (from < to || !content.is_cut(to, from)) links.emplace_back(from, to);
  }
  return links;
}

void draw_highlight(const Brush& brush, const Box& box, float radius) {
  const scene::PartScope part(brush.list(), scene::PartKind::kHighlight);
  brush.box(box, radius, brush.colours().highlight, {brush.colours().highlight_edge, 1.5F});
}

std::string role_word(Role role) {
  if (role == Role::kLeader) return words::tr("leader");
  return role == Role::kCandidate ? words::tr("candidate") : words::tr("pre-vote");
}

void draw_node(const Brush& brush, const Node& node, const NodeLook& look) {
  const scene::PartScope part(brush.list(), scene::PartKind::kNode, {node.id.value}, node.name);
  const Palette& c = brush.colours();
  const Term term = node.term.value_or(Term{});
  const TermColours own = c.of(term);
  const bool leads = node.role == Role::kLeader, stands = node.steps_forward() && !leads;
  const bool tight = look.within > 0;
  Point at = look.at;
  float r = look.r;
  // The circle makes room for its crown, its ring and its timer, as long as its name still fits.
  const float least = std::min(19.0F, look.within - 3);
  if (tight && node.steps_forward())
    r = std::min(r, std::max(least, leads ? 0.77F * look.within : look.within - 6));
  if (tight && node.timer > 0) r = std::min(r, std::max(19.0F, look.within - 8));
  const float crown = tight ? 2 * (look.within - r) / kCrownHeight : std::min(1.08F * r, 45.0F);
  if (tight && leads) at.y += look.within - r;

  Color ink = own.on_fill;
  if (is_stopped(node)) {
    brush.disc(at, r, c.line);
    ink = c.ink;
  } else if (term.value == 0 || node.learner) {
    brush.disc(at, r, own.tint, {own.edge, 3});
    if (term.value != 0) ink = c.ink;
  } else {
    brush.disc(at, r, own.fill);
    scene::hatch_term(brush.pen(), brush.placed(at), r * brush.scale(), term,
                      scene::TermGround::kFilled);
  }
  float reach = r;
  if (stands) {
    reach = tight ? look.within : r + kRingGap;
    const float width = tight ? 3 : 4;
    const float dash = std::numbers::pi_v<float> * (reach - width / 2) / 14;
    // Its timer runs along the dashes, which are pale then.
    const Color dashes = node.timer > 0 ? c.slot : c.ink;
    brush.disc(at, reach, {},
               node.role == Role::kCandidate ? Edge{dashes, width, dash, dash}
                                             : dotted(dashes, width, dash));
    if (node.timer > 0)
      brush.arc(at, reach - width / 2, node.timer, {tight ? c.ink : c.second_ink, width + 1});
  } else if (node.timer > 0) {
    const float around = tight ? std::min(r + kTimerGap, look.within - 2) : r + kTimerGap;
    brush.arc(at, around, node.timer, {tight ? c.ink : c.second_ink, tight ? 4.0F : 5.0F});
    reach = std::max(r, around + 2);
  }
  brush.take(
      {MarkKind::kNode, box_around(at, 2 * reach, 2 * reach), true, node.id, {.term = term}});
  if (leads) {
    const float w = std::min(crown, 1.2F * r), h = kCrownHeight * w;
    const Point foot{at.x, at.y - r + (node.without_majority ? -2.0F : 1.0F)};
    draw_crown(brush, foot, w, node.without_majority);
    brush.take({MarkKind::kCrown, {at.x - w / 2, at.y - r + 1 - h, w, h}, false, node.id});
  }
  draw_name(brush, node, look, at, r, ink);
  if (node.health != Health::kUp) draw_health_badge(brush, node, look);
  if (look.term_badge) draw_term_badge(brush, node, look);
  if (!tight && look.rim_marks) draw_rim_marks(brush, node, at, r);
}

}  // namespace picture
