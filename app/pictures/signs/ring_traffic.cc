// The messages of the ring, and the lines between clients and nodes.
#include <algorithm>
#include <cmath>
#include <set>

#include "app/pictures/signs/ring.h"
#include "app/pictures/signs/signs.h"

namespace picture {
namespace {

// How far a word may stand beside its way. It goes further only after it has dropped its command.
constexpr float kNearWay = 32, kFarFromWay = 176;
// Beyond these many words, a ring is too full for a long search.
constexpr std::size_t kMostSearched = 10;
// Up to these many words on their way, each takes any free place before it gets shorter.
constexpr std::size_t kMostKeptAnywhere = 6;
// Dots keep to the right of their link, as on a road, and so do two words that meet.
constexpr float kDotLane = 12, kWordLane = 8;

// Returns the moves along a way (x) and away from it (y) that a token may make, the least first.
std::vector<Point> moves_of_token() {
  std::vector<Point> moves;
  for (int aside = -11; aside <= 11; ++aside) {
    for (int along = -14; along <= 14; ++along)
      moves.push_back({real(18 * along), real(16 * aside)});
  }
  // Sliding costs less than leaving the way, and falling behind less than running ahead.
  const auto cost = [](Point move) {
    return std::abs(move.x) + (move.x > 0 ? 1.0F : 0.0F) + 2.5F * std::abs(move.y) +
           (move.y < 0 ? 20.0F : 0.0F);
  };
  std::stable_sort(moves.begin(), moves.end(), [&](Point a, Point b) { return cost(a) < cost(b); });
  return moves;
}

// Returns the sender of a message that a cut stops, or else no node. Beyond the zigzag, the message
// would seem to have got through.
NodeId stopping_side(const Content& content, const Message& message) {
  const bool stops =
      message.client == 0 && message.share < 1 && content.is_cut(message.from, message.to);
  return stops ? message.from : raft::kNoNode;
}

// A cut stops a message at the share 0.5 of its link, which is the end of its way.
float share_on_way(const Content& content, const Message& message) {
  const bool stops = stopping_side(content, message) != raft::kNoNode;
  return stops ? std::min(1.0F, 2 * message.share) : message.share;
}

Way shifted(const Way& way, float right) {
  return {beside(way.from, way.from, way.to, right), beside(way.to, way.from, way.to, right),
          way.bow};
}

// Two words that meet must each lie on their own line. A word is wider than high, so an upright
// link needs the wider bend.
Way bent_to_right(const Way& way) {
  const Point right = beside({}, way.from, way.to, 1);
  const float bend = 14 + 34 * std::abs(right.x);
  Way bent = shifted(way, kWordLane);
  bent.bow = {bend * right.x, bend * right.y};
  return bent;
}

}  // namespace

Point Way::at(float share) const {
  const Point straight = between(from, to, share);
  const float off = 4 * share * (1 - share);
  return {straight.x + off * bow.x, straight.y + off * bow.y};
}

std::vector<Point> Way::part(float first, float last) const {
  const int pieces = bow == Point{} ? 1 : 1 + static_cast<int>(16 * std::abs(last - first));
  std::vector<Point> points;
  for (int i = 0; i <= pieces; ++i)
    points.push_back(at(first + (last - first) * real(i) / real(pieces)));
  return points;
}

// A line through another node would seem to end there, so the way bends around it.
Way Ring::client_way(std::uint64_t client, NodeId node) const {
  const Point goal = places_.at.at(node);
  auto laptop = laptops_.find(client);
  if (laptop == laptops_.end()) laptop = laptops_.find(0);
  // A client that is not drawn is a point between its node and the ring's centre.
  const Point inside =
      places_.at.size() > 2 ? places_.centre : Point{goal.x, places_.room.bottom()};
  if (laptop == laptops_.end()) return {inside, rim(node, inside)};
  const Box edge = laptop->second.inset(-8);
  // The way leaves a laptop on the side that faces its node, but never through a row's words.
  Point from{goal.x < edge.x ? edge.x : edge.right(), centre_of(edge).y};
  if (edge.y > places_.room.bottom() - 8 || (goal.x >= edge.x && goal.x <= edge.right()))
    from = {centre_of(edge).x, goal.y < edge.y ? edge.y : edge.bottom()};
  const auto passes_node = [&](const Way& way) {
    for (int step = 1; step < 16; ++step) {
      const Point on = way.at(real(step) / 16);
      const bool in_ring_room = on.y > places_.room.y && on.y < places_.room.bottom();
      const auto is_near = [&](const auto& other) {
        return other.first != node && distance(on, other.second) < places_.r + 28;
      };
      if ((!in_ring_room && step > 8) || std::any_of(places_.at.begin(), places_.at.end(), is_near))
        return true;
    }
    return false;
  };
  for (const int bend : {0, 1, -1, 2, -2, 3, -3, 5, -5}) {
    const Point pull = beside(between(from, goal, 0.5F), from, goal, 1.2F * places_.r * real(bend));
    Way way{from, rim(node, bend == 0 ? from : pull)};
    const Point middle = way.at(0.5F);
    if (bend != 0) way.bow = {(pull.x - middle.x) / 2, (pull.y - middle.y) / 2};
    if (!passes_node(way)) return way;
  }
  return {from, rim(node, from)};
}

void Ring::connect(const Client& client, const Box& laptop) {
  laptops_[client.id] = laptop;
  const Point corner{std::min(bounds_.x, laptop.x), bounds_.y};
  bounds_ = {corner.x, corner.y, bounds_.right() - corner.x,
             std::max(bounds_.bottom(), laptop.bottom()) - corner.y};
  const auto travels = [&client](const Message& message) {
    return message.client == client.id && message.kind != MessageKind::kDot;
  };
  if (!places_.at.contains(client.asks) ||
      std::any_of(content_.messages.begin(), content_.messages.end(), travels))
    return;
  const Way way = client_way(client.id, client.asks);
  // Without a place for its cross or zigzag, the line is only red.
  Edge edge = dotted(brush_.colours().danger, 4, 10);
  for (const float share : {0.5F, 0.3F, 0.15F}) {
    const Box sign = box_around(way.at(share), 30, 30);
    const bool marked = client.cut || client.hearing == Hearing::kAnswerLost;
    if (marked && !brush_.is_free(sign, true)) continue;
    edge = mark_client_line(brush_, client, way.at(share));
    if (marked) brush_.take({.kind = MarkKind::kBadge, .box = sign, .round = true});
    break;
  }
  lines_.add(way.part(0, 1), edge);
}

std::optional<Way> Ring::way_of(const Message& message) const {
  const bool has_from = places_.at.contains(message.from), has_to = places_.at.contains(message.to);
  if (message.client != 0 && has_to) return client_way(message.client, message.to);
  if (message.client != 0 && has_from) {
    const Way there = client_way(message.client, message.from);
    return Way{there.to, there.from, there.bow};
  }
  if (!has_from || !has_to || message.from == message.to) return std::nullopt;
  const Way way = way_between(message.from, message.to);
  if (stopping_side(content_, message) == raft::kNoNode) return way;
  if (content_.island_of(message.from) == content_.island_of(message.to)) {
    const Way red = cut_way(message.from, message.to);
    return Way{red.from, red.at(0.42F)};
  }
  // The way ends about where the sender's side does.
  int step = 2;
  for (; step < 10; ++step) {
    const Point next = way.at(real(step + 1) / 12);
    if (content_.island_of(places_.nearest_to({next.x, next.y, 0, 0})) !=
        content_.island_of(message.from))
      break;
  }
  return Way{way.from, way.at(real(step) / 12)};
}

// Returns a free place that is as near to the message's true place as possible. If `ashore` names a
// node, the place lies on that node's side of the zigzag.
std::optional<Point> Ring::place_for(const Token& token, const Way& way, float share,
                                     float most_aside, NodeId ashore) const {
  static const std::vector<Point> kMoves = moves_of_token();
  const float length = std::max(1.0F, distance(way.from, way.to));
  const Point right = beside({}, way.from, way.to, 1);
  const Box size = token.box_at({});
  // At both ends, the token leaves room for a little of its line.
  const float half = std::min(size.w / 2 / std::max(0.01F, std::abs(right.y)),
                              size.h / 2 / std::max(0.01F, std::abs(right.x)));
  const float end = std::min(0.5F, (half + (token.is_dot() ? 0.0F : 18.0F)) / length);
  const float own = end + (1 - 2 * end) * share;
  for (const Point move : kMoves) {
    const float along = own + move.x / length;
    const bool on_way = along >= end - 0.001F && along <= 1.001F - end;
    if (ashore != raft::kNoNode && along > 1) continue;
    if (std::abs(move.y) > most_aside || (!on_way && std::abs(move.y) <= kNearWay)) continue;
    // Beyond its ends, a way goes straight on.
    const Point on = along < 0 || along > 1 ? between(way.from, way.to, along) : way.at(along);
    const Point at{on.x + move.y * right.x, on.y + move.y * right.y};
    if (!is_inside(token.box_at(at), bounds_) || !token.fits_at(brush_, at)) continue;
    if (ashore == raft::kNoNode ||
        content_.island_of(places_.nearest_to({at.x, at.y, 0, 0})) == content_.island_of(ashore))
      return at;
  }
  return std::nullopt;
}

std::optional<Point> Ring::nearest_free_place(const Token& token, Point wanted) const {
  constexpr float kStep = 8;
  const Box size = token.box_at({});
  std::optional<Point> best;
  for (int row = 0; real(row) * kStep + size.h <= bounds_.h; ++row) {
    for (int column = 0; real(column) * kStep + size.w <= bounds_.w; ++column) {
      const Point at{bounds_.x + real(column) * kStep + size.w / 2,
                     bounds_.y + real(row) * kStep + size.h / 2};
      if ((!best || distance(at, wanted) < distance(*best, wanted)) && token.fits_at(brush_, at))
        best = at;
    }
  }
  return best;
}

// Returns true if the message has kept its whole word.
bool Ring::draw_word(const Message& message, const Way& way, const WordRoom& room) {
  constexpr float kLowestToken = 32;
  const float own = share_on_way(content_, message);
  const NodeId side = stopping_side(content_, message);
  Token token(brush_, message, places_.ry < 170 ? 40 : 44, "", room.brief);
  std::optional<Point> at;
  while (true) {
    const float aside = token.has_command() ? std::min(room.most_aside, kNearWay) : room.most_aside;
    at = place_for(token, way, own, aside, side);
    // Its line still ends on the sender's side.
    if (!at && !token.has_command() && side != raft::kNoNode)
      at = place_for(token, way, own, aside);
    if (at || token.is_dot()) break;
    Token next = token.smaller(brush_);
    if (room.anywhere && !token.is_brief() && next.is_brief()) {
      token = token.with_height(brush_, kLowestToken);
      at = nearest_free_place(token, way.at(own));
      if (at) break;
    }
    token = std::move(next);
  }
  if (!at) return false;
  token.draw(brush_, *at);
  // The red line of a cut shows where this message ends.
  if (message.client == 0 && content_.island_of(message.from) == content_.island_of(message.to) &&
      content_.is_cut(message.from, message.to))
    return !token.is_brief();
  // A way that bends keeps its curve up to the token's place.
  float share = 0.5F;
  for (int step = 0; step <= 16; ++step) {
    if (distance(way.at(real(step) / 16), *at) < distance(way.at(share), *at))
      share = real(step) / 16;
  }
  std::vector<Point> done = way.part(0, share), rest = way.part(share, 1);
  done.back() = rest.front() = *at;
  lines_.add_way(message, std::move(done), std::move(rest));
  return !token.is_brief();
}

// Dots may be many, so each direction works out only once where its lane is free. They need not
// keep clear of each other.
void Ring::draw_dots(std::span<const Message* const> dots, const std::set<Direction>& worded) {
  struct DotLane {
    const Message* first;
    Way way;
    std::vector<std::pair<float, float>> taken;
  };
  std::vector<DotLane> lanes;
  std::vector<std::pair<const Message*, Point>> placed;
  placed.reserve(dots.size());
  for (const Message* dot : dots) {
    auto lane = std::find_if(lanes.begin(), lanes.end(), [dot](const DotLane& one) {
      return one.first->from == dot->from && one.first->to == dot->to &&
             one.first->client == dot->client;
    });
    if (lane == lanes.end()) {
      const std::optional<Way> way = way_of(*dot);
      if (!way) continue;
      const bool has_line = (dot->client == 0 && content_.is_cut(dot->from, dot->to)) ||
                            worded.contains({dot->from, dot->to}) ||
                            worded.contains({dot->to, dot->from});
      if (dot->streak && !has_line)
        lines_.add(way->part(0, 1), {brush_.colours().of(dot->term).edge, 3});
      if (!dot->streak && !has_line && !on_desk_)
        lines_.add(way->part(0, 1), {brush_.colours().line, 2.5F});
      const Way own = shifted(*way, dot->client == 0 && (on_desk_ || has_line) ? kDotLane : 0);
      lane = lanes.insert(lanes.end(),
                          {dot, own, brush_.taken_along(own.from, own.to, dot_size(*dot, true))});
    }
    float share = share_on_way(content_, *dot);
    for (const auto& [enters, leaves] : lane->taken) {
      if (share < enters || share > leaves) continue;
      const bool back = leaves >= 1 || (enters > 0 && share - enters < leaves - share);
      share = back ? enters - 0.001F : leaves + 0.001F;
    }
    const Point at = lane->way.at(share);
    const float size = dot_size(*dot);
    // A lane that bends has other obstacles than its straight line.
    if (!dot->streak && share >= 0 &&
        (lane->way.bow == Point{} || brush_.is_free(box_around(at, size, size))))
      placed.emplace_back(dot, at);
  }
  for (const auto& [dot, at] : placed) {
    // At a projector's size, two dots in one place would read as one.
    const float size = dot_size(*dot);
    if (on_desk_ || brush_.is_free(box_around(at, size, size), true))
      draw_dot(brush_, at, *dot, size);
  }
}

void Ring::draw_messages(const std::vector<Message>& messages) {
  std::set<Direction> worded;
  std::size_t losses = 0, flying = 0;
  for (const Message& message : messages) {
    if (message.kind == MessageKind::kDot) continue;
    if (message.client == 0) worded.emplace(message.from, message.to);
    ++(message.passage == Passage::kLost ? losses : flying);
  }
  std::vector<words::Phrase> said;
  std::size_t count = 0;
  std::vector<const Message*> dots;
  for (const Message* message : by_precedence(messages)) {
    const bool is_dot = message->kind == MessageKind::kDot;
    if (message->passage == Passage::kArrived) continue;
    if (is_dot && message->passage != Passage::kHeld) {
      dots.push_back(message);
    } else if (const std::optional<Way> way = way_of(*message); way && is_dot) {
      // Held messages wait side by side, so that each can be clicked.
      const Token dot(brush_, *message, 0);
      if (const auto at = place_for(dot, shifted(*way, kDotLane), message->share, kNearWay))
        dot.draw(brush_, *at);
    } else if (way) {
      const bool meets = worded.contains({message->to, message->from});
      const bool lost = message->passage == Passage::kLost;
      // Many losses would fill the ring with one and the same sentence.
      const bool repeats =
          lost && losses > 2 && std::count(said.begin(), said.end(), message->said) > 0;
      const WordRoom room{++count <= kMostSearched ? kFarFromWay : 0, repeats,
                          !lost && on_desk_ && flying <= kMostKeptAnywhere};
      if (draw_word(*message, meets ? bent_to_right(*way) : *way, room) && lost)
        said.push_back(message->said);
    }
  }
  // Clients without a laptop share one line to each node.
  std::set<NodeId> asked;
  for (const Message& one : messages) {
    const NodeId node = one.from == raft::kNoNode ? one.to : one.from;
    if (one.client != 0 && one.kind == MessageKind::kDot && !laptops_.contains(one.client) &&
        places_.at.contains(node) && asked.insert(node).second)
      lines_.add(client_way(one.client, node).part(0, 1), dotted(brush_.colours().slot, 3, 10));
  }
  draw_dots(dots, worded);
  lines_.draw();
}

}  // namespace picture
