// The clients of a ring without cards. Each is a small card beside the node that it has asked.
#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/client_words.h"
#include "app/pictures/desk_picture/ring_parts.h"
#include "app/support/words/tr.h"

namespace scene {
namespace {

constexpr std::uint64_t kAnswerStays = 8000;  // thousandths of a tick
// Older requests are not looked at, so that a long run draws as fast as a short one.
constexpr std::size_t kNewestRequests = 64;

// Returns the newest request that each node has been asked, unless it ended long ago. An answer
// stays as long as an earlier request waits, so that the two can be compared.
std::map<NodeId, const sim::RequestView*> newest_requests(const sim::ClusterView& view) {
  std::map<NodeId, const sim::RequestView*> newest;
  const std::size_t count = view.requests.size();
  bool earlier_waits = false;
  for (std::size_t i = count - std::min(count, kNewestRequests); i < count; ++i) {
    const sim::RequestView& request = view.requests[i];
    earlier_waits = earlier_waits || !request.returned;
    if (earlier_waits || request.returned->millis + kAnswerStays >= view.position.at.millis)
      newest[request.answered.value != 0 ? request.answered : request.asked] = &request;
  }
  return newest;
}

// Says what the client has heard. Whether that answer is right is for the checks to say.
std::string heard_words(const sim::ClusterView& view, const sim::RequestView& request) {
  switch (request.outcome) {
    case sim::Outcome::kPending:
      return words::tr("client waits");
    case sim::Outcome::kRefused:
    case sim::Outcome::kDropped:
      return words::tr("refused");
    case sim::Outcome::kUnknown:
      return words::tr("client gave up");
    case sim::Outcome::kOk:
      break;
  }
  if (request.request.operation == sim::Operation::kPut) return words::tr("hears “done”");
  if (request.request.operation != sim::Operation::kGet) return client_words(view, request).second;
  return words::tr("hears {1}", request.output.value_or(words::tr("absent")));
}

float client_text_size(const RingContext& c) { return std::clamp(0.4F * c.layout.r, 11.0F, 16.0F); }

// Tries the directions around the node, beginning with the one that points away from the others.
std::optional<Box> free_client_box(const RingContext& c, NodeId node, std::vector<Box> taken) {
  constexpr float kStep = 3.14159265F / 8, kCaptionWidth = 150, kCaptionHeight = 20;
  const Box& stage = c.input.stage;
  const Point p = c.layout.places.at(node);
  const float size = client_text_size(c), w = 7.6F * size, h = 2.8F * size;
  const float outwards = std::atan2(p.y - c.layout.centre.y, p.x - c.layout.centre.x);
  for (const Island& island : c.layout.islands)
    taken.push_back(
        {island.words.x - kCaptionWidth / 2, island.words.y - 15, kCaptionWidth, kCaptionHeight});
  for (const float away : {2.0F, 1.5F, 2.4F}) {
    for (const int turn : {0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6, 7, -7, 8}) {
      const float angle = outwards + kStep * static_cast<float>(turn), reach = away * c.layout.r;
      const float x = p.x + std::cos(angle) * (reach + w / 2) - w / 2;
      const float y = p.y + std::sin(angle) * (reach + h / 2) - h / 2;
      const Box box{std::max(stage.x + 1, std::min(x, stage.right() - w - 1)),
                    std::max(stage.y + 1, std::min(y, stage.bottom() - h - 1)), w, h};
      if (!covers_node(c, box) && !overlaps_any(box, taken)) return box;
    }
  }
  return std::nullopt;
}

std::map<NodeId, Box> client_boxes(const RingContext& c) {
  std::map<NodeId, Box> boxes;
  if (!c.input.clients || c.layout.client_row) return boxes;
  std::vector<Box> taken;
  for (const auto& [node, request] : newest_requests(c.view)) {
    const auto box =
        c.layout.places.contains(node) ? free_client_box(c, node, taken) : std::nullopt;
    if (!box) continue;
    boxes[node] = *box;
    taken.push_back(*box);
  }
  return boxes;
}

}  // namespace

std::optional<Box> bare_client_box(const RingContext& c, NodeId node) {
  const std::map<NodeId, Box> boxes = client_boxes(c);
  const auto found = boxes.find(node);
  return found == boxes.end() ? std::nullopt : std::optional(found->second);
}

void draw_bare_clients(const RingContext& c) {
  const std::map<NodeId, const sim::RequestView*> requests = newest_requests(c.view);
  const float size = client_text_size(c);
  for (const auto& [node, box] : client_boxes(c)) {
    const sim::RequestView& request = *requests.at(node);
    const bool waits = request.outcome == sim::Outcome::kPending;
    const Point p = c.layout.places.at(node);
    const Point edge{std::clamp(p.x, box.x, box.right()), std::clamp(p.y, box.y, box.bottom())};
    const float share = c.layout.r / std::max(1.0F, std::hypot(edge.x - p.x, edge.y - p.y));
    c.list.line({p.x + share * (edge.x - p.x), p.y + share * (edge.y - p.y)}, edge,
                c.pen().stroked(c.t.control, 1.2F));
    const Paint outline =
        waits ? c.pen().dashed(c.t.control, 1.2F, 4, 3) : c.pen().stroked(c.t.ink, 1.2F);
    c.list.rect(box, 0.5F * size, outline.with_fill(c.t.panel));
    const float x = box.x + 0.45F * size, room = box.w - 0.7F * size;
    c.list.text_within(x, box.y + 1.15F * size, sim::describe(request.request), room,
                       {.size = size, .color = c.t.ink, .weight = 600});
    c.list.text_within(x, box.y + 2.3F * size, heard_words(c.view, request), room,
                       {.size = size, .color = waits ? c.t.ink2 : c.t.ink});
  }
}

}  // namespace scene
