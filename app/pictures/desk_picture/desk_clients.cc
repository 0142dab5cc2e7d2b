// The clients beside a desk's ring: a laptop for each, with its request and what it has heard.
#include <algorithm>
#include <string>

#include "app/pictures/desk_picture/desk_parts.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

constexpr float kClientLine = 26, kClientDetail = 22;

// `top` is the middle of the first line's anchor.
void draw_client_lines(const Brush& brush, const Client& client, Point top, Anchor anchor,
                       float room, Lines& lines) {
  const Palette& c = brush.colours();
  Type type{kSmallestText, c.ink, Font::kStrong, anchor};
  // A client that is served steps back.
  if (client.hearing == Hearing::kDone || client.hearing == Hearing::kReads)
    type = {kSmallestText, c.second_ink, Font::kPlain, anchor};
  for (const words::Phrase& line : client.lines) {
    const std::string text = brush.fitted(line.text(), type, room);
    brush.label(top, text, type);
    lines.avoid(brush.box_of(top, text, type));
    type = {kClientDetail, client.objected ? brush.pen().t.warn : c.second_ink, Font::kPlain,
            anchor};
    top.y += kClientLine;
  }
}

void draw_desk_client(const Brush& brush, const Box& box, bool in_row, Client client, Ring& ring) {
  const scene::PartScope part(brush.list(), scene::PartKind::kClient);
  const Type code{kSmallestText, {}, Font::kCode};
  const float frame = in_row ? 34 : 46;
  client.command = brush.fitted(client.command, code, (in_row ? 0.45F : 0.9F) * box.w - frame);
  const float wide = std::max(frame + 62, brush.width(client.command, code) + frame);
  const Box laptop =
      in_row ? Box{box.x, box.y + 16, wide, 52} : Box{centre_of(box).x - wide / 2, box.y, wide, 64};
  draw_laptop(brush, laptop, client, kSmallestText);
  brush.take({.kind = MarkKind::kClient, .box = laptop, .number = client.request});
  ring.lines().avoid(laptop.inset(5));
  if (in_row) {
    const float top = centre_of(box).y - kClientLine * (real(client.lines.size()) - 1) / 2;
    draw_client_lines(brush, client, {laptop.right() + 10, top}, Anchor::kStart, box.w - wide - 22,
                      ring.lines());
  } else {
    draw_client_lines(brush, client, {centre_of(box).x, laptop.bottom() + 20}, Anchor::kMiddle,
                      box.w - 4, ring.lines());
  }
  // Only a client that waits has a line to its node.
  if (client.hearing != Hearing::kWaits && client.hearing != Hearing::kAnswerLost) client.asks = {};
  ring.connect(client, laptop);
}

// Returns the width that it takes. `corner` is its top right corner.
float draw_further_clients(const Brush& brush, Point corner, std::size_t count, bool brief,
                           Ring& ring) {
  const Palette& c = brush.colours();
  const Type type{kClientDetail, c.second_ink, Font::kPlain, Anchor::kMiddle};
  std::string text =
      count == 1 ? words::tr("+{1} client", count) : words::tr("+{1} clients", count);
  if (brief) text = "+" + std::to_string(count);
  const float wide = brush.width(text, type) + 28;
  const Box box{corner.x - wide, corner.y, wide, 34};
  brush.box(box, box.h / 2, c.plate, {c.slot, 1.5F});
  brush.text(centre_of(box), text, type);
  brush.take({.kind = MarkKind::kClient, .box = box});
  ring.connect({}, box);
  return wide;
}

}  // namespace

void draw_desk_clients(const Brush& brush, const DeskRoom& room, const Content& content,
                       Ring& ring) {
  if (content.clients.empty()) return;
  Box area = room.clients;
  const bool in_row = room.clients_in_row;
  if (content.further_clients > 0) {
    const Point corner = in_row ? Point{area.right(), area.y + 24}
                                : Point{centre_of(area).x + 70, area.bottom() - 34};
    const float wide = draw_further_clients(brush, corner, content.further_clients, in_row, ring);
    (in_row ? area.w : area.h) -= in_row ? wide + 6 : 40;
  }
  // Each client keeps its place when the next one comes.
  Box box = area;
  if (in_row) {
    box.w = std::min(1.4F * kClientInRow.x, area.w / real(content.clients.size()));
  } else {
    box.h = kClientInColumn.y;
    box.y = area.bottom() - box.h;
  }
  for (const Client& client : content.clients) {
    draw_desk_client(brush, box, in_row, client, ring);
    (in_row ? box.x : box.y) += in_row ? box.w : -box.h;
  }
}

}  // namespace picture
