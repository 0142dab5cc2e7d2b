// Draws the cluster as a ring, for a scene that is not about logs.
#include <algorithm>
#include <cmath>
#include <optional>
#include <set>

#include "app/pictures/class_picture/stage.h"
#include "app/pictures/signs/signs.h"
#include "app/pictures/signs/tokens.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

constexpr float kRadius = 56, kLeastForTwoLines = 50, kCrownRoom = 30, kRingRoom = 14;
// In a low ring, the messages between neighbours still need their room.
constexpr float kLeastHalfWidth = 360;
constexpr std::size_t kMostOnLinks = 40, kMostNamedCuts = 3;

// Returns the point `by` to the right of `on`, seen in the direction from `from` to `to`.
Point beside(Point on, Point from, Point to, float by) {
  const float scale = by / std::max(1.0F, distance(from, to));
  return {on.x - scale * (to.y - from.y), on.y + scale * (to.x - from.x)};
}

class Ring {
 public:
  explicit Ring(const Stage& stage) : stage_(stage), brush_(stage.brush), room_(stage.box) {
    if (stage.counts_at_side) room_.w -= kRingCountSide;
    lay_out();
    if (stage.glide != nullptr) stage.glide->settle(Glide::What::kRows, 0, 0);
  }

  void draw() {
    draw_ground();
    for (const auto& [from, to] : zigzags()) draw_zigzag(brush_, from, to, 11);
    Lines lines(brush_);
    for (const NodeId id : stage_.content.highlighted_nodes) {
      if (places_.contains(id))
        draw_highlight(brush_, box_around(places_[id], 2 * r_ + 16, 2 * r_ + 16), r_ + 8);
    }
    for (const Node& node : stage_.content.nodes) draw_node(brush_, node, look_of(node));
    std::uint64_t island = 0;
    for (const auto& [from, to] : zigzags()) keep_free(from, to, island++);
    const auto cuts = cut_links(stage_.content);
    for (const auto& [a, b] : cuts) draw_cut(a, b, cuts.size() <= kMostNamedCuts, lines);
    for (const Client& client : stage_.content.clients) draw(client, lines);
    for (const Node& node : stage_.content.nodes) draw_labels(node);
    std::vector<const Message*> messages = by_precedence(stage_.messages);
    if (messages.size() > kMostOnLinks) messages.resize(kMostOnLinks);
    for (const Message* message : messages) draw(*message, lines);
    lines.draw();
  }

 private:
  // The ellipse fills the height, and is at most twice as wide.
  void lay_out() {
    std::vector<NodeId> order;
    for (const auto& group : stage_.needs.groups_for(stage_.content))
      order.insert(order.end(), group.begin(), group.end());
    // A server that is alone stands in the middle, even if others come later.
    if (stage_.content.nodes.size() == 1) order = {stage_.content.nodes.front().id};
    const std::size_t count = order.size();
    r_ = std::min({kRadius, room_.h / (count > 4 ? 5.6F : 5.2F), room_.w / 7});
    const float step = 360 / real(count), start = count == 2 ? -90 : 0;
    // How far the lowest node is below the middle, as a part of the height of the highest.
    const float low = count % 2 == 1 && count > 1 ? -scene::polar(0, 0, 1, step / 2).y : 1;
    ry_ = (room_.h - 2 * r_ - kCrownRoom - kRingRoom) / (1 + low);
    float margin = kRingRoom;
    if (!stage_.needs.client_command.empty() && !stage_.narrow)
      margin = std::min(client_size(brush_, stage_.needs.client_command).x + 30, room_.w / 6);
    rx_ = std::min(std::max(2 * ry_, kLeastHalfWidth), room_.w / 2 - r_ - margin);
    ry_ = std::min(ry_, rx_);
    if (count == 1) rx_ = ry_ = 0;
    centre_ = {centre_of(room_).x,
               centre_of(room_).y + (kCrownRoom - kRingRoom + ry_ * (1 - low)) / 2};
    for (std::size_t i = 0; i < count; ++i) {
      if (stage_.content.node(order[i]) == nullptr) continue;
      const Point on = scene::polar(0, 0, 1, start + step * real(i));
      const std::uint64_t id = order[i].value;
      places_[order[i]] = {glided(stage_.glide, Glide::What::kNodeX, id, centre_.x + rx_ * on.x),
                           glided(stage_.glide, Glide::What::kNodeY, id, centre_.y + ry_ * on.y)};
    }
  }

