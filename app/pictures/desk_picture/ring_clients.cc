// The clients beside the ring: a square for each, with its request, its timer and its answer.
#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/client_words.h"
#include "app/pictures/desk_picture/ring_parts.h"
#include "app/pictures/scene/parts.h"
#include "app/simulation/analysis/request_state.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

bool has_large_clients(const RingLayout& g) {
  return !g.client_row && g.clients.w > kClientWidth && g.clients.h >= 250;
}

// Half the side of the frame on which a client's timer runs.
float client_reach(const RingLayout& g) { return has_large_clients(g) ? 30 : 22; }

// The timer runs clockwise from the top, around a square with round corners.
void draw_client_timer(const RingContext& c, Point at, float share) {
  const float half = client_reach(c.layout), corner = 0.36F * half, flat = half - corner;
  c.list.rect(Box{at.x, at.y, 0, 0}.inset(-half), corner, c.pen().stroked(c.t.mesh, 2));
  std::vector<Point> points{{at.x, at.y - half}};
  float left = share * (8 * flat + 6.24F * corner);
  const auto go_to = [&](Point q) {
    if (left < 0.5F) return;
    const Point p = points.back();
    const float length = std::hypot(q.x - p.x, q.y - p.y);
    points.push_back(Lane{p, q}.at(std::min(1.0F, left / length)));
    left -= length;
  };
  for (const float turn : {0.0F, 90.0F, 180.0F, 270.0F}) {
    const Point pivot = polar(at.x, at.y, 1.4142F * flat, turn + 45);
    for (const float step : {0.0F, 22.5F, 45.0F, 67.5F, 90.0F})
      go_to(polar(pivot.x, pivot.y, corner, turn + step));
  }
  go_to(points.front());
  if (points.size() > 1) c.list.path(points, false, c.pen().rounded(c.t.ink2, 3.6F));
}

void draw_client_square(const RingContext& c, const RingTexts::Client& client,
                        const std::string& name) {
  const bool waits = client.request->outcome == sim::Outcome::kPending;
  const Point at = client.at;
  const float half = 0.77F * client_reach(c.layout);
  if (waits) draw_client_timer(c, at, analysis::waited_share(c.view, *client.request));
  c.list.rect(Box{at.x, at.y, 0, 0}.inset(-half), 0.28F * half,
              {.fill = waits ? c.t.ink : c.t.ink3});
  const float size = half * std::min(0.82F, 2.8F / static_cast<float>(name.size()));
  c.list.text(at.x, at.y + 0.36F * size, name,
              {.size = size, .color = c.t.canvas, .weight = 600, .anchor = Anchor::kMiddle});
  if (client.box.h > 2 * client_reach(c.layout) + 32 ||
      (!c.layout.client_row && c.view.last_requests.size() == 1 && client.box.h > 2 * half + 36))
    c.list.text(at.x, at.y + client_reach(c.layout) + 17, tr("client"),
                {.size = 13, .color = c.t.ink3, .anchor = Anchor::kMiddle});
}

void draw_client(const RingContext& c, const RingTexts::Client& client) {
  const PartScope part(c.list, PartKind::kClient);
  const sim::RequestView& request = *client.request;
  ClientWords words = client_words(c.view, request);
  draw_client_square(c, client, words.name);
  const bool large = has_large_clients(c.layout), row = c.layout.client_row;
  const float reach = client_reach(c.layout), gap = reach + (large ? 12.0F : 7.0F);
  const float x = client.at.x + (row ? gap : -gap), y = client.at.y + 5, line = large ? 19 : 16;
  const float room = row ? client.box.right() - x : x - client.box.x;
  const Style plain{.size = large ? 14.0F : 13.0F,
                    .color = c.t.ink2,
                    .anchor = row ? Anchor::kStart : Anchor::kEnd};
  Style last = plain;
  const bool heard = request.outcome == sim::Outcome::kOk;
  if (const auto objection =
          heard && c.input.objection ? c.input.objection(request) : std::nullopt) {
    const Point corner{client.at.x + 0.7F * reach, client.at.y - 0.7F * reach};
    c.list.circle(corner.x, corner.y, 12, {.fill = c.t.canvas});
    draw_answer_sign(c.pen(), objection->sign, corner.x, corner.y, objection->color);
    words.first += " " + words.second;
    words.second = objection->words;
    last.color = objection->color;
  } else if (heard) {
    last.color = c.t.ink;
    last.weight = 600;
  }
  c.list.text_within(x, y - line - 1, words.request, room,
                     {.size = large ? 16.0F : 14.0F,
                      .color = request.outcome == sim::Outcome::kPending ? c.t.ink : c.t.ink2,
                      .face = Face::kMono,
                      .weight = 600,
                      .anchor = plain.anchor});
  c.list.text_within(x, y, words.first, room, plain);
  c.list.text_within(x, y + line, words.second, room, last);
}

