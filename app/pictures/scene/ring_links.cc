#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "app/pictures/scene/ring_parts.h"

#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/fact_words/note.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

using sim::MessageView;

bool parted(const sim::ClusterView& view, NodeId a, NodeId b) {
  return std::any_of(view.partition.begin(), view.partition.end(),
                     [&](const auto& group) { return holds(group, a) != holds(group, b); });
}

bool has_held(const sim::ClusterView& view, const sim::LinkView& link) {
  return std::any_of(view.messages.begin(), view.messages.end(), [&](const MessageView& message) {
    return !message.due && message.from == link.from && message.to == link.to;
  });
}

// Places labels, and omits those that would overlap a node or another label.
class LabelPlaces {
 public:
  explicit LabelPlaces(const RingContext& c) : c_(c) {
    for (const auto& [node, p] : c.layout.places) {
      const float r = c.layout.r + 10;
      taken_.push_back({p.x - r, p.y - r, 2 * r, 2 * r});
      const sim::NodeView* view = c.view.node(node);
      if (view != nullptr && view->role == sim::RoleName::kLeader)  // reserve its crown
        taken_.push_back({p.x - 0.6f * c.layout.r, p.y - 2 * c.layout.r, 1.2f * c.layout.r, r});
      const auto inside = view == nullptr ? std::nullopt : inner_words(c, *view);
      if (inside) {
        taken_.push_back(*inside);
        continue;
      }
      // Reserve the card on the node's outer side.
      const float w = c.layout.card_width() + c.layout.card_gap;
      taken_.push_back(
          {on_left(c, node) ? p.x - c.layout.r - w : p.x + c.layout.r, p.y - 36, w, 84});
    }
    nodes_ = taken_.size();
  }

  void keep_clear(const Box& box) { taken_.push_back(box); }

  // Shows the loss rate in the middle of a link, if there is room.
  void add_share(Point at, const std::string& words) {
    const Style style{
        .size = 13, .color = c_.t.ink2, .face = Face::kMono, .anchor = Anchor::kMiddle};
    const float w = c_.list.width(words, style) + 10;
    const Box box{at.x - w / 2, at.y - 9, w, 18};
    if (!free(box)) return;
    c_.list.rect(box, 4, {.fill = c_.t.canvas});
    c_.list.text(at.x, at.y + 4.5f, words, style);
    taken_.push_back(box);
  }

  void add(Point at, float clear, const std::string& words, Color color, bool force) {
    const Style style{.size = 13, .color = color};
    const float w = c_.list.width(words, style);
    const Box right{at.x + clear, at.y - 8, w, 17}, left{at.x - clear - w, at.y - 8, w, 17};
    const Box above{at.x - w / 2, at.y - clear - 17, w, 17},
        below{at.x - w / 2, at.y + clear, w, 17};
    for (const Box& box : {right, left, above, below}) {
      if (box.x < c_.input.stage.x + 4 || box.right() > c_.input.stage.right() - 4) continue;
      if (free(box)) return put(box, words, style);
    }
    if (!force) return;
    // A selected message always gets its label. The label may cover another message, but should
    // avoid nodes and other labels.
    taken_.resize(nodes_);
    taken_.insert(taken_.end(), labels_.begin(), labels_.end());
    for (const Box& box : {left, below, above}) {
      if (free(box)) return put(box, words, style);
    }
    put(right, words, style);
  }

 private:
  bool free(const Box& box) const { return !overlaps_any(box, taken_); }
  void put(const Box& box, const std::string& words, const Style& style) {
    c_.list.rect({box.x - 3, box.y, box.w + 6, box.h}, 4, {.fill = c_.t.canvas.faded(0.86f)});
    c_.list.text(box.x, box.y + 13, words, style);
    // Reserve the label's background, and a gap to the next label.
    labels_.push_back({box.x - 5, box.y - 2, box.w + 10, box.h + 4});
    taken_.push_back(labels_.back());
  }

  const RingContext& c_;
  std::vector<Box> taken_, labels_;
  std::size_t nodes_ = 0;  // the number of boxes in taken_ that belong to nodes and cards
};

