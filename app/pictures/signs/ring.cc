// The ground, the nodes, the cuts and the words of the ring.
#include "app/pictures/signs/ring.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

// The radii from which a node has room for a name of the usual size, and for any name.
constexpr float kLeastForName = 30, kLeastForSmallName = 17;
constexpr float kLabelGap = 22, kRemarkText = 22, kAboveCrown = 30, kLabelLine = 1.2F;
// More would hide the messages.
constexpr std::size_t kMostNamedCuts = 3, kMostInMesh = 7;

std::string term_line(const Node& node) {
  return tr("term {1}", node.term ? std::to_string(node.term->value) : "?");
}

NodeLook look_on_ring(const Ruler& ruler, const Node& node, float r) {
  NodeLook look{.r = r, .second_line = node.value.empty() ? term_line(node) : node.value};
  if (!node.value.empty()) look.second_font = Font::kCode;
  // The circle is this wide at the foot of the second line.
  const float foot = 0.38F * r + 9, room = 2 * std::sqrt(r * r - foot * foot) - 3;
  if (r < kLeastForTwoLines ||
      ruler.width(look.second_line, kSmallestText, look.second_font) > room)
    look.second_line.clear();
  look.term_badge = look.second_line.empty() || !node.value.empty();
  return look;
}

// No word may lie on a zigzag.
void keep_zigzag_free(const Brush& brush, Point from, Point to, std::size_t island) {
  const int steps = 1 + static_cast<int>(distance(from, to) / 22);
  for (int step = 0; step <= steps; ++step) {
    const Box spot = box_around(between(from, to, real(step) / real(steps)), 8, 8);
    if (!brush.is_free(spot)) continue;
    brush.take({.box = spot});
    brush.take({.kind = MarkKind::kPartition, .box = spot, .number = island});
  }
}

}  // namespace

Ring::Ring(const Brush& brush, const Content& content, const RingRoom& room, bool on_desk)
    : brush_(brush),
      content_(content),
      glide_(room.glide),
      on_desk_(on_desk),
      places_(ring_places(content, room)),
      lines_(brush),
      bounds_(places_.room) {}

void Ring::draw_ground() {
  const Color plate = brush_.colours().plate.faded(on_desk_ ? 0.55F : 1);
  if (content_.islands.size() <= 1 && places_.at.size() > 2) {
    static const std::vector<Point> kCircle = scene::polygon(0, 0, 1, 72);
    std::vector<Point> ellipse = kCircle;
    // Between the two lower nodes of three, a high ellipse would leave the room.
    const Point centre = places_.centre;
    const float down = std::min(places_.ry, places_.room.bottom() - centre.y);
    for (Point& point : ellipse)
      point = {centre.x + places_.rx * point.x,
               centre.y + (point.y > 0 ? down : places_.ry) * point.y};
    brush_.shape(ellipse, plate);
  }
  for (const Island& island : content_.islands) {
    std::vector<Point> points;
    for (const NodeId node : island.nodes) points.push_back(places_.at.at(node));
    if (content_.islands.size() > 1)
      brush_.shape(hull_of(points, places_.r + 14), brush_.colours().plate);
  }
  for (const Divide& divide : places_.divides(content_)) {
    for (std::size_t i = 1; i < divide.points.size(); ++i)
      draw_zigzag(brush_, divide.points[i - 1], divide.points[i], 11);
  }
  const float around = places_.r + 16;
  for (const NodeId id : content_.highlighted_nodes) {
    if (places_.at.contains(id))
      draw_highlight(brush_, box_around(places_.at.at(id), 2 * around, 2 * around), around);
  }
  lines_.begin_here();
}

