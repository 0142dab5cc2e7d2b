// What a room puts on the wall: its codes, the turnout, and the games.
#include <algorithm>
#include <cmath>

#include "app/classroom/wall/sheet.h"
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

// The final slash stays: without it, a room below a path shows a blank page.
std::string to_type(std::string address) {
  for (const std::string_view scheme : {"http://", "https://"}) {
    if (address.starts_with(scheme)) address.erase(0, scheme.size());
  }
  return address;
}

// Writes one line that shrinks to the sheet's width, because half an address is of no use.
void write_mono(Sheet& sheet, const std::string& text, float size, int weight) {
  Style style{
      .size = size, .color = sheet.pen().t.ink, .face = scene::Face::kMono, .weight = weight};
  const float wide = sheet.pen().list.width(text, style);
  if (wide > sheet.width()) style.size *= 0.98F * sheet.width() / wide;
  const Box line = sheet.take(1.15F * size);
  sheet.pen().list.text(line.x, baseline_in(line, style), text, style);
}

void write_bar(Sheet& sheet, float share) {
  const Box bar = sheet.take(7);
  const scene::Pen& pen = sheet.pen();
  pen.list.rect(bar, 3.5F, {.fill = pen.t.divider});
  if (share > 0)
    pen.list.rect({bar.x, bar.y, std::max(7.0F, bar.w * share), bar.h}, 3.5F,
                  {.fill = pen.t.accent});
}

// A dot for each phone, or a bar if there are too many.
void write_dots(Sheet& sheet, std::uint64_t filled, std::uint64_t all, bool roomy) {
  constexpr std::uint64_t kMostDots = 140;
  if (all > kMostDots || !roomy)
    return write_bar(sheet, all == 0 ? 0 : static_cast<float>(filled) / static_cast<float>(all));
  constexpr float kStep = 11.3F;
  const auto in_row = static_cast<std::uint64_t>(std::max(1.0F, sheet.width() / kStep));
  const scene::Pen& pen = sheet.pen();
  Box row;
  for (std::uint64_t i = 0; i < all; ++i) {
    if (i % in_row == 0) row = sheet.take(kStep);
    if (!sheet.seen()) continue;
    pen.list.circle(
        row.x + kStep * (static_cast<float>(i % in_row) + 0.4F), row.y + kStep / 2, 4,
        i < filled ? scene::Paint{.fill = pen.t.accent} : pen.stroked(pen.t.control, 0.7F));
  }
}

std::string time_words(std::uint64_t minutes) {
  for (const host::HomeTime& time : host::kHomeTimes) {
    if (time.minutes == minutes) return tr("The room keeps it for {1}.", tr(time.label));
  }
  return "";
}

void write_gremlins(Sheet& sheet, const host::Game& game, float size) {
  const scene::Theme& t = sheet.pen().t;
  const Style head{.size = size, .color = t.ink, .weight = 600},
      body{.size = 0.8F * size, .color = t.ink2};
  const Box line = sheet.take(line_height(head));
  sheet.pen().list.text(line.x, baseline_in(line, head),
                        tr(game.time_is_up() ? "Time is up" : "Break one thing"), head);
  const std::string seconds = std::to_string(game.seconds_left());
  sheet.pen().list.text(line.right(), baseline_in(line, head),
                        (seconds.size() < 2 ? "0:0" : "0:") + seconds,
                        {size, t.ink, scene::Face::kMono, 700, scene::Anchor::kEnd});
  sheet.gap(6);
  write_bar(sheet,
            static_cast<float>(static_cast<double>(game.seconds_left()) / host::kGremlinSeconds));
  sheet.gap(0.6F * size);
  sheet.text(tr(game.time_is_up()
                    ? "Everything is repaired. Were the committed writes kept?"
                    : "Each phone may crash one node or cut one link. A fault lasts five seconds."),
             body);
  sheet.gap(size);
  const Style count{.size = 0.87F * size, .color = t.ink};
  sheet.text(tr("Nodes crashed: {1}", game.crashes()), count);
  sheet.text(tr("Links cut: {1}", game.cuts()), count);
  sheet.text(tr("Writes committed: {1}", game.writes().committed()), count);
  sheet.gap(0.6F * size);
  sheet.text(game.loss_words(),
             {.size = size, .color = game.writes().lost() > 0 ? t.danger : t.ink, .weight = 600});
}

}  // namespace

