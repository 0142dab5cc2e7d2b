// The QR codes that take the whole wall: one to join the room, and one to take a run home.
#include <algorithm>

#include "app/addons/room/wall/wall.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/words/tr.h"

namespace wall {
namespace {

using scene::Box;
using scene::Style;
using words::tr;

// A camera needs dark on light with a margin, whatever the theme.
void draw_qr(const scene::Pen& pen, const Box& square, const room::Qr& qr) {
  constexpr float kQuietModules = 3;
  pen.list.rect(square, 0, {.fill = {255, 255, 255, 255}});
  const float module = square.w / (static_cast<float>(qr.size()) + 2 * kQuietModules);
  for (std::size_t y = 0; y < qr.size(); ++y) {
    const std::string& row = qr[y];
    for (std::size_t x = row.find('1'); x < qr.size(); x = row.find('1', x)) {
      const std::size_t end = std::min({row.find('0', x), row.size(), qr.size()});
      // Rows overlap a little, or smoothing would leave pale lines between them.
      pen.list.rect({square.x + module * (static_cast<float>(x) + kQuietModules),
                     square.y + module * (static_cast<float>(y) + kQuietModules),
                     module * static_cast<float>(end - x), module + std::min(0.5F, 0.1F * module)},
                    0, {.fill = {0, 0, 0, 255}});
      x = end;
    }
  }
}

// These two write at the top of `rest`, and move that down.
void write_text(const scene::Pen& pen, Box& rest, const std::string& text, const Style& style) {
  characters::Paragraph paragraph;
  paragraph.add(text, [&](std::string_view part) { return pen.list.width(part, style); });
  for (const characters::Paragraph::Line line : paragraph.lines(rest.w)) {
    std::string joined;
    for (const auto& piece : line) joined += piece.text;
    while (joined.ends_with(' ')) joined.pop_back();
    pen.list.text(rest.x, rest.y + style.size, joined, style);
    rest.y += 1.3F * style.size;
  }
  rest.y += 0.7F * style.size;
}

// The line shrinks to the width, because half an address is of no use.
void write_mono(const scene::Pen& pen, Box& rest, const std::string& text, float size, int weight) {
  Style style{.size = size, .color = pen.t.ink, .face = scene::Face::kMono, .weight = weight};
  const float wide = pen.list.width(text, style);
  if (wide > rest.w) style.size *= 0.98F * rest.w / wide;
  pen.list.text(rest.x, rest.y + size, text, style);
  rest.y += 1.4F * size;
}

std::string time_words(std::uint64_t minutes) {
  for (const host::HomeTime& time : host::kHomeTimes) {
    if (time.minutes == minutes) return tr("The room keeps it for {1}.", tr(time.label));
  }
  return "";
}

}  // namespace

// The final slash stays: without it, a room below a path shows a blank page.
std::string to_type(std::string address) {
  for (const std::string_view scheme : {"http://", "https://"}) {
    if (address.starts_with(scheme)) address.erase(0, scheme.size());
  }
  return address;
}

bool invites(const host::Host* host) {
  return host != nullptr &&
         (host->screen() == host::Screen::kJoin || host->screen() == host::Screen::kHome);
}

void draw_invitation(const scene::Pen& pen, const Box& box, const host::Host& host) {
  const room::Report& report = *host.report();
  const bool home = host.screen() == host::Screen::kHome, wide = box.w > box.h;
  const float side =
      0.96F * (wide ? std::min(box.h, 0.56F * box.w) : std::min(box.w, 0.56F * box.h));
  const float rim = 0.02F * side;
  const Box square = wide ? Box{box.x + rim, box.y + (box.h - side) / 2, side, side}
                          : Box{box.x + (box.w - side) / 2, box.y + rim, side, side};
  pen.list.rect(box, 0, {.fill = pen.t.canvas});
  draw_qr(pen, square, home ? report.souvenir_qr : report.qr);
  Box rest = wide ? Box{square.right() + rim, square.y + 0.08F * side,
                        box.right() - square.right() - 4 * rim, 0}
                  : Box{box.x + 3 * rim, square.bottom() + rim, box.w - 6 * rim, 0};
  const float k = std::min(rest.w / 370, side / 440);
  const Style body{.size = 19 * k, .color = pen.t.ink2};
  write_text(pen, rest, tr(home ? "Take this run home" : "Answer with your phone"),
             {.size = 28 * k, .color = pen.t.ink, .weight = 600});
  write_text(pen, rest,
             home ? tr("Point your camera at the code.") + " " + time_words(host.home_minutes())
                  : tr("Point its camera at the code. Or open the address and type the number."),
             body);
  write_mono(pen, rest, to_type(home ? report.souvenir_address : report.address), 22 * k, 400);
  if (home) return;
  write_mono(pen, rest, report.code, 72 * k, 700);
  write_text(pen, rest, tr(report.phones == 1 ? "{1} is here" : "{1} are here", report.phones),
             body);
}

}  // namespace wall
