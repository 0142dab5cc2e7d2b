// The messages of the ring view that fly or have just been lost, and their labels.
#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "app/pictures/desk_picture/ring_parts.h"
#include "app/pictures/scene/parts.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/request_state.h"
#include "app/simulation/fact_words/labels.h"
#include "app/simulation/fact_words/note.h"
#include "app/support/words/tr.h"

namespace scene {

using sim::MessageView;
using words::tr;

MessageGlyph glyph_of(const sim::ClusterView& view, const MessageView& message) {
  MessageGlyph glyph{.type = message.type, .term = message.term, .duplicate = message.duplicate};
  if (analysis::is_reply_type(message.type)) {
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
  if (message.snapshot != nullptr) {
    glyph.replaces = message.snapshot->index;
    glyph.term = message.snapshot->term;
  }
  if (message.type == "request" && !c.input.small && c.texts.clients.empty())
    glyph.label = message.text.substr(0, message.text.find('='));
  glyph.selected = (c.input.selected.kind == Target::Kind::kMessage ||
                    c.input.selected.kind == Target::Kind::kFact) &&
                   c.input.selected.message == message.id;
  return glyph;
}

namespace {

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
  draw_lane(c, way, 0, std::max(0.0f, share - kLength),
            {.stroke = color.faded(0.35f), .width = 1.4f});
  draw_lane(c, way, share, 1,
            {.stroke = color.faded(0.35f), .width = 1.4f, .dash_on = 2, .dash_off = 5});
}

constexpr float kLostShare = 0.5f, kCutShare = 0.42f;

bool is_client(const sim::Endpoint& end) { return end.client != 0; }

const Island* island_of(const RingContext& c, const sim::Endpoint& end) {
  for (const Island& island : c.layout.islands) {
    if (holds(island.nodes, end.node)) return &island;
  }
  return nullptr;
}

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
  std::string second{};
};

// Only a chosen message's label may cover something else.
void draw_message_label(const RingContext& c, const Label& label, Color color) {
  const bool two = !label.second.empty();
  const Style style{.size = 13, .color = two ? c.t.ink : color, .weight = two ? 600 : 400},
      second{.size = 13, .color = c.t.ink2};
  const float w =
      std::max(c.list.width(label.words, style), c.list.width(label.second, second)) + 6;
  const float h = two ? 34 : 17, clear = c.layout.message_r + 7, aside = two ? 2 * clear : clear;
  const Point at = label.at;
  const Box places[] = {
      {at.x + aside, at.y - h / 2, w, h},     {at.x - aside - w, at.y - h / 2, w, h},
      {at.x - w / 2, at.y - clear - h, w, h}, {at.x - w / 2, at.y + clear, w, h},
      {at.x, at.y - clear - h, w, h},         {at.x - w, at.y + clear, w, h},
      {at.x - w, at.y - clear - h, w, h},     {at.x, at.y + clear, w, h}};
  const Box* box =
      std::find_if(places, std::end(places), [&](const Box& one) { return is_vacant(c, one); });
  if (box == std::end(places)) {
    if (!label.chosen) return;
    box = std::find_if(places, box - 1, [&](const Box& one) { return !covers_node(c, one); });
  }
  c.list.rect(*box, 4, {.fill = c.t.floor.over(c.t.canvas).faded(0.86F)});
  c.list.text(box->x + 3, box->y + 13, label.words, style);
  if (two) c.list.text(box->x + 3, box->y + 30, label.second, second);
  c.taken.push_back(box->inset(-2));
}

// True if a still arrow stands for the message.
bool stands_still(const RingContext& c, std::string_view type, NodeId from, NodeId to) {
  return c.input.skipping && analysis::is_heartbeat_type(type) &&
         has_still_heartbeats(c, analysis::is_reply_type(type) ? to : from);
}

class Traffic {
 public:
  explicit Traffic(const RingContext& c) : c_(c) {
    flying_.reserve(c.view.messages.size());
    for (const MessageView& message : c.view.messages) {
      // In the inbox view, only messages to clients are drawn in flight.
      if (!message.due || (c.input.inbox && !is_client(message.to))) continue;
      if (message.type == "heartbeat-reply" && !c.input.show_heartbeat_replies) continue;
      if (stands_still(c, message.type, message.from.node, message.to.node)) continue;
      const auto road = road_of(message);
      if (!road) continue;
      // A message that will be lost flies only to the middle of its lane.
      float share = message_share(message, c.view.position.at);
      if (c.input.jumps) share = std::floor(share * 10) / 10;
      if (message.fate == sim::Fate::kLostOnWay) share *= kLostShare;
      flying_.push_back({&message, *road, share});
      if (message.chunks > 0 && chunk_ == nullptr) chunk_ = &message;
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
        draw_lane(c_, road.way, 0, 1, {.stroke = road.color.faded(0.35f), .width = 1.4f});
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
      const PartScope part(c_.list, PartKind::kMessage,
                           {message.from.node.value, message.to.node.value});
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
      if (message.chunks > 0 && (chosen || (&message == chunk_ && c_.input.labels))) {
        labels.push_back({p, tr("snapshot"), false, chosen,
                          tr("chunk {1} of {2}", message.chunk, message.chunks)});
      } else if (chosen || (newest && message.chunk == 0 && !client) ||
                 (message.refusal && !crowded)) {
        labels.push_back({p, words::message_words(message), false, chosen});
      }
    }
  }

 private:
  Color color_of(const MessageView& message) const {
    return is_client(message.from) || is_client(message.to) ? c_.t.ink
                                                            : c_.t.term_line(message.term);
  }