void Ring::draw_nodes(NodeId named) {
  for (const Node& node : content_.nodes) {
    const Point at = places_.at.at(node.id);
    float r = glided(glide_, Glide::What::kNodeSize, node.id.value, places_.r);
    if (node.id == named || node.role == Role::kLeader) r = std::max(r, kLeastForSmallName + 6);
    if (r >= kLeastForSmallName) {
      const Brush own = brush_.shrunk(at, std::min(1.0F, r / kLeastForName));
      draw_node(own, node, look_on_ring(own, node, std::max(r, kLeastForName)));
      continue;
    }
    const Palette& c = brush_.colours();
    const bool runs = node.health == Health::kUp || node.health == Health::kPaused;
    brush_.disc(at, r, runs ? c.of(node.term.value_or(Term{})).edge : c.line);
    brush_.take({MarkKind::kNode, box_around(at, 2 * r, 2 * r), true, node.id});
  }
  for (const Divide& divide : places_.divides(content_)) {
    for (std::size_t i = 1; i < divide.points.size(); ++i)
      keep_zigzag_free(brush_, divide.points[i - 1], divide.points[i], divide.island);
  }
  const auto cuts = cut_links(content_);
  for (const auto& [from, to] : cuts) draw_cut(from, to, cuts.size() <= kMostNamedCuts);
  if (on_desk_) draw_mesh();
}

Point Ring::rim(NodeId node, Point towards) const {
  const Point from = places_.at.at(node);
  const Node& own = *content_.node(node);
  // On a desk, each follower has a timer.
  float gap = own.steps_forward() || own.timer > 0 || on_desk_ ? 17 : 8;
  if (own.role == Role::kLeader)
    gap = from.y - towards.y > 1.7F * std::abs(from.x - towards.x) ? 42 : 8;
  gap *= std::min(1.0F, places_.r / kLeastForName);
  return between(from, towards,
                 std::min(0.5F, (places_.r + gap) / std::max(1.0F, distance(from, towards))));
}

Way Ring::way_between(NodeId from, NodeId to) const {
  return {rim(from, places_.at.at(to)), rim(to, places_.at.at(from))};
}

// Returns 1 if the ring's outside is to the right of the way, or else -1.
float Ring::outer_side(const Way& way) const {
  const Point middle = way.at(0.5F), right = beside(middle, way.from, way.to, 1);
  return distance(right, places_.centre) > distance(middle, places_.centre) ? 1 : -1;
}

// If the way back is open, that keeps the link's own line, and the cut direction runs beside it.
Way Ring::cut_way(NodeId from, NodeId to) const {
  const Way link = way_between(from, to);
  const float aside = content_.is_cut(to, from) ? 0 : 26 * outer_side(link);
  return {beside(link.from, link.from, link.to, aside), beside(link.to, link.from, link.to, aside)};
}

void Ring::draw_cut(NodeId from, NodeId to, bool named) {
  const Edge red{brush_.colours().danger, 4}, grey{brush_.colours().slot, 3};
  const bool both = content_.is_cut(to, from);
  const Way link = way_between(from, to), way = cut_way(from, to);
  const float gap = 13 / std::max(26.0F, distance(way.from, way.to));
  // Other links cross at the centre of the ring.
  const bool central = places_.at.size() > 2 && distance(link.at(0.5F), places_.centre) < 20;
  if (!both) lines_.add_arrow({link.to, link.from}, grey);
  for (const float share : {central ? 0.7F : 0.5F, 0.62F, 0.38F, 0.75F, 0.25F}) {
    const Point at = way.at(share);
    const Box box = box_around(at, 34, 34);
    if (!brush_.is_free(box, true)) continue;
    draw_zigzag(brush_, beside(at, way.from, way.to, -15), beside(at, way.from, way.to, 15), 7);
    brush_.take(
        {.kind = MarkKind::kCut, .box = box, .round = true, .node = from, .number = to.value});
    if (both) {
      lines_.add(way.part(0, share - gap), grey);
      lines_.add(way.part(share + gap, 1), grey);
    } else {
      lines_.add_arrow(way.part(0, share - gap), red);
    }
    if (named) label_near(way, share, {cut_words(content_, from, to), {.color = red.color}});
    return;
  }
  lines_.add(way.part(0, 1), dotted(red.color, 3, 9));
}

