// The chart of a lesson's slider: a row of bars for each result, and below them the track.
#pragma once

#include <string>

#include "app/front_ends/window/widgets/gui.h"
#include "app/teaching/lesson/slider_work.h"

namespace ui::drawing {

// A `value` is an index into the slider's values.
class SliderPlot {
 public:
  static constexpr float kTrackHeight = 38;

  SliderPlot(const lesson::Slider& slider, const lesson::SliderWork& work)
      : slider_(slider), work_(work) {}

  std::string value_text(std::size_t value) const;
  // Returns the result as text, or "…" while the runs for this value are unfinished.
  std::string result_text(std::size_t measure, std::size_t value) const;
  float bars_height() const;
  // Converts `x` to an index into the slider's values. The index is neither rounded nor clamped.
  float value_at(const scene::Box& box, float x) const;

  void draw_bars(Surface& s, const scene::Box& box, std::size_t chosen) const;
  void draw_track(Surface& s, const scene::Box& box, std::size_t chosen, bool lit) const;

 private:
  float step(const scene::Box& box) const;
  float middle(const scene::Box& box, std::size_t value) const;
  void draw_measure(Surface& s, const scene::Box& box, std::size_t measure,
                    std::size_t chosen) const;

  const lesson::Slider& slider_;
  const lesson::SliderWork& work_;
};

// The area around a number in the slider's sentence in which the mouse can start a drag.
scene::Box around_number(const scene::Box& number);
// Underlines a draggable number, and highlights it if `lit`.
void draw_draggable(Surface& s, const scene::Box& number, bool lit);

}  // namespace ui::drawing
