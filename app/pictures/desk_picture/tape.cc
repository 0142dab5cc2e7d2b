#include "app/pictures/desk_picture/tape.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/tape_marks.h"
#include "app/pictures/scene/term_mark.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

float band_height(const TapeInput& input) { return input.form == TapeForm::kFull ? 22 : 18; }

// The baseline of the words on a band whose upper edge is at `y`.
float band_baseline(const TapeInput& input, float y) { return y + band_height(input) / 2 + 4.5F; }

// In the past, the tape shows what has happened instead of what is awaited.
bool looks_ahead(const TapeInput& input) {
  return input.awaited && input.tip <= input.now && input.now < input.awaited->at;
}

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
  const auto since = static_cast<double>((std::max(at, start) - start).millis);
  return x0 + static_cast<float>(since / static_cast<double>(span)) * (x1 - x0);
}

sim::Instant TapeScale::instant_at(float x) const {
  const double share =
      std::clamp(static_cast<double>(x - x0) / static_cast<double>(x1 - x0), 0.0, 1.0);
  return start +
         sim::Duration{static_cast<std::uint64_t>(std::llround(share * static_cast<double>(span)))};
}

TapeScale tape_scale(const TapeInput& input) {
  TapeScale scale;
  scale.x0 = input.box.x + (input.name.empty() ? 6.0F : 92.0F);
  scale.x1 = std::max(scale.x0 + 1, input.box.right());
  // The span grows in steps, so that the bands do not move with every tick.
  std::uint64_t span = input.least_span.millis;
  std::uint64_t end = std::max(input.now, input.tip).millis;
  for (const KeptBranch& branch : input.kept) end = std::max(end, branch.tip.millis);
  while (static_cast<double>(span) < static_cast<double>(end - input.start.millis) * 1.04)
    span = span / 2 * 3;
  // It grows by up to two steps for the awaited timer. A far timer must not squeeze the run.
  if (looks_ahead(input)) {
    const std::uint64_t wanted = (input.awaited->at - input.start).millis;
    while (wanted > span && wanted <= span / 4 * 9) span = span / 2 * 3;
  }
  // A failure ends the run, and its words need room after it.
  constexpr float kFailureWords = 130;
  const float width = scale.x1 - scale.x0;
  for (const TapeEvent& stop : input.stops) {
    if (stop.mark != TapeMark::kFailure || width < 4 * kFailureWords) continue;
    const auto at = static_cast<float>((stop.at - input.start).millis);
    span = std::max(span, static_cast<std::uint64_t>(at * width / (width - kFailureWords)));
  }
  scale.span = span;
  scale.start = input.start;
  return scale;
}

Box kept_lane(const TapeInput& input, std::size_t i) {
  const TapeScale scale = tape_scale(input);
  const KeptBranch& branch = input.kept[i];
  const float from = scale.x_of(branch.fork);
  const float y = input.box.y + tape_height(input.form) + static_cast<float>(i) * kKeptLane;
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
      draw_hatching(pen, {left, y, right - left, band_height(input)});
    }
  };
  for (const TapeBand& band : input.bands) {
    hatch_until(scale.x_of(band.from));
    free = std::max(free, std::min(tip, scale.x_of(band.to)));
  }
  hatch_until(end);
}

// Draws each leader's band in its term's colour, with the longest label that fits. Returns
// the boxes of the labels, from left to right.
std::vector<Box> draw_bands(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y,
                            float tip) {
  std::vector<Box> labels;
  float last_drawn = -1;
  for (const TapeBand& band : input.bands) {
    const float from = scale.x_of(band.from), to = std::min(tip, scale.x_of(band.to));
    if (band.to < scale.start) continue;
    // Of many very short bands, draw at most one in each scene unit.
    if (to - from < 1 && to - last_drawn < 1) continue;
    last_drawn = to;
    Paint paint = pen.filled(pen.t.term(band.term));
    paint.width *= 0.8f;
    const float w = std::max(1.0f, to - from);
    if (w < 3) paint.stroke = {};
    pen.list.rect({from, y, w, band_height(input)}, std::min(4.0f, w / 2), paint);
    hatch_term(pen, {from, y, w, band_height(input)}, band.term, TermGround::kFilled);
    if (w < 20) continue;
    const std::string number = words::term_text(band.term);
    const Style style{.size = 13, .color = pen.t.on_term(band.term), .weight = 600};
    for (const std::string& label : {tr("term {1} · {2}", number, words::short_name(band.leader)),
                                     tr("term {1}", number), number}) {
      if (pen.list.width(label, style) > w - 14) continue;
      const float end = pen.list.text(from + 8, band_baseline(input, y), label, style);
      labels.push_back({from + 6, y, end - from - 4, band_height(input)});
      break;
    }
  }
  return labels;
}

