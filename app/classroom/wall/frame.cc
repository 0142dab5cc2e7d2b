// The wall's layout, and its parts around the cluster.
#include <algorithm>
#include <cmath>

#include "app/classroom/wall/sheet.h"
#include "app/explaining/explain/sentences.h"
#include "app/pictures/scene/logs.h"
#include "app/pictures/scene/ring.h"
#include "app/pictures/scene/seats.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/walkthrough.h"

namespace wall {
namespace {

constexpr float kWallMargin = 24, kWallHead = 52, kWallAlarm = 92;

float logs_height(const Wishes& wishes) {
  return 31 + 25 * static_cast<float>(wishes.nodes) + wishes.replaced +
         (wishes.islands ? 8.0F : 0.0F);
}

// The words stand at the right, and the logs below the ring.
void lay_wide(float w, float h, const Wishes& wishes, Layout& l) {
  const float left = std::round(0.633F * w), foot = wishes.logs && !wishes.tape ? 46 : 66;
  const float logs = wishes.logs ? std::min(logs_height(wishes), 0.43F * h) : 0;
  l.words = {left + 6, 18, w - left - 6 - kWallMargin, h - 34};
  l.logs = {0, h - logs, left, logs};
  l.foot = {0, l.logs.y - foot, left, foot};
  l.stage = {0, 0, left, l.foot.y};
}

// The words stand below the ring. There is no room for logs.
void lay_high(float w, float h, const Wishes& wishes, Layout& l) {
  const float upper = std::round((w > h ? 0.6F : 0.5F) * h), foot = wishes.tape ? 66 : 46;
  l.words = {kWallMargin, upper + 6, w - 2 * kWallMargin, h - upper - 18};
  l.foot = {0, upper - foot, w, foot};
  l.stage = {0, 0, w, l.foot.y};
}

// Says what a filled seat means, and how many a majority takes if that fits into `room`.
std::string seats_caption(const scene::Pen& pen, const scene::Seats& seats,
                          const scene::Style& style, float room) {
  if (seats.rows.empty()) return "";
  const std::string filled = seats.election ? words::tr("Votes") : words::tr("Connected");
  const std::string whole =
      seats.rows.size() > 1
          ? words::tr("{1}. Both majorities are needed", filled)
          : words::tr("{1}. A majority is {2}", filled, seats.rows.front().size() / 2 + 1);
  if (seats.majority && pen.list.width(whole, style) <= room) return whole;
  return pen.list.width(filled, style) <= room ? filled : "";
}

}  // namespace

Wishes wishes_of(const presenting::Stage& stage, const presenting::Board& board,
                 const host::Host* host) {
  const sim::ClusterView& view = stage.view();
  const lesson::Walkthrough* const walk = board.walk;
  // A leader's first, empty entry alone is not worth the room.
  const bool logs = scene::last_index(view) > 1 || (host != nullptr && host->game() != nullptr) ||
                    (walk != nullptr && lesson::is_about_logs(walk->shown_step()));
  return {logs,
          stage.alarm().has_value(),
          scene::islands_of(view).size() > 1,
          view.nodes.size(),
          scene::room_for_replaced(stage.marks().gone),
          walk != nullptr && lesson::is_about_tape(walk->shown_step())};
}

Layout layout_of(float w, float h, const Wishes& wishes) {
  Layout l;
  // At 4:3, a ring beside its logs would be too small.
  (w > (wishes.logs ? 1 : 1.45F) * h ? lay_wide : lay_high)(w, h, wishes, l);
  // A ring of five leaves its upper left corner to the title.
  const bool corner = !wishes.islands && wishes.nodes <= 5 && l.stage.w > 560;
  l.head = {0, 0, corner ? l.stage.w / 2 - 76 : l.stage.w, corner ? kWallHead : 30};
  if (!corner) l.stage = {0, l.head.h, l.stage.w, std::max(1.0F, l.stage.h - l.head.h)};
  if (wishes.alarm) {
    const float alarm = std::min(l.words.w > 500 ? 54 : kWallAlarm, l.words.h / 2);
    l.alarm = {l.words.x, l.words.y, l.words.w, alarm};
    l.words = {l.words.x, l.words.y + alarm + 8, l.words.w, std::max(1.0F, l.words.h - alarm - 8)};
  }
  return l;
}

scene::Box ring_box(const scene::Box& stage) {
  constexpr float kEdge = 16;
  return {stage.x + kEdge, stage.y, stage.w - 2 * kEdge, stage.h};
}

float name_size(const sim::ClusterView& view, const scene::Box& stage) {
  return scene::name_size_of(scene::layout_bare_ring(view, ring_box(stage)).r);
}

Words words_of(const presenting::Stage& stage, const presenting::Board& board,
               const host::Host* host, const scene::Box& ring) {
  return {.heading = board.heading,
          .prose = board.prose(),
          .question = board.question,
          .host = host,
          .name_size = name_size(stage.view(), ring)};
}

void draw_head(const scene::Pen& pen, const scene::Box& box, const presenting::Board& board) {
  const lesson::Walkthrough* const walk = board.walk;
  const std::size_t steps = walk == nullptr ? 0 : walk->lesson().steps.size();
  const scene::Style style{.size = 16, .color = pen.t.ink, .weight = 600};
  const bool one_line = box.h < kWallHead;
  const float left = box.x + kWallMargin, room = box.w - kWallMargin - 4;
  const float dashes = std::min(one_line ? room / 3 : room, 21 * static_cast<float>(steps));
  const float end = pen.list.text_within(left, box.y + (one_line ? 24.0F : 32.0F), board.title,
                                         one_line ? room - dashes - 12 : room, style);
  for (std::size_t i = 0; i < steps; ++i) {
    const float wide = dashes / static_cast<float>(steps);
    const scene::Box dash{(one_line ? end + 12 : left) + wide * static_cast<float>(i),
                          box.y + (one_line ? 16.0F : 42.0F), 0.78F * wide, 5};
    pen.list.rect(dash, std::min(2.5F, dash.w / 2),
                  i <= walk->step() ? scene::Paint{.fill = pen.t.accent}
                                    : scene::Paint{.stroke = pen.t.control, .width = 1});
  }
}

void draw_foot(const scene::Pen& pen, const scene::Box& box, const sim::ClusterView& view,
               const scene::Told& told, float name_size) {
  const scene::Seats seats = scene::seats_of(view);
  const float room = box.w - 2 * kWallMargin;
  scene::SeatStyle style{.r = box.h > 60 ? 15.5F : 11.0F, .stacked = false};
  style.r *= std::min(1.0F, room / std::max(1.0F, scene::seats_size(seats, style).x));
  const scene::Point size = scene::seats_size(seats, style);
  const scene::Style small{.size = box.h > 60 ? 13.0F : 11.5F, .color = pen.t.ink2};
  const float top = box.y + (box.h - size.y + small.size) / 2 - 2;
  if (const std::string caption = seats_caption(pen, seats, small, size.x); !caption.empty())
    pen.list.text(box.x + kWallMargin, top, caption, small);
  scene::draw_seats(pen, seats, {box.x + kWallMargin - 4, top}, style);
  const float x = box.x + kWallMargin + size.x + 8, wide = box.right() - 8 - x;
  const std::string state = explain::cluster_sentence(view), event = told.what.capitalised().text();
  scene::Style first{.size = std::min(box.h > 60 ? 19.0F : 16.0F, name_size - 1),
                     .color = pen.t.ink,
                     .weight = 600};
  constexpr float kLeast = 13;
  while (first.size > kLeast && pen.list.width(state, first) > wide) first.size -= 1;
  // Half a sentence would only puzzle.
  if (pen.list.width(state, first) > wide) return;
  const scene::Style second{.size = std::min(first.size, box.h > 60 ? 16.0F : 14.0F),
                            .color = pen.t.ink2};
  const bool both = !event.empty() && pen.list.width(event, second) <= wide &&
                    !event.starts_with(state.substr(0, state.find('.')));
  const float middle = box.y + box.h / 2 - 2;
  pen.list.text(x, both ? middle - 3 : middle + 0.36F * first.size, state, first);
  if (both) pen.list.text(x, middle + second.size + 1, event, second);
}

void draw_alarm(const scene::Pen& pen, const scene::Box& box, const check::Violation& violation) {
  const std::string title =
      words::tr("{1} is broken", words::tr(check::words_of(violation.property).title));
  const std::string text = violation.text.capitalised().text();
  pen.list.rect(box, 8, {.fill = pen.t.danger});
  const scene::Box inner{box.x + 12, box.y + 6, box.w - 24, box.h - 12};
  scene::Style head{.size = 18, .color = pen.t.on_status, .weight = 600};
  scene::Style body{.size = 14, .color = pen.t.on_status};
  const auto height = [&] {
    return text_height(pen, title, inner.w, head) + text_height(pen, text, inner.w, body);
  };
  for (; body.size > 9 && height() > inner.h; body.size -= 0.5F) head.size -= 0.6F;
  Sheet sheet(pen, inner);
  sheet.gap(std::max(0.0F, inner.h - height()) / 2);
  sheet.text(title, head);
  sheet.text(text, body);
}

}  // namespace wall