  // The clients without a square are drawn at one point, so they share a lane.
  sim::Endpoint drawn_end(const sim::Endpoint& end) const {
    if (!is_client(end)) return end;
    for (const RingTexts::Client& client : c_.texts.clients) {
      if (client.request != nullptr && client.request->client == end.client) return end;
    }
    return {};
  }

  std::optional<std::size_t> road_of(const MessageView& message) {
    const Ends ends{drawn_end(message.from), drawn_end(message.to)};
    auto known = numbers_.find(ends);
    if (known == numbers_.end()) {
      auto way = way_of(c_, message.from, message.to);
      if (!way) return std::nullopt;
      // A message that was in flight at a partition may have other nodes in its way.
      if (!c_.layout.bare && !is_client(message.from) && !is_client(message.to) &&
          island_of(c_, message.from) != island_of(c_, message.to))
        way = way_around(c_, c_.layout.places.at(message.from.node), c_.layout.r + c_.layout.rim,
                         message.to.node);
      if (c_.layout.bare && way->bow == Point{}) {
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

  using Ends = std::pair<sim::Endpoint, sim::Endpoint>;

  const RingContext& c_;
  std::vector<Road> roads_;
  std::map<Ends, std::size_t> numbers_;  // indexes into roads_
  std::vector<Flying> flying_;
  const MessageView* newest_ = nullptr;
  const MessageView* chunk_ = nullptr;  // the first chunk of a snapshot that is in flight
};

// Returns the fraction of its lane at which a lost message is drawn.
float lost_share(sim::Loss why) {
  switch (why) {
    case sim::Loss::kCut:
      return kCutShare;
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
  return (lost.why == sim::Loss::kCut || lost.why == sim::Loss::kCutMeanwhile) &&
         !is_client(lost.from) && !is_client(lost.to) &&
         island_of(c, lost.from) != island_of(c, lost.to);
}

// A message for another island sinks off its own shore. On land it would seem to be another link's.
float share_of_loss(const RingContext& c, const LostMessage& lost, const Lane& way) {
  if (c.layout.bare || !at_water(c, lost) || way.to.x == way.from.x) return lost_share(lost.why);
  const Box shore = island_of(c, lost.from)->land.inset(-c.layout.message_r - 2);
  const float x = way.to.x > way.from.x ? shore.right() : shore.x;
  return std::clamp((x - way.from.x) / (way.to.x - way.from.x), 0.0F, 1.0F);
}

// Between two islands, only the newest lost message in each direction is drawn.
bool is_newest(const RingContext& c, std::size_t place) {
  const auto island = [&](const sim::Endpoint& end) { return island_of(c, end); };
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
    if (overlaps_any(Box{p.x, p.y, 0, 0}.inset(-c.layout.message_r), c.taken)) return false;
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

// True if the client's line shows this loss.
bool is_on_client_line(const RingContext& c, const LostMessage& lost) {
  const sim::RequestView* request = followed_request(c);
  return request != nullptr &&
         (lost.from.client == request->client || lost.to.client == request->client) &&
         analysis::is_attempt_lost(c.view, *request);
}

std::vector<Point> draw_broken(const RingContext& c, std::vector<Label>& labels) {
  std::vector<Point> broken;
  for (std::size_t i = 0; i < c.input.lost.size(); ++i) {
    const LostMessage& lost = c.input.lost[i];
    if ((at_water(c, lost) && !is_newest(c, i)) || is_outdated(c, lost)) continue;
    if (stands_still(c, lost.type, lost.from.node, lost.to.node) || is_on_client_line(c, lost))
      continue;
    const auto way = way_of(c, lost.from, lost.to);
    const auto place = way ? place_of_cross(c, *way, share_of_loss(c, lost, *way)) : std::nullopt;
    if (!place) continue;
    const Point p = *place;
    MessageGlyph glyph{.type = lost.type, .term = lost.term, .r = c.layout.message_r, .lost = true};
    glyph.answer = analysis::is_reply_type(lost.type) ? Answer::kYes : Answer::kRequest;
    c.list.push_alpha(0.85f);
    draw_message(c.pen(), p.x, p.y, glyph);
    c.list.pop_alpha();
    broken.push_back(p);
    // The gap between the islands explains the loss. A bare ring has no room for an explanation.
    if (at_water(c, lost) || c.layout.bare) continue;
    // A cut or a crash is in sight, and takes a heartbeat in every tick.
    if (analysis::is_heartbeat_type(lost.type) && lost.why != sim::Loss::kOnTheWay &&
        lost.why != sim::Loss::kByHand)
      continue;
    // The label stays for a while, also after a heal or a restart.
    std::string why = words::loss_words(lost.why).text();
    if (lost.why == sim::Loss::kCut) why = tr("the link was cut");
    if (lost.why == sim::Loss::kReceiverDown) why = tr("the receiver was down");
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
  if (labels.empty()) return;
  // A label must not cover another message.
  for (const HitRegion& region : c.hits) {
    if (region.target.kind != Target::Kind::kMessage) continue;
    c.taken.push_back(
        {region.a.x - region.reach, region.a.y - region.reach, 2 * region.reach, 2 * region.reach});
  }
  for (const Box& box : wide) c.taken.push_back(box);
  const float cross = c.layout.message_r + 2;
  for (const Point p : broken) c.taken.push_back({p.x - cross, p.y - cross, 2 * cross, 2 * cross});
  for (const Label& label : labels) {
    if (label.chosen) draw_message_label(c, label, c.t.ink);
  }
  std::size_t lost_shown = 0;
  for (auto label = labels.rbegin(); label != labels.rend(); ++label) {
    if (label->chosen) continue;
    if (label->lost && ++lost_shown > 2) continue;
    draw_message_label(c, *label, label->lost ? c.t.danger : c.t.ink2);
  }
}

}  // namespace scene