  // Returns the outline of the nodes with a rim around them.
  std::vector<Point> hull_of(const std::vector<NodeId>& nodes, float rim) const {
    std::vector<Point> hull;
    for (int degrees = 0; degrees < 360; degrees += 6) {
      const Point way = scene::polar(0, 0, 1, real(degrees));
      const auto reach = [&](NodeId id) {
        return places_.at(id).x * way.x + places_.at(id).y * way.y;
      };
      const Point furthest = places_.at(*std::max_element(
          nodes.begin(), nodes.end(), [&](NodeId a, NodeId b) { return reach(a) < reach(b); }));
      hull.push_back({furthest.x + rim * way.x, furthest.y + rim * way.y});
    }
    return hull;
  }

  void draw_ground() const {
    const std::vector<Island>& islands = stage_.content.islands;
    if (islands.size() == 1 && places_.size() > 2) {
      std::vector<Point> ellipse = scene::polygon(0, 0, 1, 72);
      // Between the two lower nodes of three, a high ellipse would leave the stage.
      const float down = std::min(ry_, room_.bottom() - centre_.y);
      for (Point& point : ellipse)
        point = {centre_.x + rx_ * point.x, centre_.y + (point.y > 0 ? down : ry_) * point.y};
      brush_.shape(ellipse, brush_.colours().plate);
    }
    if (islands.size() < 2) return;
    for (const Island& island : islands)
      brush_.shape(hull_of(island.nodes, r_ + 10), brush_.colours().plate);
  }

  // The point between an island and the next one on the ring.
  Point strait_after(std::size_t island) const {
    const std::vector<Island>& all = stage_.content.islands;
    return between(places_.at(all[island].nodes.back()),
                   places_.at(all[(island + 1) % all.size()].nodes.front()), 0.5F);
  }

  // Two islands have one zigzag between them, and more have a short one between each two.
  std::vector<std::pair<Point, Point>> zigzags() const {
    const std::size_t islands = stage_.content.islands.size();
    std::vector<std::pair<Point, Point>> all;
    if (islands == 2 && places_.size() > 2) {
      const Point a = strait_after(0), b = strait_after(1);
      const float beyond = 1.4F * r_ / std::max(1.0F, distance(a, b));
      return {{between(a, b, -beyond), between(a, b, 1 + beyond)}};
    }
    for (std::size_t i = islands == 2 ? 1 : 0; i < islands && islands > 1; ++i) {
      const Point at = strait_after(i), node = places_.at(stage_.content.islands[i].nodes.back());
      all.emplace_back(beside(at, node, at, -0.8F * r_), beside(at, node, at, 0.8F * r_));
    }
    return all;
  }

  // No label may lie on a zigzag.
  void keep_free(Point from, Point to, std::uint64_t island) const {
    const int steps = 1 + static_cast<int>(distance(from, to) / 22);
    for (int step = 0; step <= steps; ++step) {
      const Box spot = box_around(between(from, to, real(step) / real(steps)), 4, 4);
      if (!brush_.is_free(spot) || !is_inside(spot, room_)) continue;
      brush_.take({.box = spot});
      brush_.take({.kind = MarkKind::kPartition, .box = spot, .number = island});
    }
  }

  static bool has_long_term(const Node& node) { return node.term > Term{9}; }

  NodeLook look_of(const Node& node) const {
    NodeLook look{.at = places_.at(node.id),
                  .r = glided(stage_.glide, Glide::What::kNodeSize, node.id.value, r_)};
    if (!node.value.empty()) {
      look.second_line = node.value;
      look.second_font = Font::kCode;
    } else if (node.health != Health::kDown) {
      look.second_line = tr("term {1}", node.term ? std::to_string(node.term->value) : "?");
    }
    if (look.r < kLeastForTwoLines ||
        brush_.width(look.second_line, kSmallestText, look.second_font) > 1.7F * look.r) {
      look.second_line.clear();
      look.term_badge = node.value.empty() && node.term != Term{} && !has_long_term(node);
    }
    return look;
  }