void draw_other_clients(const RingContext& c, std::size_t count, const Box& box) {
  const Point at{box.x + box.w / 2, box.y + box.h / 2};
  c.list.rect(box, box.h / 2, c.pen().stroked(c.t.control, 1).with_fill(c.t.raised));
  c.list.text(at.x, at.y + 4.5F, tr(count == 1 ? "+{1} client" : "+{1} clients", count),
              {.size = 13, .color = c.t.ink2, .anchor = Anchor::kMiddle});
  c.texts.clients.push_back(
      {nullptr, box, c.layout.client_row ? at : Point{box.right() - 26, at.y}});
  c.taken.push_back(box);
}

// Without a square, a client is a point near the node that it talks to.
Point point_of_client(const RingContext& c, NodeId node) {
  if (const auto box = c.layout.bare ? bare_client_box(c, node) : std::nullopt)
    return {box->x + box->w / 2, box->y + box->h / 2};
  const Point p = c.layout.places.at(node);
  const float k = c.layout.r / 40;
  if (p.y < c.layout.centre.y - c.layout.ry + 2) return {p.x - 132 * k, p.y - 4 * k};
  return {p.x + (on_left(c, node) ? -56 * k : 56 * k), p.y - 106 * k};
}

// Weighs what the way passes over. A line through a node would seem to end there.
int obstacles_on(const RingContext& c, const Lane& way, int enough) {
  constexpr int kSamples = 24;
  int weight = 0;
  for (int i = 1; i <= kSamples && weight < enough; ++i) {
    const Point p = way.at(static_cast<float>(i) / kSamples);
    const Box spot = Box{p.x, p.y, 0, 0}.inset(i == kSamples ? 0 : -5);
    const auto is_near = [&](const auto& node) {
      return std::abs(node.second.x - p.x) < kRings * c.layout.r + 5 &&
             std::abs(node.second.y - p.y) < kCrown * c.layout.r + 5;
    };
    const bool close = std::any_of(c.layout.places.begin(), c.layout.places.end(), is_near);
    if ((close && covers_node(c, spot)) || !lies_in(spot, c.input.stage)) weight += 6;
    if (overlaps_any(spot, c.layout.reserved)) weight += 2;
    for (const Island& island : c.layout.islands)
      weight += Box{island.land.x, island.words.y - 14, island.land.w, 18}.contains(p) ? 2 : 0;
    for (const RingTexts::Card& card : c.texts.cards)
      weight += card.box.inset(-4).contains(p) ? 1 : 0;
    for (const RingTexts::Client& client : c.texts.clients)
      weight += client.box.contains(p) ? 1 : 0;
  }
  return weight;
}

// A line through words would strike them out, so it is faint there. With a gap, it would seem to
// end at one node and to begin again at another.
void draw_under_words(const RingContext& c, const Lane& way, float end, const Paint& paint) {
  constexpr int kPieces = 80;
  Paint faint = paint;
  faint.stroke = paint.stroke.faded(0.3F);
  float from = 0, drawn = 0;
  for (int i = 1; i <= kPieces; ++i) {
    const float share = end * static_cast<float>(i) / kPieces;
    const Point p = way.at(share);
    if (i < kPieces && !overlaps_any(Box{p.x, p.y, 0, 0}.inset(-1), c.taken)) continue;
    if (share - from > 1.5F / kPieces) {
      if (drawn < from) draw_lane(c, way, drawn, from, faint);
      draw_lane(c, way, from, share, paint);
      drawn = share;
    }
    from = share;
  }
}

std::string lost_attempt_words(const sim::RequestView& request) {
  if (request.passage == sim::Passage::kForgotten)
    return tr("{1} crashed before it answered", words::node_label(request.asked));
  return tr(request.passage == sim::Passage::kAnswerLost ? "answer lost" : "request lost");
}

}  // namespace