void Ring::draw_mesh() {
  const std::vector<Node>& nodes = content_.nodes;
  const Edge thin{brush_.colours().line, 1.5F};
  for (std::size_t i = 0; i < nodes.size() && nodes.size() <= kMostInMesh; ++i) {
    for (std::size_t j = i + 1; j < nodes.size(); ++j) {
      const NodeId one = nodes[i].id, other = nodes[j].id;
      if (content_.is_cut(one, other) || content_.is_cut(other, one)) continue;
      lines_.add(way_between(one, other).part(0, 1), thin);
    }
  }
}

// True if a text may stand in the box. It keeps clear of the marks around a selected node, too.
bool Ring::is_clear(const Box& box) const {
  return is_inside(box, places_.room) && brush_.is_free(box.inset(-3)) &&
         distance(box, places_.at.at(places_.nearest_to(box))) > places_.r + kLabelGap - 1;
}

Point Ring::size_of(const std::vector<Line>& lines) const {
  Point size;
  for (const Line& line : lines)
    size = {std::max(size.x, brush_.width(line.text, line.type)),
            size.y + kLabelLine * line.type.size};
  return size;
}

// The lines lean towards the x of what they are about.
void Ring::draw_lines_of_text(const Box& box, float towards, const std::vector<Line>& lines) {
  float lean = 0.5F, y = box.y;
  if (towards < box.x || towards > box.right()) lean = towards < box.x ? 0 : 1;
  for (const Line& line : lines) {
    const float high = kLabelLine * line.type.size;
    const Point at{box.x + lean * (box.w - brush_.width(line.text, line.type)), y + high / 2};
    brush_.label(at, line.text, line.type);
    const Box written = brush_.box_of(at, line.text, line.type);
    lines_.avoid(written);
    if (line.role_of != raft::kNoNode) brush_.take({MarkKind::kRole, written, false, line.role_of});
    y += high;
  }
}

// Writes beside the way, on the ring's outer side if possible.
bool Ring::label_near(const Way& way, float share, const Line& line) {
  const Point size = size_of({line}), out = beside({}, way.from, way.to, outer_side(way));
  const float away = 24 + (std::abs(out.x) * size.x + std::abs(out.y) * size.y) / 2;
  const Point on = way.at(share);
  // On the inner side, it keeps clear of the line of a direction that is still open.
  for (const float by : {away, -away - 16}) {
    const Box box = box_around({on.x + by * out.x, on.y + by * out.y}, size.x, size.y);
    if (!is_clear(box)) continue;
    draw_lines_of_text(box, on.x, {line});
    return true;
  }
  return false;
}

std::optional<Box> Ring::place_near(NodeId node, Point size, float gap, bool far) const {
  const Point at = places_.at.at(node);
  const Box& room = places_.room;
  const float r = places_.r, out = at.x < places_.centre.x - 1 ? -1 : 1;
  const float down = at.y < places_.centre.y ? -1 : 1;
  for (int step = 0; step < (far ? 5 : 1); ++step) {
    const float reach = r + gap + 40 * real(step);
    const float across = reach + size.x / 2, above = reach + size.y / 2;
    for (const Point way : {Point{out * across, 0},
                            {out * across, down * 0.5F * r},
                            {out * across, down * r},
                            {0, down * above},
                            {0, down * (above + kAboveCrown)},
                            {0, -down * above},
                            {out * 0.5F * r, -down * above},
                            {0, -above - kAboveCrown},
                            {-out * across, 0}}) {
      Box box = box_around({at.x + way.x, at.y + way.y}, size.x, size.y);
      box.x = std::max(room.x, std::min(box.x, room.right() - box.w));
      box.y = std::max(room.y, std::min(box.y, room.bottom() - box.h));
      // A reader would take it for the words of the nearest node.
      if (is_clear(box) && (far || places_.nearest_to(box) == node)) return box;
    }
  }
  return std::nullopt;
}

