#include "app/pictures/desk_picture/desk_ring.h"

#include <algorithm>
#include <optional>

#include "app/pictures/desk_picture/desk_parts.h"
#include "app/pictures/signs/signs.h"

namespace picture {
namespace {

using scene::Target;

constexpr float kCountColumn = 290, kDeskMargin = 10;
// A trace may have a thousand nodes. Nobody could point at one of their links.
constexpr std::size_t kMostWithLinks = 40;

// The smallest text stays 13 units high, unless the box is only a thumbnail.
float scale_for(const Box& box) {
  // A box that is wide enough for clients, ring and count at the least scale has room for all
  // three.
  const float units = box.w >= 880 ? 1600 : 1150;
  const float roomy = std::clamp(std::min(box.w / units, box.h / 690), 0.55F, 0.8F);
  return std::max(0.05F, std::min({roomy, box.w / 560, box.h / 330}));
}

void draw_desk_counts(const Brush& brush, const Box& room, const std::vector<Count>& counts,
                      Lines& lines) {
  const float high = standing_count_size(false).y;
  if (room.w == 0 || high * real(counts.size()) > room.h) return;
  const float pitch = std::min(high + 24, room.h / real(std::max<std::size_t>(1, counts.size())));
  Box box{room.x + 20, room.bottom() - high - pitch * (real(counts.size()) - 1), room.w - 30, high};
  for (const Count& count : counts) {
    if (!brush.is_free(box)) return;
    draw_standing_count(brush, box, count, false);
    lines.avoid(box);
    box.y += pitch;
  }
}

// The seats stand above the count, or else shrink until they fit between the nodes.
void draw_members(const Brush& brush, const DeskRoom& room, const scene::Seats& seats, Ring& ring) {
  for (int r = 22; r >= 12 && !seats.rows.empty(); r -= 2) {
    const Point size = scene::seats_size(seats, {.r = real(r)});
    Box box = box_around(ring.places().centre, size.x, size.y);
    if (room.count.w > 0) box = {room.count.right() - size.x, room.count.y, size.x, size.y};
    if (!is_inside(box,
                   {0, 0, std::max(room.count.right(), room.ring.right()), room.ring.bottom()}) ||
        !brush.is_free(box))
      continue;
    scene::draw_seats(brush.pen(), seats, brush.placed(Point{box.x, box.y}),
                      {.r = real(r) * brush.scale()});
    brush.take({.kind = MarkKind::kCount, .box = box});
    brush.take({.kind = MarkKind::kMembers, .box = box});
    return ring.lines().avoid(box);
  }
}

void mark_chosen_nodes(const Brush& brush, const DeskLook& look, const RingPlaces& places) {
  const float around = std::max(places.r, 23.0F) + 17;
  const Color accent = brush.pen().t.accent;
  for (const auto& [node, at] : places.at) {
    const bool selected = look.selected.is_at(node);
    // It has the colour of the node's row in the table.
    if (node == look.acting)
      brush.disc(at, around - 5, brush.pen().t.select, {accent.faded(0.5F), 2});
    if (selected) {
      const Point centre = brush.placed(at);
      scene::draw_selection(brush.pen(), centre.x, centre.y, around * brush.scale(), 2.6F);
    }
    if (look.hovered == Target::of_node(node) || (selected && look.keyboard_focus))
      brush.disc(at, around + 1, {}, {accent.faded(0.6F), 2});
  }
}

// Gives each direction of a link its strip for the mouse, and lights those that are pointed at.
void add_links(const Brush& brush, const DeskLook& look, Ring& ring,
               std::vector<scene::HitRegion>& hits) {
  constexpr float kLane = 8;
  const std::vector<NodeId>& nodes = ring.places().order;
  const Color accent = brush.pen().t.accent;
  for (std::size_t i = 0; i < nodes.size() && nodes.size() <= kMostWithLinks; ++i) {
    for (std::size_t j = 0; j < i; ++j) {
      const Way there = ring.way_between(nodes[i], nodes[j]);
      for (const bool back : {false, true}) {
        const Way way = back ? Way{there.to, there.from} : there;
        const Target link{
            .kind = Target::Kind::kLink, .from = nodes[back ? j : i], .to = nodes[back ? i : j]};
        const Point from = beside(way.from, way.from, way.to, kLane),
                    to = beside(way.to, way.from, way.to, kLane);
        hits.push_back({link, true, brush.placed(from), brush.placed(to), kLane * brush.scale()});
        if (look.hovered == link || look.selected == link)
          ring.lines().add_arrow({from, to}, {accent.faded(0.7F), 2.5F});
        if (std::count(look.pointed_links.begin(), look.pointed_links.end(),
                       std::pair(link.from, link.to)) > 0)
          ring.lines().add({way.from, way.to}, {brush.colours().highlight_edge.faded(0.45F), 3.9F});
      }
    }
  }
}

// A lost message is gone, so a click opens the fact of its loss.
Target target_of(const std::vector<Message>& messages, std::uint64_t id) {
  // The lost messages come last.
  for (auto message = messages.rbegin(); message != messages.rend(); ++message) {
    if (message->id == id && message->loss != 0)
      return {.kind = Target::Kind::kFact, .fact = message->loss, .message = id};
    if (message->id != 0 && message->loss == 0) break;
  }
  return Target::of_message(id);
}

// Adds the regions of nodes and messages, and frames the message that is chosen.
void add_signs(const scene::Pen& pen, const DeskLook& look, DrawnRing& drawn) {
  for (const Mark& mark : drawn.marks) {
    const Point middle = centre_of(mark.box);
    const float half = mark.box.h / 2, long_half = std::max(0.0F, mark.box.w / 2 - half);
    if (mark.kind == MarkKind::kNode)
      drawn.hits.push_back({Target::of_node(mark.node), false, middle, middle, drawn.r + 6});
    if (mark.kind != MarkKind::kMessage || mark.number == 0) continue;
    const Target target = target_of(drawn.content.messages, mark.number);
    drawn.hits.push_back({target,
                          !mark.round,
                          {middle.x - long_half, middle.y},
                          {middle.x + long_half, middle.y},
                          std::max(9.0F, half + 1)});
    const bool selected = look.selected.message == mark.number;
    if (selected || look.hovered == target)
      pen.list.rect(mark.box.inset(-2.5F), mark.round ? half + 2.5F : 8,
                    pen.stroked(pen.t.accent.faded(selected ? 1 : 0.6F), selected ? 2 : 1.5F));
  }
}

}  // namespace

DeskRoom::DeskRoom(const Box& box)
    : origin{box.x, box.y},
      scale(scale_for(box)),
      ring(Box{0, 0, box.w / scale, box.h / scale}.inset(kDeskMargin)) {}

void DeskRoom::make_room_at_sides(bool has_clients) {
  constexpr float kLeastForColumn = 1200, kLeastForCount = 1560, kLeastForRow = 360;
  const Box whole = ring;
  if (whole.w >= kLeastForCount) {
    count = {whole.right() - kCountColumn, whole.y, kCountColumn, whole.h};
    ring.w -= kCountColumn;
  }
  if (whole.w >= kLeastForColumn) {
    clients = {whole.x, whole.y, kClientInColumn.x, whole.h};
    ring = {clients.right(), ring.y, ring.w - clients.w, ring.h};
    most_clients =
        static_cast<std::size_t>(std::clamp((whole.h - 40) / kClientInColumn.y, 1.F, 3.F));
  } else if (has_clients && whole.h >= kLeastForRow) {
    ring.h -= kClientInRow.y;
    clients = {whole.x, ring.bottom(), whole.w, kClientInRow.y};
    clients_in_row = true;
    most_clients = static_cast<std::size_t>(std::clamp((whole.w - 60) / kClientInRow.x, 1.F, 3.F));
  }
}

void DeskRoom::cover_right(float width) {
  covered = std::max(0.0F, width / scale - count.w);
  if (width > 0) count.x = clients.right();
  if (clients_in_row) clients.w -= covered;
}

DrawnRing draw_desk_ring(const scene::Pen& pen, const DeskRoom& room, Content content,
                         const DeskLook& look) {
  DrawnRing drawn{.content = std::move(content)};
  const Content& shown = drawn.content;
  if (shown.nodes.empty()) return drawn;
  drawn.marks.reserve(8 * shown.nodes.size() + shown.messages.size());
  drawn.hits.reserve(drawn.marks.capacity());
  const Brush brush(pen, room.origin, room.scale, &drawn.marks);
  // A wide ring keeps room for the words beside its outer nodes.
  RingRoom ring_room{room.ring, shown.sides(), std::clamp((room.ring.w - 760) / 2, 0.0F, 170.0F),
                     look.glide, room.covered};
  const auto has_tag = [](const Node& node) { return !node.clock.empty(); };
  if (std::any_of(shown.nodes.begin(), shown.nodes.end(), has_tag))
    ring_room.margin = std::max(ring_room.margin, 70.0F);
  Ring ring(brush, shown, ring_room, true);
  ring.draw_ground();
  mark_chosen_nodes(brush, look, ring.places());
  ring.draw_nodes(look.hovered.node == raft::kNoNode ? look.selected.node : look.hovered.node);
  add_links(brush, look, ring, drawn.hits);
  draw_desk_counts(brush, room.count, shown.counts, ring.lines());
  draw_members(brush, room, look.seats, ring);
  draw_desk_clients(brush, room, shown, ring);
  std::optional<std::vector<Message>> some;
  if (look.inbox) some = draw_inboxes(brush, shown, look, ring);
  if (!look.flying_dots) {
    std::erase_if(some.emplace(shown.messages), [](const Message& message) {
      return message.kind == MessageKind::kDot && message.passage == Passage::kOnItsWay &&
             message.client == 0;
    });
  }
  ring.draw_labels();
  ring.draw_messages(some ? *some : shown.messages);
  drawn.r = ring.places().r * room.scale;
  for (const auto& [node, at] : ring.places().at) drawn.places[node] = brush.placed(at);
  add_signs(pen, look, drawn);
  return drawn;
}

}  // namespace picture
