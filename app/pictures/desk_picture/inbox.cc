// The lists in which messages wait beside their receivers, so that the user can choose the next
// one.
#include <algorithm>
#include <array>
#include <optional>
#include <string>

#include "app/pictures/desk_picture/desk_parts.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kInboxRow = 40, kInboxToken = 34, kInboxRemark = 28, kInboxRim = 6, kNextMark = 14;
constexpr std::size_t kMostInboxRows = 4;

bool waits_in_inbox(const Message& message) {
  return message.to != raft::kNoNode && !message.unsent && message.passage != Passage::kLost;
}

// The messages that wait for one node. The list gets fewer rows until it has a place.
class Inbox {
 public:
  Inbox(const Brush& brush, const Content& content, const Node& node, std::uint64_t chosen)
      : brush_(brush), content_(content), node_(node) {
    for (const Message& message : content.messages) {
      if (message.to != node.id || !waits_in_inbox(message)) continue;
      if (message.id == chosen) chosen_ = queue_.size();
      queue_.push_back(&message);
    }
  }

  // Returns false if it has found no place.
  bool draw(Ring& ring) {
    for (rows_ = std::min(queue_.size(), kMostInboxRows); rows_ > 0; --rows_) {
      const std::optional<Box> box = ring.place_near(node_.id, size(), 22, rows_ <= 2);
      if (!box) continue;
      const Point node = ring.places().at.at(node_.id);
      ring.lines().add({node, centre_of(*box)}, {brush_.colours().slot, 3});
      draw_in(*box);
      return true;
    }
    return queue_.empty();
  }

 private:
  // The list scrolls so that the chosen message is in sight.
  std::size_t first() const { return std::max(chosen_ + 1, rows_) - rows_; }

  Token token_of(const Message& message) const {
    const Node* sender = content_.node(message.from);
    Message plain = message;
    if (plain.kind == MessageKind::kEntries) plain.command.clear();
    return {brush_, plain, kInboxToken,
            sender != nullptr ? sender->name : "c" + std::to_string(message.client)};
  }

  std::vector<std::string> remarks() const {
    std::vector<std::string> lines;
    if (rows_ < queue_.size()) lines.push_back(words::tr("and {1} more", queue_.size() - rows_));
    if (node_.health == Health::kDown)
      lines.push_back(words::tr("lost on arrival: {1} is down", node_.name));
    return lines;
  }

  Type remark_type() const { return {22, brush_.colours().second_ink, Font::kPlain}; }

  Point size() const {
    Point size{0, kInboxRow * real(rows_) + 2 * kInboxRim};
    for (std::size_t i = first(); i < first() + rows_; ++i)
      size.x = std::max(size.x, token_of(*queue_[i]).width());
    for (const std::string& remark : remarks())
      size = {std::max(size.x, brush_.width(remark, remark_type())), size.y + kInboxRemark};
    return {size.x + kNextMark + 3 * kInboxRim, size.y};
  }

  void draw_in(const Box& box) const {
    const Palette& c = brush_.colours();
    brush_.box(box, 10, c.paper, {c.slot, 1.5F});
    brush_.take({.kind = MarkKind::kStore, .box = box});
    const float x = box.x + kInboxRim + kNextMark;
    float y = box.y + kInboxRim;
    for (std::size_t i = first(); i < first() + rows_; ++i, y += kInboxRow) {
      const Token token = token_of(*queue_[i]);
      const float middle = y + kInboxRow / 2;
      token.draw(brush_, {x + token.width() / 2, middle});
      if (queue_[i] == &content_.messages.front() && queue_[i]->passage != Passage::kHeld)
        brush_.shape(
            std::array<Point, 3>{{{x - 14, middle - 8}, {x - 4, middle}, {x - 14, middle + 8}}},
            c.ink);
    }
    for (const std::string& remark : remarks()) {
      brush_.text({x, y + kInboxRemark / 2}, remark, remark_type());
      y += kInboxRemark;
    }
  }

  const Brush& brush_;
  const Content& content_;
  const Node& node_;
  std::vector<const Message*> queue_;
  std::size_t chosen_ = 0, rows_ = 0;
};

}  // namespace

std::vector<Message> draw_inboxes(const Brush& brush, const Content& content, const DeskLook& look,
                                  Ring& ring) {
  std::vector<Message> others = content.messages;
  for (const Node& node : content.nodes) {
    // Without room for its list, a node's messages stay on their links.
    if (Inbox(brush, content, node, look.selected.message).draw(ring))
      std::erase_if(others,
                    [&](const Message& one) { return one.to == node.id && waits_in_inbox(one); });
  }
  for (const Message& message : content.messages) {
    if (message.id == look.selected.message && message.client == 0 && waits_in_inbox(message))
      ring.lines().add_arrow(ring.way_between(message.from, message.to).part(0, 1),
                             dotted(brush.colours().ink, 4, 10));
  }
  if (std::none_of(content.messages.begin(), content.messages.end(),
                   [](const Message& one) { return one.passage != Passage::kLost; })) {
    const Type type{kSmallestText, brush.colours().second_ink, Font::kPlain, Anchor::kMiddle};
    const Point at = ring.places().centre;
    for (const std::string& text :
         {look.all_held ? "" : words::tr("Nothing is on its way. T lets a tick pass"),
          words::tr("Nothing is on its way")}) {
      if (!brush.try_label(at, text, type, ring.places().room)) continue;
      ring.lines().avoid(brush.box_of(at, text, type));
      break;
    }
  }
  return others;
}

}  // namespace picture