// Draws a fading trail behind the message, and a dotted line for the rest of its way.
void draw_trail(const RingContext& c, const Lane& way, float share, Color color) {
  constexpr int kPieces = 4;
  constexpr float kLength = 0.22f;
  for (int k = 0; k < kPieces; ++k) {
    const float a = std::max(0.0f, share - kLength * static_cast<float>(k + 1) / kPieces);
    const float b = std::max(0.0f, share - kLength * static_cast<float>(k) / kPieces);
    if (b > a)
      c.list.line(way.at(a), way.at(b),
                  c.pen().stroked(color.faded(0.75f - 0.18f * static_cast<float>(k)), 3));
  }
  c.list.line(way.at(0), way.at(std::max(0.0f, share - kLength)),
              {.stroke = color.faded(0.35f), .width = 1.4f});
  c.list.line(way.at(share), way.at(1),
              {.stroke = color.faded(0.35f), .width = 1.4f, .dash_on = 2, .dash_off = 5});
}

constexpr float kLostShare = 0.5f, kCutShare = 0.47f;

}  // namespace

std::optional<Lane> way_of(const RingContext& c, const sim::Endpoint& from,
                           const sim::Endpoint& to) {
  const auto place = [&](const sim::Endpoint& end, NodeId other) -> std::optional<Point> {
    if (end.client != 0) {
      if (c.layout.places.count(other) == 0) return std::nullopt;
      return client_place(c, other);
    }
    const auto found = c.layout.places.find(end.node);
    if (found == c.layout.places.end()) return std::nullopt;
    return found->second;
  };
  const auto p = place(from, to.node), q = place(to, from.node);
  if (!p || !q || from == to) return std::nullopt;
  Lane way = lane(*p, *q, c.layout.r + c.layout.rim, c.layout.lane_offset);
  // A client is only a point, so the lane extends all the way to it.
  if (from.client != 0)
    way = {*p, lane(*p, *q, c.layout.r + c.layout.rim + (c.input.small ? 12.0f : 22.0f), 0).to};
  if (to.client != 0) way = {lane(*p, *q, c.layout.r + c.layout.rim + 10, 0).from, *q};
  return way;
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

MessageGlyph glyph_of(const sim::ClusterView& view, const MessageView& message) {
  MessageGlyph glyph{.type = message.type, .term = message.term, .duplicate = message.duplicate};
  if (is_reply_type(message.type)) {
    glyph.answer = message.answer_unknown ? Answer::kUnknown
                   : message.refusal      ? Answer::kNo
                                          : Answer::kYes;
  }
  if (message.type == "append" && message.message != nullptr)
    glyph.label = std::to_string(message.message->entries.size());
  if (const sim::NodeView* sender = view.node(message.from.node)) glyph.sender_term = sender->term;
  return glyph;
}

MessageGlyph glyph_of(const RingContext& c, const MessageView& message) {
  MessageGlyph glyph = glyph_of(c.view, message);
  glyph.r = c.layout.message_r;
  if (c.input.simple && message.snapshot != nullptr) {
    glyph.replaces = message.snapshot->index;
    glyph.term = message.snapshot->term;
  }
  if (message.type == "request" && !c.input.small)
    glyph.label = message.text.substr(0, message.text.find('='));
  glyph.selected = (c.input.selected.kind == Target::Kind::kMessage ||
                    c.input.selected.kind == Target::Kind::kFact) &&
                   c.input.selected.message == message.id;
  return glyph;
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

void draw_links(const RingContext& c) {
  const float rim = c.layout.r + c.layout.rim;
  std::vector<std::pair<Point, std::string>> shares;  // loss rates, with their positions
  // If all links are held, none of them gets a pause sign.
  const bool all_wait = c.input.all_held || ((c.input.inbox || c.layout.bare) && all_links_wait(c));
  for (std::size_t i = 0; i < c.view.nodes.size(); ++i) {
    for (std::size_t j = i + 1; j < c.view.nodes.size(); ++j) {
      const NodeId a = c.view.nodes[i].id, b = c.view.nodes[j].id;
      const Lane mesh = lane(c.layout.places.at(a), c.layout.places.at(b), rim, 0);
      const Color color = c.t.mesh.faded(0.75f);
      const sim::LinkView* there = analysis::link_of(c.view, {a}, {b});
      const bool lossy = there != nullptr && there->quality.loss.numerator > 0;
      const auto parts_them = [&](const Island& one) {
        return holds(one.nodes, a) != holds(one.nodes, b);
      };
      if (std::any_of(c.layout.islands.begin(), c.layout.islands.end(), parts_them)) {
        // Draw no line between islands.
      } else if (parted(c.view, a, b)) {
        c.list.line(mesh.at(0), mesh.at(0.3f), {.stroke = color});
        c.list.line(mesh.at(0.7f), mesh.at(1), {.stroke = color});
      } else if (lossy) {
        c.list.line(mesh.at(0), mesh.at(1),
                    {.stroke = color, .width = 1.4f, .dash_on = 9, .dash_off = 5});
        if (c.view.network_preset.empty()) {
          shares.emplace_back(mesh.at(0.5f), std::to_string(there->quality.loss.numerator) + "/" +
                                                 std::to_string(there->quality.loss.denominator));
        }
      } else {
        c.list.line(mesh.at(0), mesh.at(1), {.stroke = color});
      }
      for (const auto& [from, to] : {std::pair{a, b}, std::pair{b, a}}) {
        const Lane way =
            lane(c.layout.places.at(from), c.layout.places.at(to), rim, c.layout.lane_offset);
        const Target target{.kind = Target::Kind::kLink, .from = from, .to = to};
        c.hits.push_back({target, true, way.from, way.to, 5.6f});
        const sim::LinkView* link = analysis::link_of(c.view, {from}, {to});
        const bool marked = (c.input.hovered == target || c.input.selected == target);
        if (marked) c.list.line(way.from, way.to, c.pen().stroked(c.t.accent.faded(0.7f), 1.5f));
        if (link != nullptr && link->cut && !parted(c.view, from, to) && c.layout.islands.empty()) {
          const float share = kCutShare + 0.05f;
          c.list.line(way.at(share + 0.03f), way.to,
                      c.pen().dashed(c.t.danger.faded(0.75f), 1.6f, 3, 7));
          const Point p = way.at(share);
          draw_cut_mark(c.pen(), p.x, p.y, way.heading(), c.input.small ? 0.95f : 1.15f);
        }
        if (link != nullptr && link->held && !all_wait &&
            !(c.layout.bare && has_held(c.view, *link))) {
          const Point p = way.at(0.72f);
          draw_icon(c.pen(), Icon::kPause, p.x, p.y, c.t.ink2, 0.7f);
        }
      }
    }
  }
  LabelPlaces places(c);
  for (const auto& [at, words] : shares) places.add_share(at, words);
}

namespace {

bool is_client(const sim::Endpoint& end) { return end.client != 0; }

// A lane with messages in flight.
struct Road {
  Lane way;
  std::size_t messages = 0;
  Color color;           // the colour of the last message
  bool crowded = false;  // the messages would overlap, so they are small and have no trails
};

struct Flying {
  const MessageView* message;
  std::size_t road;
  float share;
};

struct Label {
  Point at;
  std::string words;
  bool lost = false, chosen = false;
};

class Traffic {
 public:
  explicit Traffic(const RingContext& c) : c_(c) {
    flying_.reserve(c.view.messages.size());
    for (const MessageView& message : c.view.messages) {
      // In the inbox view, only messages to clients are drawn in flight.
      if (!message.due || (c.input.inbox && !is_client(message.to))) continue;
      if (message.type == "heartbeat-reply" && !c.input.show_heartbeat_replies) continue;
      const auto road = road_of(message);
      if (!road) continue;
      // A message that will be lost flies only to the middle of its lane.
      float share = message_share(message, c.view.position.at);
      if (c.input.jumps) share = std::floor(share * 10) / 10;
      if (message.fate == sim::Fate::kLostOnWay) share *= kLostShare;
      flying_.push_back({&message, *road, share});
      if (!analysis::is_heartbeat_type(message.type))
        newest_ = &message;  // messages are sorted by id
    }
    for (Road& road : roads_) {
      const float length =
          std::hypot(road.way.to.x - road.way.from.x, road.way.to.y - road.way.from.y);
      road.crowded = static_cast<float>(road.messages) * 1.5f * c.layout.message_r > length;
    }
  }

  void draw_ways() const {
    for (const Road& road : roads_) {
      if (road.crowded)
        c_.list.line(road.way.from, road.way.to,
                     {.stroke = road.color.faded(0.35f), .width = 1.4f});
    }
    for (const Flying& one : flying_) {
      const Road& road = roads_[one.road];
      if (!road.crowded) draw_trail(c_, road.way, one.share, color_of(*one.message));
    }
  }

  // Draws the messages in flight, and adds their labels to `labels`. If a message's sign is wider
  // than its hit region, the sign's box is added to `taken`.
  void draw_glyphs(std::vector<Label>& labels, std::vector<Box>& taken) const {
    for (const Flying& one : flying_) {
      const MessageView& message = *one.message;
      const Point p = roads_[one.road].way.at(one.share);
      MessageGlyph glyph = glyph_of(c_, message);
      const Target target = Target::of_message(message.id);
      const bool over = c_.input.hovered == target, chosen = glyph.selected || over;
      // Keep a client's messages at full size, because their text appears nowhere else.
      const bool client = is_client(message.from) || is_client(message.to);
      const bool crowded = roads_[one.road].crowded && !client;
      if (crowded && !chosen) {
        glyph.r *= 0.7f;
        glyph.label.clear();
        if (message.chunk > 1) glyph.replaces = {};
      }
      if (over && !glyph.selected)
        c_.list.circle(p.x, p.y, glyph.r + 8, c_.pen().stroked(c_.t.accent.faded(0.6f), 1.5f));
      draw_message(c_.pen(), p.x, p.y, glyph);
      c_.hits.push_back({target, false, p, p, glyph.r + 6.4f});
      // A request whose sign already shows its text needs no label beside it.
      const bool asks = !glyph.label.empty() && is_client(message.from);
      if (asks) {
        // Estimate the width of the text in the monospace font.
        const float w =
            7.8f * static_cast<float>(std::min<std::size_t>(glyph.label.size(), 14)) + 20;
        taken.push_back({p.x - w / 2, p.y - 12, w, 24});
      }
      if (const float w = snapshot_width(c_.list.measure(), glyph); w > 0)
        taken.push_back({p.x - w / 2, p.y - glyph.r, w, 2 * glyph.r});
      const bool newest = &message == newest_ && c_.input.labels && !c_.input.small && !asks;
      if (chosen || newest || (message.refusal && !crowded))
        labels.push_back({p, message_words(message), false, chosen});
    }
  }

 private:
  Color color_of(const MessageView& message) const {
    return is_client(message.from) || is_client(message.to) ? c_.t.ink : c_.t.term(message.term);
  }

  std::optional<std::size_t> road_of(const MessageView& message) {
    // All clients of a node are drawn at the same point, so they share a lane.
    const Ends ends{message.from.node, is_client(message.from), message.to.node,
                    is_client(message.to)};
    auto known = numbers_.find(ends);
    if (known == numbers_.end()) {
      auto way = way_of(c_, message.from, message.to);
      if (!way) return std::nullopt;
      if (c_.layout.bare) {
        // The signs are large here, and would lie on the nodes at the lane's ends.
        const float length = std::hypot(way->to.x - way->from.x, way->to.y - way->from.y);
        const float end = std::min(0.3F, c_.layout.message_r / std::max(1.0F, length));
        way = Lane{way->at(end), way->at(1 - end)};
      }
      known = numbers_.emplace(ends, roads_.size()).first;
      roads_.push_back({*way, 0, {}, false});
    }
    Road& road = roads_[known->second];
    ++road.messages;
    road.color = color_of(message);
    return known->second;
  }

  using Ends = std::tuple<NodeId, bool, NodeId, bool>;

  const RingContext& c_;
  std::vector<Road> roads_;
  std::map<Ends, std::size_t> numbers_;  // indexes into roads_
  std::vector<Flying> flying_;
  const MessageView* newest_ = nullptr;
};

// Returns the fraction of its lane at which a lost message is drawn.
float lost_share(sim::Loss why) {
  switch (why) {
    case sim::Loss::kCut:
      return kCutShare - 0.05f;
    case sim::Loss::kCutMeanwhile:
    case sim::Loss::kReceiverDown:
    case sim::Loss::kReceiverHalted:
    case sim::Loss::kReceiverCrashed:
      return 0.97f;
    case sim::Loss::kOnTheWay:
    case sim::Loss::kCopyOfEnded:
    case sim::Loss::kCopyOfOpen:
    case sim::Loss::kByHand:
      break;
  }
  return kLostShare;
}

bool at_water(const RingContext& c, const LostMessage& lost) {
  return !c.layout.islands.empty() &&
         (lost.why == sim::Loss::kCut || lost.why == sim::Loss::kCutMeanwhile);
}

// Between two islands, only the newest lost message in each direction is drawn.
bool is_newest(const RingContext& c, std::size_t place) {
  const auto island = [&](const sim::Endpoint& end) {
    const auto& all = c.layout.islands;
    return std::find_if(all.begin(), all.end(),
                        [&](const Island& one) { return holds(one.nodes, end.node); });
  };
  const LostMessage& lost = c.input.lost[place];
  return std::none_of(c.input.lost.begin() + static_cast<std::ptrdiff_t>(place) + 1,
                      c.input.lost.end(), [&](const LostMessage& later) {
                        return at_water(c, later) && island(later.from) == island(lost.from) &&
                               island(later.to) == island(lost.to);
                      });
}

// True if the message was lost because its receiver had stopped, and that node is back.
bool is_outdated(const RingContext& c, const LostMessage& lost) {
  const sim::NodeView* receiver = c.view.node(lost.to.node);
  if (receiver == nullptr || receiver->state == sim::NodeState::kDown ||
      receiver->state == sim::NodeState::kHalted)
    return false;
  return lost.why == sim::Loss::kReceiverDown || lost.why == sim::Loss::kReceiverHalted ||
         lost.why == sim::Loss::kReceiverCrashed;
}

// A cross on a node would say that the node has failed, and a lane may pass over a node. Returns
// the free point that is nearest to the place of the loss, or nullopt if the lane has none.
std::optional<Point> place_of_cross(const RingContext& c, const Lane& way, float share) {
  const float clear = c.layout.r + c.layout.rim + c.layout.message_r;
  const auto is_free = [&](Point p) {
    return std::none_of(c.layout.places.begin(), c.layout.places.end(), [&](const auto& node) {
      const sim::NodeView* view = c.view.node(node.first);
      return view != nullptr && view->state != sim::NodeState::kDown &&
             std::hypot(p.x - node.second.x, p.y - node.second.y) < clear;
    });
  };
  constexpr int kSteps = 50;
  for (int step = 0; step <= kSteps; ++step) {
    const float away = static_cast<float>(step) / kSteps;
    for (const float other : {share - away, share + away}) {
      if (other >= 0 && other <= 1 && is_free(way.at(other))) return way.at(other);
    }
  }
  return std::nullopt;
}

std::vector<Point> draw_broken(const RingContext& c, std::vector<Label>& labels) {
  std::vector<Point> broken;
  for (std::size_t i = 0; i < c.input.lost.size(); ++i) {
    const LostMessage& lost = c.input.lost[i];
    if ((at_water(c, lost) && !is_newest(c, i)) || is_outdated(c, lost)) continue;
    const auto way = way_of(c, lost.from, lost.to);
    const auto place = way ? place_of_cross(c, *way, lost_share(lost.why)) : std::nullopt;
    if (!place) continue;
    const Point p = *place;
    MessageGlyph glyph{.type = lost.type, .term = lost.term, .r = c.layout.message_r, .lost = true};
    glyph.answer = is_reply_type(lost.type) ? Answer::kYes : Answer::kRequest;
    c.list.push_alpha(0.85f);
    draw_message(c.pen(), p.x, p.y, glyph);
    c.list.pop_alpha();
    broken.push_back(p);
    // The gap between the islands explains the loss. A bare ring has no room for an explanation.
    if (at_water(c, lost) || c.layout.bare) continue;
    const std::string why = words::loss_words(lost.why).text();
    labels.push_back({p,
                      lost.why == sim::Loss::kOnTheWay ? tr("m{1} {2}", lost.id, why)
                                                       : tr("m{1} lost: {2}", lost.id, why),
                      true, false});
  }
  return broken;
}

}  // namespace

void draw_messages(const RingContext& c) {
  std::vector<Label> labels;
  const Traffic traffic(c);
  // Draw the trails first, so that none is drawn over a message.
  traffic.draw_ways();
  std::vector<Box> wide;
  traffic.draw_glyphs(labels, wide);
  const std::vector<Point> broken = draw_broken(c, labels);
  draw_held(c);
  if (c.input.inbox) draw_inboxes(c);
  LabelPlaces places(c);
  // A label must not cover another message.
  for (const HitRegion& region : c.hits) {
    if (region.target.kind != Target::Kind::kMessage) continue;
    places.keep_clear(
        {region.a.x - region.reach, region.a.y - region.reach, 2 * region.reach, 2 * region.reach});
  }
  for (const Box& box : wide) places.keep_clear(box);
  const float cross = c.layout.message_r + 2;
  for (const Point p : broken) places.keep_clear({p.x - cross, p.y - cross, 2 * cross, 2 * cross});
  const float clear = c.layout.message_r + 7;
  for (const Label& label : labels) {
    if (label.chosen) places.add(label.at, clear, label.words, c.t.ink, true);
  }
  std::size_t lost_shown = 0;
  for (auto label = labels.rbegin(); label != labels.rend(); ++label) {
    if (label->chosen) continue;
    if (label->lost && ++lost_shown > 2) continue;
    places.add(label->at, clear, label->words, label->lost ? c.t.danger : c.t.ink2, false);
  }
}

}  // namespace scene