void draw_clients(const RingContext& c) {
  constexpr float kCountWidth = 96, kCountHeight = 22;
  const Box& room = c.layout.clients;
  if (room.w == 0 || c.view.last_requests.empty()) return;
  const bool row = c.layout.client_row;
  const float reach = client_reach(c.layout), least = row ? kClientWidth - 16 : 2 * reach + 12;
  const auto fitting = [&](float length) {
    return static_cast<std::size_t>(std::clamp(length / least, 1.0F, 3.0F));
  };
  float length = (row ? room.w : room.h) - 8;
  if (c.view.last_requests.size() > fitting(length)) length -= row ? kCountWidth + 6 : kCountHeight;
  const ShownClients shown = shown_clients(c.view, c.input.request, fitting(length));
  // The first client takes the middle place of a full column, level with the ring.
  const auto places = static_cast<float>(row ? shown.requests.size() : fitting(length));
  const float step = std::clamp(length / places, least, row ? 250.0F : 104.0F);
  float along = row ? room.x + 8 : room.y + std::max(0.0F, length - places * step) / 2;
  if (!row && places == 3 && shown.requests.size() < 3) along += step;
  for (const sim::RequestView* request : shown.requests) {
    RingTexts::Client client{request,
                             {along, room.y + 2, step - 4, room.h - 2},
                             {along + reach + 2, room.y + room.h / 2}};
    if (!row)
      client = {request,
                {room.x + 6, along, room.w - 8, step},
                {room.right() - reach - 4, along + reach + 4}};
    draw_client(c, client);
    c.texts.clients.push_back(client);
    c.taken.push_back(client.box);
    along += step;
  }
  if (shown.more == 0) return;
  const Point corner =
      row ? Point{along, room.y + 17} : Point{room.right() - kCountWidth - 4, along};
  draw_other_clients(c, shown.more, {corner.x, corner.y, kCountWidth, kCountHeight});
}

const sim::RequestView* followed_request(const RingContext& c) {
  const sim::RequestView* oldest = nullptr;
  for (const RingTexts::Client& client : c.texts.clients) {
    const sim::RequestView* request = client.request;
    if (request == nullptr || request->outcome != sim::Outcome::kPending) continue;
    if (request->id == c.input.request) return request;
    if (oldest == nullptr || request->id < oldest->id) oldest = request;
  }
  return oldest;
}

Lane client_way(const RingContext& c, std::uint64_t client, NodeId node) {
  const Point q = c.layout.places.at(node);
  const float rim = c.layout.r + c.layout.rim;
  const auto& all = c.texts.clients;
  const auto own = std::find_if(all.begin(), all.end(), [&](const RingTexts::Client& one) {
    return one.request == nullptr || one.request->client == client;
  });
  if (own == all.end()) {
    const Point p = point_of_client(c, node);
    return {p, lane(p, q, rim + 12, 0).to};
  }
  const float reach = client_reach(c.layout) + 6;
  const Point p = c.layout.client_row ? Point{own->at.x, own->at.y - reach}
                                      : Point{own->at.x + reach, own->at.y};
  return way_around(c, p, 0, node);
}

Lane way_around(const RingContext& c, Point p, float gap, NodeId node) {
  const Point q = c.layout.places.at(node);
  const float rim = c.layout.r + c.layout.rim;
  Lane best{p, q};
  int least = 1000;
  for (const int bend : {0, 1, -1, 2, -2, 3, -3, 4, -4, 6, -6, 8, -8}) {
    const Point pull = lane(p, q, 0, static_cast<float>(bend) * c.layout.r).at(0.5F);
    Lane way{lane(p, pull, gap, 0).from, lane(pull, q, rim + 2, 0).to};
    const Point middle = way.at(0.5F);
    if (bend != 0) way.bow = {(pull.x - middle.x) / 2, (pull.y - middle.y) / 2};
    const int weight = obstacles_on(c, way, least);
    if (weight < least) best = way;
    least = std::min(least, weight);
    if (least == 0) break;
  }
  return best;
}

void draw_client_line(const RingContext& c) {
  const sim::RequestView* request = followed_request(c);
  if (request == nullptr || request->backing_off || !c.layout.places.contains(request->asked))
    return;
  const Lane way = client_way(c, request->client, request->asked);
  if (!analysis::is_attempt_lost(c.view, *request)) {
    const Color color = request->passage == sim::Passage::kArrived ? c.t.ink : c.t.control;
    draw_under_words(c, way, 0.99F, c.pen().stroked(color, 1.8F));
    return draw_arrowhead(c, way, color);
  }
  const float length = std::max(60.0F, std::hypot(way.to.x - way.from.x, way.to.y - way.from.y));
  draw_under_words(c, way, 1 - 22 / length, c.pen().dashed(c.t.ink2, 1.8F, 7, 6));
  const Point cross = way.at(1 - 10 / length);
  draw_icon(c.pen(), Icon::kCross, cross.x, cross.y, c.t.danger, 1.5F);
  c.taken.push_back(Box{cross.x, cross.y, 0, 0}.inset(-12));
  const std::string words = lost_attempt_words(*request);
  const Style style{.size = 14, .color = c.t.ink};
  const Point size{c.list.width(words, style) + 24, 26};
  // No messages between nodes fly near the client.
  auto box = take_place_at(c, way, std::min(0.5F, (size.x / 2 + 24) / length), size, false);
  if (!box) box = take_place_at(c, way, 0.5F, size, true);
  if (!box) return;
  c.list.rect(*box, 13, c.pen().stroked(c.t.danger, 1.4F).with_fill(c.t.panel));
  c.list.text(box->x + 12, box->y + 18, words, style);
}

}  // namespace scene
