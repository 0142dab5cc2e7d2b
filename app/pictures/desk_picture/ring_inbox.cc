// The inbox view: while time is stopped, messages wait in a list beside their receiver, with the
// next one on top. The user chooses which one arrives.
#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/ring_parts.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

using sim::MessageView;

// The messages that wait for one node. The list is as wide as its words, and gets fewer rows until
// it has a place.
class InboxList {
 public:
  InboxList(const RingContext& c, const sim::NodeView& node,
            const std::vector<const MessageView*>& order)
      : c_(c), node_(node), next_(order.front()->due ? order.front() : nullptr) {
    for (const MessageView* message : order) {
      if (message->to.client != 0 || message->to.node != node.id || message->unwritten) continue;
      if (c.input.selected == Target::of_message(message->id)) chosen_ = queue_.size();
      queue_.push_back(message);
    }
  }

  // `lists` holds the boxes of the lists so far.
  void draw(std::vector<Box>& lists) {
    if (queue_.empty()) return;
    const Box box = find_place(lists);
    lists.push_back(box.inset(-2));
    c_.taken.push_back(lists.back());
    const Point p = c_.layout.places.at(node_.id);
    const Point edge{std::clamp(p.x, box.x + 4, box.right() - 4),
                     std::clamp(p.y, box.y + 4, box.bottom() - 4)};
    c_.list.line(lane(p, edge, c_.layout.r, 0).from, edge, c_.pen().stroked(c_.t.control, 2));
    c_.list.rect(box, 7, {.fill = c_.t.raised, .stroke = c_.t.control, .width = 1});
    float y = box.y + 4;
    for (std::size_t i = first(); i < first() + shown_; ++i) {
      draw_row(*queue_[i], {box.x + 3, y, box.w - 6, row_}, chosen_ == i);
      y += row_;
    }
    for (const std::string& remark : remarks()) {
      y += kRemark;
      c_.list.text(box.x + 10, y - 3, remark, faint_);
    }
  }

 private:
  static constexpr float kRemark = 16;

  // The list scrolls so that the selected message is visible.
  std::size_t first() const { return std::max(chosen_.value_or(0) + 1, shown_) - shown_; }

  std::vector<std::string> remarks() const {
    std::vector<std::string> lines;
    if (shown_ < queue_.size()) lines.push_back(tr("and {1} more", queue_.size() - shown_));
    if (node_.state == sim::NodeState::kDown)
      lines.push_back(tr("lost on arrival: {1} is down", words::node_label(node_.id)));
    return lines;
  }

  Point size() const {
    Point size{0, row_ * static_cast<float>(shown_) + 8};
    for (std::size_t i = first(); i < first() + shown_; ++i) {
      const MessageView& message = *queue_[i];
      size.x = std::max(size.x, c_.list.width(message.type, type_) + (message.due ? 56.0F : 70.0F) +
                                    c_.list.width(words::endpoint_name(message.from) + "m" +
                                                      std::to_string(message.id),
                                                  name_));
    }
    for (const std::string& remark : remarks())
      size = {std::max(size.x, c_.list.width(remark, faint_) + 20), size.y + kRemark};
    return size;
  }

  // Tries the directions around the node, the outer side first. If it must, the list covers words.
  Box find_place(const std::vector<Box>& lists) {
    const Point p = c_.layout.places.at(node_.id);
    const Box stage = c_.input.stage.inset(3);
    Box box;
    for (const int need : {0, 1, 2}) {
      for (shown_ = std::min<std::size_t>(queue_.size(), c_.input.small ? 3 : 4); shown_ > 0;
           --shown_) {
        const Point whole = size();
        for (int i = 0; i < 48; ++i) {
          const int turn =
              (i % 24 + 1) / 2 * (i % 2 == 0 ? -15 : 15) + (on_left(c_, node_.id) ? 270 : 90);
          const Point way = polar(0, 0, 1, static_cast<float>(turn));
          const float away = kRings * c_.layout.r + (i < 24 ? 6.0F : 32.0F);
          const float stretch = 1 / std::max(std::abs(way.x), std::abs(way.y));
          const float x = p.x + way.x * away + (way.x * stretch - 1) * whole.x / 2;
          const float y = p.y + way.y * away + (way.y * stretch - 1) * whole.y / 2;
          box = {std::max(stage.x, std::min(x, stage.right() - whole.x)),
                 std::max(stage.y, std::min(y, stage.bottom() - whole.y)), whole.x, whole.y};
          if (overlaps_any(box, need == 0 ? c_.taken : lists) ||
              overlaps_any(box, c_.layout.reserved))
            continue;
          if (need == 2 || !covers_node(c_, box)) return box;
        }
      }
    }
    shown_ = 1;
    return box;
  }