  // Returns a free box of this size next to the node, outside the ring if possible.
  std::optional<Box> place_near(Point node, Point size, float gap) const {
    const float out = node.x < centre_.x + 1 ? -1 : 1, down = node.y < centre_.y ? -1 : 1;
    const float across = r_ + gap + size.x / 2, above = r_ + gap + size.y / 2;
    for (const Point way : {Point{out * across, 0},
                            {out * across, down * 0.5F * r_},
                            {out * across, down * r_},
                            {0, down * above},
                            {0, down * (above + kCrownRoom)},
                            {0, -down * above},
                            {out * 0.5F * r_, -down * above},
                            {0, -above - kCrownRoom},
                            {-out * across, 0}}) {
      Box box = box_around({node.x + way.x, node.y + way.y}, size.x, size.y);
      box.x = std::max(room_.x, std::min(box.x, room_.right() - box.w));
      box.y = std::max(room_.y, std::min(box.y, room_.bottom() - box.h));
      if (is_inside(box, room_) && brush_.is_free(box.inset(-3))) return box;
    }
    return std::nullopt;
  }

  void draw_label(const Node& node, const std::string& text, const Type& type) const {
    if (text.empty()) return;
    const Point size{brush_.width(text, type), type.size};
    if (const std::optional<Box> box = place_near(places_.at(node.id), size, 22))
      brush_.label({box->x, centre_of(*box).y}, text, type);
  }

  void draw_labels(const Node& node) const {
    const Palette& c = brush_.colours();
    if (look_of(node).second_line.empty()) {
      draw_label(node, node.value, {28, c.ink, Font::kCode});
      if (node.value.empty() && has_long_term(node))
        draw_label(node, tr("term {1}", node.term->value), {.color = c.ink});
    }
    // A scene about the stores does not speak of roles.
    if (node.steps_forward() && node.value.empty())
      draw_label(node, role_word(node.role), {28, c.ink});
    draw_label(node, node.word.text(), {kSmallestText, c.ink, Font::kPlain});
    draw_label(node, node.note.text.text(), {kSmallestText, node.note.danger ? c.danger : c.ink});
  }

  void draw(const Client& client, Lines& lines) const {
    const auto node = places_.find(client.asks);
    if (node == places_.end()) return;
    const std::optional<Box> box =
        place_near(node->second, client_size(brush_, client.command), 36);
    if (!box) return;
    draw_client(brush_, *box, client);
    const Point to = node->second;
    const Point from{std::clamp(to.x, box->x + 6, box->right() - 6),
                     std::clamp(to.y, box->y - 4, box->bottom() + 2)};
    const Point end = between(to, from, (r_ + 8) / distance(from, to));
    lines.add({from, end}, mark_client_line(brush_, client, between(from, end, 0.5F)));
  }

  // Returns where a line to the other node leaves this one. It keeps clear of ring and crown.
  Point rim(NodeId node, NodeId other) const {
    const Point from = places_.at(node), to = places_.at(other);
    const Node& own = *stage_.content.node(node);
    float gap = own.steps_forward() || own.timer > 0 ? 18 : 8;
    if (own.role == Role::kLeader) gap = from.y - to.y > 1.7F * std::abs(from.x - to.x) ? 42 : 8;
    return between(from, to, std::min(0.5F, (r_ + gap) / std::max(1.0F, distance(from, to))));
  }

  // Returns 1 if the ring's outside is to the right of this line, or else -1.
  float outer_side(Point from, Point to) const {
    const Point middle = between(from, to, 0.5F);
    return distance(beside(middle, from, to, 1), centre_) > distance(middle, centre_) ? 1 : -1;
  }

  // If the way back is open, that keeps the link's own line, and the cut direction runs beside it.
  std::pair<Point, Point> cut_line(NodeId a, NodeId b) const {
    const Point from = rim(a, b), to = rim(b, a);
    const float aside = stage_.content.is_cut(b, a) ? 0 : 26 * outer_side(from, to);
    return {beside(from, from, to, aside), beside(to, from, to, aside)};
  }