void write_door(Sheet& sheet, const host::Host& host, float size) {
  const room::Report* report = host.report();
  if (report == nullptr) return;
  sheet.gap(0.4F * size);
  const Style code{0.7F * size, sheet.pen().t.ink, scene::Face::kMono, 700, scene::Anchor::kEnd};
  const Box line = sheet.take(1.15F * code.size);
  Sheet left(sheet.pen(), {line.x, line.y, line.w - 3.2F * code.size, 0});
  write_mono(left, to_type(report->address), code.size, 400);
  sheet.pen().list.text(line.right(), baseline_in(line, code), report->code, code);
}

void write_turnout(Sheet& sheet, const host::Host& host, float size, bool roomy) {
  const room::Report* report = host.report();
  const host::Poll* poll = host.polls().shown();
  if (report == nullptr || poll == nullptr) return;
  const std::uint64_t votes = poll->votes_now(), phones = std::max(votes, report->phones);
  const scene::Theme& t = sheet.pen().t;
  sheet.gap(0.5F * size);
  if (poll->question.second)
    sheet.text(tr("Talk it over, then vote again."),
               {.size = 0.8F * size, .color = t.ink, .weight = 600});
  write_dots(sheet, votes, phones, roomy);
  sheet.gap(3);
  sheet.text(tr("{1} of {2} have voted", votes, phones), {.size = 0.74F * size, .color = t.ink2});
  if (!roomy) return write_door(sheet, host, size);
  sheet.gap(4);
  const Box row = sheet.take(104);
  if (!sheet.seen()) return;
  draw_qr(sheet.pen(), {row.x - 4, row.y, row.h, row.h}, report->qr);
  Sheet beside(sheet.pen(), {row.x + row.h + 6, row.y + 20, row.w - row.h - 6, 0});
  write_mono(beside, to_type(report->address), 0.7F * size, 400);
  write_mono(beside, report->code, 44, 700);
}

void write_game(Sheet& sheet, const host::Host& host, float size) {
  if (host.plays(room::GameKind::kGremlins)) return write_gremlins(sheet, *host.game(), size);
  const scene::Theme& t = sheet.pen().t;
  const bool steered = host.steered();
  sheet.text(tr(steered ? "One of you steers the cluster" : "Who wants to steer?"),
             {.size = size, .color = t.ink, .weight = 600});
  sheet.gap(0.5F * size);
  sheet.text(tr(steered ? "Everybody else: say what you think will happen next."
                        : "The first phone that takes over gets the cluster."),
             {.size = 0.84F * size, .color = t.ink2});
}

bool invites(const host::Host* host) {
  return host != nullptr &&
         (host->screen() == host::Screen::kJoin || host->screen() == host::Screen::kHome);
}

void draw_invitation(const scene::Pen& pen, const Box& box, const host::Host& host) {
  const room::Report& report = *host.report();
  const bool home = host.screen() == host::Screen::kHome, wide = box.w > box.h;
  const float side =
      wide ? std::min(box.h - 16, 0.55F * box.w) : std::min(box.w - 16, 0.55F * box.h);
  const Box square = wide ? Box{box.x + 8, box.y + (box.h - side) / 2, side, side}
                          : Box{box.x + (box.w - side) / 2, box.y + 8, side, side};
  draw_qr(pen, square, home ? report.souvenir_qr : report.qr);
  Sheet sheet(pen, wide ? Box{square.right() + 14, square.y + 0.08F * side,
                              box.right() - square.right() - 44, 0}
                        : Box{box.x + 24, square.bottom() + 8, box.w - 48, 0});
  const float k = std::min(1.0F, sheet.width() / 370);
  const Style body{.size = 19 * k, .color = pen.t.ink2};
  sheet.text(tr(home ? "Take this run home" : "Answer with your phone"),
             {.size = 28 * k, .color = pen.t.ink, .weight = 600});
  sheet.gap(10 * k);
  sheet.text(home ? tr("Point your camera at the code.") + " " + time_words(host.home_minutes())
                  : tr("Point its camera at the code. Or open the address and type the number."),
             body);
  sheet.gap(26 * k);
  write_mono(sheet, to_type(home ? report.souvenir_address : report.address), 22 * k, 400);
  if (home) return;
  write_mono(sheet, report.code, 72 * k, 700);
  sheet.gap((wide ? 60.0F : 6.0F) * k);
  sheet.text(tr(report.phones == 1 ? "{1} is here" : "{1} are here", report.phones), body);
  sheet.gap(6);
  if (report.phones > 0) write_dots(sheet, report.phones, report.phones, true);
}

}  // namespace wall