// The frame around the tick that Step shows. REQUIRES: there is one.
Box shown_tick_box(const TapeInput& input, const TapeScale& scale, float y) {
  const std::uint64_t end = input.tick_end->millis;
  const float to = scale.x_of({end}),
              from = scale.x_of({end - std::min(end, sim::ticks(1).millis)});
  return {std::min(from, to - 4), y - 1, std::max(4.0F, to - from), band_height(input) + 2};
}

void draw_axis(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y) {
  float taken_at = 0, taken = 0;
  if (input.tick_end) {
    const Style style{.size = 13, .color = pen.t.ink, .weight = 600, .anchor = Anchor::kMiddle};
    const Box tick = shown_tick_box(input, scale, y);
    const float half = pen.list.width(tr("this tick"), style) / 2;
    taken_at = std::max(scale.x0 + half - 6, std::min(tick.x + tick.w / 2, scale.x1 - half));
    taken = half + 30;
    pen.list.text(taken_at, y + band_height(input) + 16, tr("this tick"), style);
  }
  const std::uint64_t step = axis_step(scale);
  const std::uint64_t first = (scale.start.millis + step - 1) / step * step;
  for (std::uint64_t at = first; at <= scale.start.millis + scale.span; at += step) {
    const float x = scale.x_of({at});
    if (std::abs(x - taken_at) < taken) continue;
    const std::string label = std::to_string(at / 1000);
    if (x + pen.list.width(label, {.size = 13, .face = Face::kMono}) / 2 <= scale.x1 + 6) {
      pen.list.text(
          x, y + band_height(input) + 16, label,
          {.size = 13, .color = pen.t.ink3, .face = Face::kMono, .anchor = Anchor::kMiddle});
    }
  }
}

// Draws a wedge on top of the band for each refusal, but none over another.
void draw_refusals(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y) {
  float last = scale.x0 - 10.5F;
  for (const sim::Instant at : input.refusals) {
    const float x = scale.x_of(at);
    if (x - last < 10 || x > scale.x1) continue;
    pen.list.path({{x - 5.5F, y - 3}, {x + 5.5F, y - 3}, {x, y + 6}}, true,
                  {.fill = pen.t.danger, .stroke = pen.t.sunken, .width = 1});
    last = x;
  }
}

// Draws a notch in the band for each write, but at most one in each scene unit, and none in a
// label.
void draw_writes(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y,
                 const std::vector<Box>& labels) {
  auto label = labels.begin();
  float last = -10;
  for (const TapeEvent& event : input.events) {
    if (event.mark != TapeMark::kWrite) continue;
    const float x = scale.x_of(event.at);
    while (label != labels.end() && label->right() < x) ++label;
    if (x - last < 1 || (label != labels.end() && label->x <= x)) continue;
    pen.list.line({x, y + band_height(input) - 5}, {x, y + band_height(input)},
                  {.stroke = pen.t.canvas, .width = 2});
    last = x;
  }
}