bool Ring::label_node(NodeId node, std::vector<Line> lines) {
  std::erase_if(lines, [](const Line& line) { return line.text.empty(); });
  if (lines.empty()) return true;
  const std::optional<Box> box = place_near(node, size_of(lines), kLabelGap);
  if (box) draw_lines_of_text(*box, places_.at.at(node).x, lines);
  return box.has_value();
}

void Ring::draw_labels(const Node& node) {
  const Palette& c = brush_.colours();
  const Type plain{kSmallestText, c.ink, Font::kPlain};
  std::vector<Line> lines;
  if (look_on_ring(brush_, node, places_.r).second_line.empty())
    lines.push_back({node.value, {28, c.ink, Font::kCode}});
  if (!node.title.empty()) {
    const bool calm = !node.steps_forward() && node.health == Health::kUp && node.word.empty();
    lines.push_back({node.title.text(),
                     calm ? Type{kRemarkText, c.second_ink, Font::kPlain} : Type{.color = c.ink},
                     node.id});
  } else if (!on_desk_) {
    // A scene about the stores does not speak of roles.
    if (node.steps_forward() && node.value.empty())
      lines.push_back({role_word(node.role), {28, c.ink}, node.id});
    lines.push_back({node.word.text(), plain, node.id});
  }
  lines.push_back({node.note.text.text(), {.color = node.note.danger ? c.danger : c.ink}});
  const Color faint = node.health == Health::kHalted ? c.danger : c.second_ink;
  for (const words::Phrase* remark : {&node.remark, &node.brief_remark}) {
    std::vector<Line> all = lines;
    all.push_back({remark->text(), {kRemarkText, faint, Font::kPlain}});
    all.push_back({node.printed, {kRemarkText, c.ink, Font::kPlainCode}});
    // A program may print anything, and the reason of a halt is a whole sentence.
    for (Line& line : all)
      line.text = brush_.fitted(line.text, line.type, remark == &node.remark ? 440 : 220);
    if (label_node(node.id, std::move(all))) return;
  }
  for (const Line& line : lines) label_node(node.id, {line});
}

// Tries the places outside the ring that belong to this island, from its middle outwards.
bool Ring::label_island(const Island& island, const std::vector<Line>& lines) {
  const Point size = size_of(lines), centre = places_.centre;
  Point middle;
  for (const NodeId node : island.nodes) {
    const Point at = places_.at.at(node);
    middle = {middle.x + at.x / real(island.nodes.size()),
              middle.y + at.y / real(island.nodes.size())};
  }
  const float degrees = 57.3F * std::atan2((middle.x - centre.x) / std::max(1.0F, places_.rx),
                                           (centre.y - middle.y) / std::max(1.0F, places_.ry));
  // The first round keeps off the left, where the lines of a desk's clients come from.
  for (const auto& [out, leftmost] :
       {std::pair{1.0F, -0.3F}, {1.0F, -1.0F}, {0.0F, -1.0F}, {-1.0F, -1.0F}}) {
    for (int turn = 0; turn < 21; ++turn) {
      const int steps = (turn % 2 == 0 ? turn : -turn - 1) / 2;
      const Point unit = scene::polar(0, 0, 1, degrees + 10 * real(steps));
      if (unit.x < leftmost) continue;
      const float gap = places_.r / 2 + kLabelGap;
      Box box = box_around({centre.x + unit.x * (places_.rx + out * (gap + size.x / 2)),
                            centre.y + unit.y * (places_.ry + out * (gap + size.y / 2))},
                           size.x, size.y);
      box.x = std::max(places_.room.x, std::min(box.x, places_.room.right() - box.w));
      box.y = std::max(places_.room.y, std::min(box.y, places_.room.bottom() - box.h));
      // Both ends of the text must lie on this side.
      const auto is_ashore = [&](float x) {
        const NodeId nearest = places_.nearest_to({x, box.y, 0, box.h});
        return std::count(island.nodes.begin(), island.nodes.end(), nearest) > 0;
      };
      if (!is_ashore(box.x) || !is_ashore(box.right()) || !is_clear(box)) continue;
      draw_lines_of_text(box, middle.x, lines);
      return true;
    }
  }
  return false;
}

