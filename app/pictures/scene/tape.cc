#include "app/pictures/scene/tape.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/scene/log_cells.h"
#include "app/pictures/scene/term_mark.h"
#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

constexpr float kLaneHeight = 24;

void draw_hatching(const Pen& pen, Box box) {
  if (box.w <= 0) return;
  pen.list.rect(box, 0, {.fill = pen.t.panel});
  pen.list.push_clip(box);
  // Align the lines to a fixed grid, so that they do not move when the box grows.
  const float first = std::floor(box.x / 6) * 6;
  for (float x = first; x < box.right() + box.h; x += 6) {
    pen.list.line({x - box.h, box.bottom()}, {x, box.y},
                  {.stroke = pen.t.ink3.faded(0.8f), .width = 1.1f});
  }
  pen.list.pop_clip();
}

void draw_mark(const Pen& pen, float x, float y, TapeMark mark) {
  DisplayList& list = pen.list;
  const float cy = y + kLaneHeight / 2;
  if (mark == TapeMark::kWrite) {
    list.line({x, y + kLaneHeight - 6}, {x, y + kLaneHeight}, {.stroke = pen.t.canvas, .width = 2});
    return;
  }
  list.circle(x, cy, 9.5f, {.fill = pen.t.panel});
  switch (mark) {
    case TapeMark::kCrash:
      draw_icon(pen, Icon::kCross, x, cy, pen.t.danger, 0.9f);
      break;
    case TapeMark::kHalt:
      list.rect({x - 5, cy - 5, 10, 10}, 2, {.fill = pen.t.danger});
      break;
    case TapeMark::kRestart:
      draw_icon(pen, Icon::kRestart, x, cy, pen.t.ink);
      break;
    case TapeMark::kPause:
      draw_icon(pen, Icon::kPause, x, cy, pen.t.ink, 0.7f);
      break;
    case TapeMark::kResume:
      draw_icon(pen, Icon::kPlay, x, cy, pen.t.ink, 0.65f);
      break;
    case TapeMark::kCut:
      for (const float o : {-2.6f, 2.6f}) {
        list.line({x + o + 1.6f, cy - 5}, {x + o - 1.6f, cy + 5},
                  {.stroke = pen.t.danger, .width = 2.2f, .round = true});
      }
      break;
    case TapeMark::kHeal:
      draw_icon(pen, Icon::kHeal, x, cy, pen.t.ink);
      break;
    case TapeMark::kBookmark:
      // Draw a ribbon with a notch in two halves, because filled paths must be convex.
      for (const float side : {-4.5f, 4.5f}) {
        list.path({{x, cy - 6.5f}, {x + side, cy - 6.5f}, {x + side, cy + 6.5f}, {x, cy + 2.5f}},
                  true, {.fill = pen.t.ink});
      }
      break;
    case TapeMark::kViolation:
      list.path({{x, cy - 7}, {x + 7, cy + 5}, {x - 7, cy + 5}}, true, {.fill = pen.t.danger});
      break;
    case TapeMark::kWrite:
      break;
  }
}

// Returns the step of the axis: 1, 2 or 5 times a power of ten, and at least 70 units wide.
std::uint64_t axis_step(const TapeScale& scale) {
  std::uint64_t step = 1000;
  for (int i = 0; i < 40; ++i) {
    const float wide =
        static_cast<float>(step) / static_cast<float>(scale.span) * (scale.x1 - scale.x0);
    if (wide >= 70) return step;
    step = i % 3 == 1 ? step / 2 * 5 : step * 2;
  }
  return step;
}

}  // namespace

float TapeScale::x_of(sim::Instant at) const {
  return x0 +
         static_cast<float>(static_cast<double>(at.millis) / static_cast<double>(span)) * (x1 - x0);
}

sim::Instant TapeScale::instant_at(float x) const {
  const double share =
      std::clamp(static_cast<double>(x - x0) / static_cast<double>(x1 - x0), 0.0, 1.0);
  return {static_cast<std::uint64_t>(std::llround(share * static_cast<double>(span)))};
}

TapeScale tape_scale(const TapeInput& input) {
  TapeScale scale;
  scale.x0 = input.box.x + 92;
  scale.x1 = std::max(scale.x0 + 1, input.box.right());
  // The span grows in steps, so that the bands do not move with every tick.
  std::uint64_t span = 40000;
  std::uint64_t end = std::max(input.now, input.tip).millis;
  for (const KeptBranch& branch : input.kept) end = std::max(end, branch.tip.millis);
  while (static_cast<double>(span) < static_cast<double>(end) * 1.04) span = span / 2 * 3;
  scale.span = span;
  return scale;
}