  // The direction from `a` to `b` is cut.
  void draw_cut(NodeId a, NodeId b, bool named, Lines& lines) const {
    const Edge red{brush_.colours().danger, 4};
    const bool both = stage_.content.is_cut(b, a);
    const Point start = rim(a, b), end = rim(b, a), middle = between(start, end, 0.5F);
    const float out = outer_side(start, end);
    const auto [from, to] = cut_line(a, b);
    const float gap = 11 / std::max(22.0F, distance(from, to));
    // Other links cross at the centre of the ring.
    const float wanted = places_.size() > 2 && distance(middle, centre_) < 20 ? 0.7F : 0.5F;
    if (!both) lines.add_arrow({end, start}, {brush_.colours().slot, 3});
    for (const float share : {wanted, 0.62F, 0.38F, 0.75F, 0.25F}) {
      const Point at = between(from, to, share);
      const Box box = box_around(at, 30, 30);
      if (!brush_.is_free(box, true)) continue;
      draw_zigzag(brush_, beside(at, from, to, -15), beside(at, from, to, 15), 7);
      brush_.take(
          {.kind = MarkKind::kCut, .box = box, .round = true, .node = a, .number = b.value});
      if (both) lines.add({from, between(from, to, share - gap)}, red);
      if (!both) lines.add_arrow({from, between(from, to, share - gap)}, red);
      lines.add({to, between(from, to, share + gap)}, both ? red : dotted(red.color, 3, 9));
      if (named) name_cut(cut_words(stage_.content, a, b), at, beside({}, from, to, out));
      return;
    }
    lines.add({from, to}, dotted(red.color, 3, 9));
  }

  // `way` has the length 1, and points away from the line.
  void name_cut(const std::string& text, Point zigzag, Point way) const {
    const Type type{.color = brush_.colours().danger, .anchor = Anchor::kMiddle};
    const float away =
        22 + (std::abs(way.x) * brush_.width(text, type) + std::abs(way.y) * type.size) / 2;
    // On the inner side, it keeps clear of the open direction's line.
    for (const float by : {away, -away - 16}) {
      if (brush_.try_label({zigzag.x + by * way.x, zigzag.y + by * way.y}, text, type, room_))
        return;
    }
  }

  // Returns a free place on the line, as near to the message's true place as possible.
  std::optional<Point> place_for(const Token& token, float share, Point from, Point to) const {
    const float end = std::min(0.5F, token.width() / 2 / std::max(1.0F, distance(from, to)));
    // Between neighbours, a word may have to stand beside its line.
    for (const float aside : {0.0F, -24.0F, 24.0F, -52.0F, 52.0F}) {
      for (const float shift : {0.0F, -0.12F, 0.12F, -0.25F, 0.25F, -0.4F, 0.4F}) {
        const Point on =
            between(from, to, end + (1 - 2 * end) * std::clamp(share + shift, 0.0F, 1.0F));
        const Point at = beside(on, from, to, aside);
        if (token.fits_at(brush_, at) && is_inside(token.box_at(at), room_)) return at;
      }
      if (token.is_dot()) break;
    }
    return std::nullopt;
  }

  void draw(const Message& message, Lines& lines) {
    if (message.passage == Passage::kArrived || message.from == message.to ||
        !places_.contains(message.from) || !places_.contains(message.to))
      return;
    const std::pair<std::uint64_t, std::uint64_t> link =
        std::minmax(message.from.value, message.to.value);
    const bool is_news = message.kind != MessageKind::kDot && message.passage != Passage::kLost;
    // The red line of a cut shows where this message ends.
    const auto& cuts = stage_.content.cuts;
    const bool is_cut =
        std::count(cuts.begin(), cuts.end(), std::pair(message.from, message.to)) > 0;
    if (!is_news && (is_cut || used_.contains(link))) return;
    const auto [from, to] =
        is_cut ? cut_line(message.from, message.to)
               : std::pair(rim(message.from, message.to), rim(message.to, message.from));
    Token token(brush_, message, ry_ < 170 ? 42 : 48);
    std::optional<Point> at = place_for(token, message.share, from, to);
    while (!at && !token.is_dot()) {
      token = token.smaller(brush_);
      at = place_for(token, message.share, from, to);
    }
    if (!at || (token.is_dot() && message.passage == Passage::kLost)) return;
    if (!message.streak) token.draw(brush_, *at);
    if (!is_cut && used_.insert(link).second) lines.add_way(message, {from, *at}, {*at, to});
  }

  const Stage& stage_;
  const Brush& brush_;
  Box room_;
  float r_ = kRadius, rx_ = 0, ry_ = 0;
  Point centre_;
  std::map<NodeId, Point> places_;
  std::set<std::pair<std::uint64_t, std::uint64_t>> used_;  // the links that have a line
};

}  // namespace

void draw_ring(const Stage& stage) { Ring(stage).draw(); }

}  // namespace picture