void Ring::draw_caption(const Island& island) {
  const Palette& c = brush_.colours();
  const bool strong = island.majority.value_or(false);
  Line verdict{island.verdict.text(),
               strong ? Type{.color = c.ink} : Type{kSmallestText, c.second_ink, Font::kPlain}};
  if (verdict.text.empty() && island.majority)
    verdict.text = strong ? tr("majority") : tr("no majority");
  if (verdict.text.empty()) return;
  Line counted = verdict, figures{"", verdict.type};
  if (island.voters > 0 && island.majority) {
    figures.text = tr("{1} of {2}", island.running, island.voters);
    counted.text = tr("{1}, {2}", verdict.text, figures.text);
  }
  const Line remark{island.remark.text(), {kRemarkText, c.second_ink, Font::kPlain}};
  // A narrow ring needs that room for its messages.
  constexpr float kLeastForRemark = 880;
  if (!remark.text.empty() && places_.room.w >= kLeastForRemark &&
      label_island(island, {counted, remark}))
    return;
  for (const std::vector<Line>& lines : {std::vector{counted}, {verdict, figures}, {verdict}}) {
    const auto has_room = [&](NodeId node) { return label_node(node, lines); };
    if (label_island(island, lines) ||
        std::any_of(island.nodes.begin(), island.nodes.end(), has_room))
      return;
  }
}

// The words take the first free corner.
void Ring::name_troubled_links() {
  const Box& room = places_.room;
  const Type type{.color = brush_.pen().t.warn};
  for (const std::string& text : troubled_link_words(content_)) {
    const Point size = size_of({{text, type}});
    for (const float y : {room.y, room.bottom() - size.y}) {
      for (const float x : {room.x, room.right() - size.x}) {
        if (const Box box{x, y, size.x, size.y}; is_clear(box))
          return draw_lines_of_text(box, x, {{text, type}});
      }
    }
  }
}

void Ring::draw_labels() {
  for (const Island& island : content_.islands) {
    // A class may not have heard of majorities yet, so there the lesson's text names them.
    if (on_desk_ && content_.islands.size() > 1) draw_caption(island);
  }
  // Followers have least to say, so they take the room that is left.
  for (const bool forward : {true, false}) {
    for (const Node& node : content_.nodes) {
      if (node.steps_forward() == forward && places_.r >= kLeastForSmallName) draw_labels(node);
    }
  }
  name_troubled_links();
  const Palette& c = brush_.colours();
  for (const TroubledLink& link : content_.troubled_links) {
    const Way way = way_between(link.from, link.to);
    if (const Edge band = band_of(brush_, content_, link); band.width > 0)
      lines_.add(way.part(0, 1), band);
    if (link.fast) label_near(way, 0.5F, {words::tr("faster"), {kSmallestText, c.ink}});
    if (!link.loss.empty())
      label_near(way, 0.5F, {link.loss, {kRemarkText, c.second_ink, Font::kPlainCode}});
    const Box gate = box_around(beside(way.at(0.85F), way.from, way.to, 12), 14, 16);
    if (!link.held || !brush_.is_free(gate)) continue;
    for (const float x : {gate.x, gate.right() - 5})
      brush_.box({x, gate.y, 5, gate.h}, 1.5F, c.second_ink);
    brush_.take({.kind = MarkKind::kBadge, .box = gate});
  }
}

}  // namespace picture