Box kept_lane(const TapeInput& input, std::size_t i) {
  const TapeScale scale = tape_scale(input);
  const KeptBranch& branch = input.kept[i];
  const float from = scale.x_of(branch.fork);
  const float y = input.box.y + 12 + kLaneHeight + 26 + static_cast<float>(i) * kKeptLane;
  return {from, y, std::max(10.0f, scale.x_of(branch.tip) - from), kKeptLane};
}

Box kept_name(const TapeInput& input, std::size_t i) {
  const Box lane = kept_lane(input, i);
  return {input.box.x - 4, lane.y, 90, lane.h};
}

namespace {

// Draws another branch as a faded lane, with a curve that leads to it from a dot at the fork.
void draw_kept(const Pen& pen, const TapeInput& input, std::size_t i, float lane_foot) {
  const KeptBranch& branch = input.kept[i];
  const Box box = kept_lane(input, i);
  const float cy = box.y + box.h / 2;
  const bool compared = input.compared == i;
  const Color faded = pen.t.ink2.faded(compared ? 1 : 0.45f);
  pen.list.text_within(input.box.x, cy + 4.6f, branch.name, 62, {.size = 12, .color = pen.t.ink2});
  const float bend = std::min(8.0f, box.w / 2);
  pen.list.path({{box.x, lane_foot},
                 {box.x, cy - bend},
                 {box.x + bend * 0.3f, cy - bend * 0.3f},
                 {box.x + bend, cy}},
                false, pen.stroked(faded, 1.4f));
  pen.list.circle(box.x, lane_foot, 3, {.fill = pen.t.ink2});
  pen.list.rect({box.x + bend, cy - 6, std::max(2.0f, box.w - bend), 12}, 3, {.fill = faded});
}

// Hatches the periods without a leader, up to `end`. The hatching extends under the rounded corners
// of the leaders' bands.
void draw_gaps(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y, float tip,
               float end) {
  float free = scale.x0;
  const auto hatch_until = [&](float from) {
    if (from - free >= 1) {
      const float left = std::max(scale.x0, free - 4), right = std::min(end, from + 4);
      draw_hatching(pen, {left, y, right - left, kLaneHeight});
    }
  };
  for (const TapeBand& band : input.bands) {
    hatch_until(scale.x_of(band.from));
    free = std::max(free, std::min(tip, scale.x_of(band.to)));
  }
  hatch_until(end);
}

// Marks that would overlap merge into one that shows their count. The marks of writes never merge.
struct MarkGroup {
  float x = 0;
  TapeMark mark = TapeMark::kCrash;
  std::size_t count = 0;
};
constexpr float kHalfMark = 11.5F;

std::vector<MarkGroup> group_marks(const TapeInput& input, const TapeScale& scale) {
  std::vector<MarkGroup> groups;
  for (const TapeEvent& event : input.events) {
    if (event.mark == TapeMark::kWrite) continue;
    const float x = scale.x_of(event.at);
    if (groups.empty() || x - groups.back().x >= 2 * kHalfMark)
      groups.push_back({x, event.mark, 0});
    ++groups.back().count;
  }
  return groups;
}

// Returns the leftmost place between `from` and `to` at which a text of this width meets no mark.
std::optional<float> free_place(const std::vector<MarkGroup>& marks, float from, float to,
                                float width) {
  for (const MarkGroup& mark : marks) {
    if (mark.x - kHalfMark >= from + width) break;
    from = std::max(from, mark.x + kHalfMark + 2);
  }
  return from + width <= to ? std::optional(from) : std::nullopt;
}

// Draws each leader's band in its term's colour, with the longest label that overlaps no mark.
void draw_bands(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y, float tip,
                const std::vector<MarkGroup>& marks) {
  float last_drawn = -1;
  for (const TapeBand& band : input.bands) {
    const float from = scale.x_of(band.from), to = std::min(tip, scale.x_of(band.to));
    // Of many very short bands, draw at most one in each scene unit.
    if (to - from < 1 && to - last_drawn < 1) continue;
    last_drawn = to;
    Paint paint = pen.filled(pen.t.term(band.term));
    paint.width *= 0.8f;
    const float w = std::max(1.0f, to - from);
    if (w < 3) paint.stroke = {};
    pen.list.rect({from, y, w, kLaneHeight}, std::min(4.0f, w / 2), paint);
    hatch_term(pen, {from, y, w, kLaneHeight}, band.term, TermGround::kFilled);
    if (w < 20) continue;
    const std::string number = term_text(band.term);
    const Style style{.size = 13, .color = pen.t.on_term(band.term), .weight = 600};
    for (const std::string& label : {tr("term {1} · {2}", number, words::short_name(band.leader)),
                                     tr("term {1}", number), number}) {
      const auto x = free_place(marks, from + 10, to - 6, pen.list.width(label, style));
      if (!x) continue;
      pen.list.text(*x, y + 17, label, style);
      break;
    }
  }
}

void draw_axis(const Pen& pen, const TapeScale& scale, float y) {
  const std::uint64_t step = axis_step(scale);
  for (std::uint64_t at = 0; at <= scale.span; at += step) {
    const float x = scale.x_of({at});
    const std::string label = std::to_string(at / 1000);
    if (x + pen.list.width(label, {.size = 13, .face = Face::kMono}) / 2 <= scale.x1 + 6) {
      pen.list.line({x, y + kLaneHeight + 2}, {x, y + kLaneHeight + 4}, {.stroke = pen.t.ink3});
      pen.list.text(
          x, y + kLaneHeight + 16.5f, label,
          {.size = 13, .color = pen.t.ink3, .face = Face::kMono, .anchor = Anchor::kMiddle});
    }
  }
}

// Draws the events as marks, and at most one write in each scene unit.
void draw_events(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y,
                 const std::vector<MarkGroup>& marks) {
  float last_write = -10;
  for (const TapeEvent& event : input.events) {
    if (event.mark != TapeMark::kWrite) continue;
    const float x = scale.x_of(event.at);
    if (x - last_write >= 1) draw_mark(pen, x, y, event.mark);
    last_write = std::max(last_write, x);
  }
  for (const MarkGroup& group : marks) {
    if (group.count == 1) {
      draw_mark(pen, group.x, y, group.mark);
      continue;
    }
    // A bare number on a leader's band would be read as a term.
    const std::string count = group.count > 9 ? "9+" : std::to_string(group.count) + "×";
    pen.list.rect({group.x - kHalfMark, y + kLaneHeight / 2 - 9.5F, 2 * kHalfMark, 19}, 9.5F,
                  {.fill = pen.t.panel});
    pen.list.text(group.x, y + kLaneHeight / 2 + 4.6F, count,
                  {.size = 13, .color = pen.t.ink2, .anchor = Anchor::kMiddle});
  }
}

}  // namespace

