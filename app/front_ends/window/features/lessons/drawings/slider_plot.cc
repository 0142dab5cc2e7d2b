#include "app/front_ends/window/features/lessons/drawings/slider_plot.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ui::drawing {
namespace {

constexpr float kMeasureHeight = 60;  // a row of bars with the number above them

}  // namespace

std::string SliderPlot::value_text(std::size_t value) const {
  return sim::short_text(slider_.values[value]);
}

std::string SliderPlot::result_text(std::size_t measure, std::size_t value) const {
  const auto& totals = work_.curve()[value];
  return totals ? lesson::result_text((*totals)[measure]) : "…";
}

float SliderPlot::bars_height() const {
  return kMeasureHeight * static_cast<float>(slider_.measures.size());
}

float SliderPlot::step(const scene::Box& box) const {
  return box.w / static_cast<float>(slider_.values.size());
}

float SliderPlot::middle(const scene::Box& box, std::size_t value) const {
  return box.x + step(box) * (static_cast<float>(value) + 0.5f);
}

float SliderPlot::value_at(const scene::Box& box, float x) const {
  return (x - box.x) / step(box) - 0.5f;
}

void SliderPlot::draw_bars(Surface& s, const scene::Box& box, std::size_t chosen) const {
  for (std::size_t i = 0; i < slider_.measures.size(); ++i) {
    const float top = box.y + kMeasureHeight * static_cast<float>(i);
    draw_measure(s, {box.x, top, box.w, kMeasureHeight}, i, chosen);
  }
  if (work_.done()) return;
  // Keep this text away from the chosen bar, which has a number above it.
  const bool left = 2 * chosen > slider_.values.size();
  s.list().text(left ? box.x : box.right(), box.y + 12,
                tr("{1} of {2} values tried", work_.known(), slider_.values.size()),
                {.size = 12,
                 .color = s.t().ink2,
                 .anchor = left ? scene::Anchor::kStart : scene::Anchor::kEnd});
}

void SliderPlot::draw_measure(Surface& s, const scene::Box& box, std::size_t measure,
                              std::size_t chosen) const {
  const scene::Theme& t = s.t();
  const float base = box.bottom() - 2, tallest = box.h - 19;
  // If the measure counts runs, a full bar stands for all runs. Otherwise it stands for the highest
  // average.
  std::uint64_t most = slider_.measures[measure].counts ? slider_.runs * 1000 : 1;
  for (const auto& totals : work_.curve()) {
    if (totals) most = std::max(most, (*totals)[measure]);
  }
  s.list().line({box.x, base + 0.5f}, {box.right(), base + 0.5f}, {.stroke = t.divider});
  const float w = std::min(28.0f, step(box) * 0.72f);
  for (std::size_t i = 0; i < slider_.values.size(); ++i) {
    const auto& totals = work_.curve()[i];
    if (!totals) continue;
    const double share = static_cast<double>((*totals)[measure]) / static_cast<double>(most);
    // Draw a short bar even for zero, so that it differs from a result that is not known yet.
    const float h = std::max(2.0f, static_cast<float>(share) * tallest);
    s.list().rect({middle(box, i) - w / 2, base - h, w, h}, std::min(1.5f, h / 2),
                  {.fill = i == chosen ? t.accent : t.control});
    if (i != chosen) continue;
    s.list().text(middle(box, i), base - h - 4, result_text(measure, i),
                  {.size = 12.5f, .color = t.ink, .weight = 600, .anchor = scene::Anchor::kMiddle});
  }
}

void SliderPlot::draw_track(Surface& s, const scene::Box& box, std::size_t chosen, bool lit) const {
  const scene::Theme& t = s.t();
  const std::size_t last = slider_.values.size() - 1;
  const float y = box.y + 12;
  s.list().line({middle(box, 0), y}, {middle(box, last), y},
                {.stroke = t.control, .width = 3, .round = true});
  s.list().circle(middle(box, chosen), y, lit ? 8.0f : 7.0f, {.fill = t.accent});
  s.list().circle(middle(box, chosen), y, 3, {.fill = t.panel});
  // Label the chosen value and both ends first. Label other values only where there is room.
  std::vector<std::pair<float, float>> taken;
  const auto label = [&](std::size_t value) {
    const scene::Style style{.size = 12.5f,
                             .color = value == chosen ? t.accent : t.ink2,
                             .weight = value == chosen ? 600 : 400,
                             .anchor = scene::Anchor::kMiddle};
    const float half = s.list().width(value_text(value), style) / 2 + 4, x = middle(box, value);
    for (const auto& [from, to] : taken) {
      if (x + half > from && x - half < to) return;
    }
    taken.emplace_back(x - half, x + half);
    s.list().text(x, y + 22, value_text(value), style);
  };
  label(chosen);
  label(0);
  label(last);
  for (std::size_t i = 1; i < last; ++i) label(i);
}

scene::Box around_number(const scene::Box& number) {
  return {number.x - 5, number.y - 1, number.w + 10, number.h + 2};
}

void draw_draggable(Surface& s, const scene::Box& number, bool lit) {
  if (lit) s.list().rect(around_number(number), 5, {.fill = s.t().select});
  const float y = number.bottom() - 1.5f;
  s.list().line({number.x, y}, {number.right(), y},
                {.stroke = s.t().accent, .width = 1.5f * s.t().line});
}

}  // namespace ui::drawing