  void draw_row(const MessageView& message, const Box& line, bool chosen) const {
    const float y = line.y + line.h / 2;
    const Target target = Target::of_message(message.id);
    if (chosen) {
      c_.list.rect(line, 5, c_.pen().stroked(c_.t.accent, 1.5F).with_fill(c_.t.select));
    } else if (c_.input.hovered == target) {
      c_.list.rect(line, 5, {.fill = c_.t.select});
    }
    MessageGlyph glyph = glyph_of(c_.view, message);
    glyph.r = 7.5F;
    draw_message(c_.pen(), line.x + 16, y, glyph);
    const float end = c_.list.text(line.x + 31, y + 4.5F, message.type, type_);
    if (!message.due) draw_icon(c_.pen(), Icon::kPause, end + 9, y, c_.t.ink, 0.6F);
    const std::string id = "m" + std::to_string(message.id);
    c_.list.text(line.right() - 5, y + 4.5F, id, name_);
    c_.list.text(line.right() - 11 - c_.list.width(id, name_), y + 4.5F,
                 words::endpoint_name(message.from), name_);
    if (&message == next_)
      c_.list.path({{line.x - 1, y - 5}, {line.x + 5, y}, {line.x - 1, y + 5}}, true,
                   {.fill = c_.t.accent});
    c_.hits.push_back({target, true, {line.x + 8, y}, {line.right() - 8, y}, line.h / 2});
  }

  const RingContext& c_;
  const sim::NodeView& node_;
  const MessageView* next_;
  std::vector<const MessageView*> queue_;
  std::optional<std::size_t> chosen_;
  std::size_t shown_ = 1;
  float row_ = c_.input.small ? 21 : 25;
  Style type_{.size = 13, .color = c_.t.ink}, faint_{.size = 12, .color = c_.t.ink3};
  Style name_{.size = 12, .color = c_.t.ink2, .face = Face::kMono, .anchor = Anchor::kEnd};
};

}  // namespace

std::vector<const MessageView*> in_order_of_arrival(const sim::ClusterView& view) {
  std::vector<const MessageView*> order;
  for (const MessageView& message : view.messages) order.push_back(&message);
  std::stable_sort(order.begin(), order.end(), [](const MessageView* a, const MessageView* b) {
    if (!a->due || !b->due) return a->due.has_value() && !b->due.has_value();
    return *a->due < *b->due;
  });
  return order;
}

void draw_inboxes(const RingContext& c) {
  const std::vector<const MessageView*> order = in_order_of_arrival(c.view);
  if (order.empty()) {
    c.list.text(c.layout.centre.x, c.layout.centre.y + 5,
                tr(all_links_wait(c) ? "Nothing is on its way"
                                     : "Nothing is on its way. T lets a tick pass"),
                {.size = 14, .color = c.t.ink2, .anchor = Anchor::kMiddle});
    return;
  }
  // Draw an arrow from the sender of the selected message.
  for (const MessageView* message : order) {
    if (c.input.selected != Target::of_message(message->id)) continue;
    if (const auto way = way_of(c, message->from, message->to)) {
      draw_lane(c, *way, 0, 1, c.pen().dashed(c.t.accent, 2.4F, 3, 5));
      draw_arrowhead(c, *way, c.t.accent);
    }
  }
  std::vector<Box> lists;
  for (const sim::NodeView& node : c.view.nodes) InboxList(c, node, order).draw(lists);
}

}  // namespace scene