// Draws dots up to the awaited timer, or up to the tape's end if the timer is further away.
void draw_awaited(const Pen& pen, const TapeInput& input, const TapeScale& scale, float y) {
  constexpr float kPitch = 6, kBeside = 11;
  const Style style{.size = 13, .color = pen.t.ink2};
  const float now = scale.x_of(input.now), middle = y + band_height(input) / 2;
  const bool in_sight = scale.x_of(input.awaited->at) <= scale.x1;
  const float x = std::min(scale.x_of(input.awaited->at), scale.x1);
  const std::string label = input.awaited->words + (in_sight ? "" : " →");
  const float wide = pen.list.width(label, style);
  if (in_sight)
    pen.list.rect({x - 4.5F, middle - 4.5F, 9, 9}, 2, {.stroke = pen.t.ink, .width = 1.4F});
  float last = x - 9;
  if (x + kBeside + wide <= scale.x1) {
    pen.list.text(x + kBeside, band_baseline(input, y), label, style);
  } else if (now + 2 * kBeside + wide <= x) {
    pen.list.text(x - kBeside - wide, band_baseline(input, y), label, style);
    last -= wide + 8;
  }
  // Count from the timer, so that the dots stand still while the playhead moves.
  for (float dot = last; dot > now + kPitch; dot -= kPitch)
    pen.list.rect({dot - 1, middle - 1, 2, 2}, 0, {.fill = pen.t.ink2});
}

}  // namespace

void build_tape(const TapeInput& input, const Theme& theme, DisplayList& list) {
  const Pen pen{list, theme};
  const TapeScale scale = tape_scale(input);
  const float y = input.box.y + (input.form == TapeForm::kFull ? 22.0F : 20.0F), x0 = scale.x0,
              x1 = scale.x1;
  list.text_within(input.box.x, y + 16, input.name, 80,
                   {.size = 13, .color = theme.ink, .weight = 600});
  const std::size_t lanes = std::min(input.kept.size(), kMostKeptLanes);
  list.rect({x0 - 6, y - 2, x1 - x0 + 12, band_height(input) + 4}, 5, {.fill = theme.sunken});
  const float now = scale.x_of(input.now);
  const float tip = scale.x_of(std::max(input.now, input.tip));
  const float known = scale.x_of(std::max(input.now, input.known));
  draw_gaps(pen, input, scale, y, tip, std::min(tip, known));
  const std::vector<Box> labels = draw_bands(pen, input, scale, y, tip);
  if (input.bands.empty() && now - x0 > 150) {
    const Style style{.size = 13, .color = theme.ink2};
    const float w = list.width(tr("nobody leads yet"), style) + 20;
    const float x = (x0 + now - w) / 2;
    list.rect({x, y + 2, w, band_height(input) - 4}, 4, {.fill = theme.panel});
    list.text(x + 10, band_baseline(input, y), tr("nobody leads yet"), style);
  }

  if (input.form != TapeForm::kBare) draw_axis(pen, input, scale, y);
  if (looks_ahead(input)) draw_awaited(pen, input, scale, y);
  draw_writes(pen, input, scale, y, labels);
  draw_refusals(pen, input, scale, y);
  draw_tape_marks(pen, input, scale, y);
  for (std::size_t i = lanes; i-- > 0;) draw_kept(pen, input, i, y + band_height(input));
  if (input.kept.size() > lanes) {
    list.text(x1, input.box.y + tape_height(input.form) + static_cast<float>(lanes) * kKeptLane - 4,
              tr("and {1} more", input.kept.size() - lanes),
              {.size = 12, .color = theme.ink2, .anchor = Anchor::kEnd});
  }
  if (tip - now >= 1) {
    // Dim the part of the recording that lies after the current time.
    list.rect({now, y - 2, tip - now, band_height(input) + 4}, 0,
              {.fill = theme.panel.faded(0.55f)});
    list.line({tip, y - 2}, {tip, y + band_height(input) + 2}, {.stroke = theme.ink2, .width = 2});
  }
  if (input.tick_end) {
    list.rect(shown_tick_box(input, scale, y), 1,
              {.fill = theme.accent.faded(0.3F), .stroke = theme.accent, .width = 1.5F});
  }
  if (input.differs)
    draw_not_equal(pen, scale.x_of(*input.differs), y + band_height(input) / 2, 9, true);
  if (!input.playhead) return;
  // The knob stays below the words of the marks.
  const float top = y - (input.form == TapeForm::kFull ? 7.0F : 3.0F);
  list.line({now, top + 3}, {now, y + band_height(input) + 4},
            {.stroke = theme.accent, .width = 2});
  list.path(
      {{now - 6, top}, {now + 6, top}, {now + 6, top + 5}, {now, top + 11}, {now - 6, top + 5}},
      true, {.fill = theme.accent});
}

}  // namespace scene
