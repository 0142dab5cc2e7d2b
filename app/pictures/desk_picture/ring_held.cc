// Messages that wait on their lane. They cover no node, no word and no other message if the lane
// has room for that.
#include <cmath>
#include <map>
#include <tuple>

#include "app/pictures/desk_picture/ring_parts.h"
#include "app/pictures/scene/parts.h"

namespace scene {
namespace {

using sim::MessageView;

// A held message waits at this fraction of its lane.
constexpr float kHeldShare = 0.86F;

// Draws a held message that is still flying to its waiting place. Returns false for others.
bool draw_departed(const RingContext& c, const MessageView& message) {
  const auto flown = c.input.departed.find(message.id);
  if (flown == c.input.departed.end() || message.unwritten) return false;
  const auto way = way_of(c, message.from, message.to);
  if (!way) return false;
  const Point p = way->at(flown->second * kHeldShare);
  const MessageGlyph glyph = glyph_of(c, message);
  draw_message(c.pen(), p.x, p.y, glyph);
  c.hits.push_back({Target::of_message(message.id), false, p, p, glyph.r + 5});
  return true;
}

// Small circles are the votes of a candidate.
std::vector<Box> boxes_of_words(const DisplayList& list) {
  std::vector<Box> boxes;
  for (const Shape& shape : list.shapes()) {
    const float size = shape.style.size;
    if (shape.kind == ShapeKind::kText)
      boxes.push_back({shape.box.x, shape.box.y - 0.8F * size, shape.box.w, size});
    if (shape.kind == ShapeKind::kCircle && shape.box.w <= 8)
      boxes.push_back(Box{shape.box.x, shape.box.y, 0, 0}.inset(-shape.box.w));
  }
  return boxes;
}

// The messages that wait on one lane.
class HeldQueue {
 public:
  HeldQueue(const RingContext& c, const Lane& way, const std::vector<const MessageView*>& messages)
      : c_(c), way_(way), messages_(messages), unwritten_(messages.front()->unwritten) {}

  // Takes the free place that is nearest to the lane's end. If there is none, a queue that
  // can be clicked at least keeps clear of the other queues.
  void find_place(const std::vector<Box>& words, std::vector<Box>& queues) {
    const auto is_apart = [&] { return !overlaps_any(box(), queues); };
    const auto is_free = [&] {
      return is_apart() && !overlaps_any(box(), words) && !covers_node(c_, box());
    };
    shown_ = messages_.size() > 4 ? 3 : messages_.size();
    if (!slide(is_free) && !slide(is_apart)) place_ = 0.5F;
    queues.push_back(box());
  }

  void draw() const {
    const Box pill = box();
    if (!c_.layout.bare || messages_.size() > 1)
      c_.list.rect(pill, r_ + 7, c_.pen().stroked(c_.t.control, 1.2F).with_fill(c_.t.raised));
    if (!c_.layout.bare) {
      const float length = std::hypot(way_.to.x - way_.from.x, way_.to.y - way_.from.y);
      const float beside = std::min(0.3F, (pill.w / 2 + 16) / std::max(60.0F, length));
      const Point bars = way_.at(unwritten_ ? place_ + beside : place_ - beside);
      draw_icon(c_.pen(), Icon::kPause, bars.x, bars.y, c_.t.ink, 0.8F);
    }
    const float y = pill.y + pill.h / 2;
    for (std::size_t i = 0; i < shown_; ++i) {
      const Point p{pill.right() - step() * (static_cast<float>(i) + 0.5F) - 3, y};
      const PartScope part(c_.list, PartKind::kMessage,
                           {messages_[i]->from.node.value, messages_[i]->to.node.value});
      draw_message(c_.pen(), p.x, p.y, glyph(i));
      c_.hits.push_back({Target::of_message(messages_[i]->id), false, p, p, r_ + 5});
    }
    if (shown_ < messages_.size()) c_.list.text(pill.x + 8, y + 5, more(), more_style());
  }

 private:
  MessageGlyph glyph(std::size_t i) const {
    MessageGlyph glyph = glyph_of(c_, *messages_[i]);
    glyph.r = r_;
    return glyph;
  }
  float step() const {
    float widest = 2.6F * r_;
    for (std::size_t i = 0; i < shown_; ++i)
      widest = std::max(widest, snapshot_width(c_.list.measure(), glyph(i)) + 2);
    return widest;
  }
  std::string more() const { return "+" + std::to_string(messages_.size() - shown_); }
  Style more_style() const { return {.size = 13, .color = c_.t.ink2, .face = Face::kMono}; }

  Box box() const {
    const float count = shown_ < messages_.size() ? c_.list.width(more(), more_style()) + 6 : 0;
    const float w = static_cast<float>(shown_) * step() + 6 + count;
    const float half = r_ + (c_.layout.bare ? 4.0F : 7.0F);
    const Point at = way_.at(place_);
    return {at.x - w / 2, at.y - half, w, 2 * half};
  }

  template <class Test>
  bool slide(const Test& fits) {
    constexpr int kPlaces = 30;
    for (int i = 0; i <= kPlaces; ++i) {
      const float from_end = kHeldShare - (2 * kHeldShare - 1) * static_cast<float>(i) / kPlaces;
      place_ = unwritten_ ? 1 - from_end : from_end;
      if (fits()) return true;
    }
    return false;
  }

  const RingContext& c_;
  Lane way_;
  const std::vector<const MessageView*>& messages_;
  bool unwritten_;  // they wait near their sender, for its disk
  float r_ = c_.layout.message_r * (c_.layout.bare ? 0.95F : 0.75F);
  float place_ = kHeldShare;
  std::size_t shown_ = 1;
};

}  // namespace

void draw_held(const RingContext& c) {
  std::map<std::tuple<sim::Endpoint, sim::Endpoint, bool>, std::vector<const MessageView*>> queues;
  for (const MessageView& message : c.view.messages) {
    if (message.due) continue;
    // The inbox view lists these messages beside their receiver instead.
    if (c.input.inbox && message.to.client == 0 && !message.unwritten) continue;
    if (draw_departed(c, message)) continue;
    queues[{message.from, message.to, message.unwritten}].push_back(&message);
  }
  if (queues.empty()) return;
  const std::vector<Box> words = boxes_of_words(c.list);
  std::vector<Box> placed;
  for (const auto& [key, messages] : queues) {
    const auto way = way_of(c, std::get<0>(key), std::get<1>(key));
    if (!way) continue;
    HeldQueue queue(c, *way, messages);
    queue.find_place(words, placed);
    queue.draw();
  }
}

}  // namespace scene