void build_tape(const TapeInput& input, const Theme& theme, DisplayList& list) {
  const Pen pen{list, theme};
  const TapeScale scale = tape_scale(input);
  const float y = input.box.y + 12, x0 = scale.x0, x1 = scale.x1;
  list.text(input.box.x, y + 17, input.name.empty() ? tr("this run") : input.name,
            {.size = 13, .color = theme.ink, .weight = 600});
  const std::size_t lanes = std::min(input.kept.size(), kMostKeptLanes);
  list.rect({x0 - 6, y - 6, x1 - x0 + 12,
             kLaneHeight + 30 + static_cast<float>(lanes) * kKeptLane + (lanes > 0 ? 4.0f : 0.0f)},
            6, {.fill = theme.sunken});
  const float now = scale.x_of(input.now);
  const float tip = scale.x_of(std::max(input.now, input.tip));
  const float known = scale.x_of(std::max(input.now, input.known));
  draw_gaps(pen, input, scale, y, tip, std::min(tip, known));
  const std::vector<MarkGroup> marks = group_marks(input, scale);
  draw_bands(pen, input, scale, y, tip, marks);
  if (input.bands.empty() && now - x0 > 150) {
    const Style style{.size = 13, .color = theme.ink2};
    const float w = list.width(tr("nobody leads yet"), style) + 20;
    if (const auto x = free_place(marks, (x0 + now - w) / 2, now, w)) {
      list.rect({*x, y + 2, w, kLaneHeight - 4}, 4, {.fill = theme.panel});
      list.text(*x + 10, y + 17, tr("nobody leads yet"), style);
    }
  }

  draw_axis(pen, scale, y);
  draw_events(pen, input, scale, y, marks);
  for (std::size_t i = lanes; i-- > 0;) draw_kept(pen, input, i, y + kLaneHeight);
  if (input.kept.size() > lanes) {
    list.text(x1, y + kLaneHeight + 26 + static_cast<float>(lanes) * kKeptLane - 4,
              tr("and {1} more", input.kept.size() - lanes),
              {.size = 12, .color = theme.ink2, .anchor = Anchor::kEnd});
  }
  if (tip - now >= 1) {
    // Dim the part of the recording that lies after the current time.
    list.rect({now, y - 2, tip - now, kLaneHeight + 4}, 0, {.fill = theme.panel.faded(0.55f)});
    list.line({tip, y - 6}, {tip, y + kLaneHeight + 6}, {.stroke = theme.ink2, .width = 2});
  }
  if (input.differs) draw_not_equal(pen, scale.x_of(*input.differs), y + kLaneHeight / 2, 9, true);
  list.line({now, y - 9}, {now, y + kLaneHeight + 12}, {.stroke = theme.accent, .width = 2});
  list.path(
      {{now - 6, y - 15}, {now + 6, y - 15}, {now + 6, y - 9}, {now, y - 3}, {now - 6, y - 9}},
      true, {.fill = theme.accent});
}

}  // namespace scene
