#include "app/front_ends/window/features/lessons/panels/lesson_slider.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/common/panel_context.h"
#include "app/front_ends/window/features/lessons/drawings/slider_plot.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/keys.h"
#include "app/front_ends/window/widgets/rich_text.h"

namespace ui {
namespace {

using lesson::SentencePart;

constexpr std::string_view kSliderPrefix = "lesson.slider:";

class SliderView {
 public:
  SliderView(Column& column, LessonSliders::Slider& now, const lesson::Slider& slider)
      : column_(column),
        s_(column.surface()),
        slider_(slider),
        now_(now),
        plot_(slider, now.work),
        name_(std::string(kSliderPrefix) + std::to_string(slider.line)) {}

  void add_sentence(const scene::Style& style) {
    RichText text(column_, style);
    for (const SentencePart& part : slider_.sentence) {
      if (part.kind == SentencePart::Kind::kText) {
        text.add(part.span);
      } else if (part.kind == SentencePart::Kind::kValue) {
        text.add_number(plot_.value_text(now_.at), bold(colored(style, s_.t().accent)),
                        longest_value(), [this](const scene::Box& box) { drag_value(box); });
      } else {
        const bool counts = slider_.measures[part.measure].counts;
        text.add_number(plot_.result_text(part.measure, now_.at), bold(style),
                        counts ? std::to_string(slider_.runs) : "00.0");
      }
    }
    text.draw();
  }

  void add_plot() {
    column_.gap(Gap::kSmall);
    const scene::Box bars = column_.picture(plot_.bars_height());
    const scene::Box track = column_.picture(drawing::SliderPlot::kTrackHeight);
    const Touch on_bars = touch(name_ + ".columns", bars, false);
    const Touch on_track = touch(name_, track, true);
    if (on_bars.held || on_track.held) {
      go_to(plot_.value_at(track, s_.mouse().x));
      s_.gui().focus = name_;
    }
    if (on_track.focused) take_keys();
    plot_.draw_bars(s_, bars, now_.at);
    plot_.draw_track(s_, track, now_.at, on_bars.hovered || on_track.hovered || on_track.held);
  }

 private:
  std::string longest_value() const {
    std::string longest;
    for (const sim::Duration value : slider_.values) {
      if (sim::short_text(value).size() > longest.size()) longest = sim::short_text(value);
    }
    return longest;
  }

  Touch touch(const std::string& name, const scene::Box& box, bool focusable) {
    const Touch touch = s_.touch(name, box, true, focusable);
    if (touch.hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_ResizeEW);
    // Once the learner has moved the slider, the tooltip would only cover the results.
    if (s_.gui().focus == name_) return touch;
    s_.tip(name, touch,
           {tr("Move it and see what happens"),
            tr("With the mouse, or with the arrow keys. Each value was tried in {1} runs.",
               slider_.runs),
            ""});
    return touch;
  }

  // The learner can drag the number in the sentence to the left and right.
  void drag_value(const scene::Box& number) {
    constexpr float kDragPerValue = 14;
    const Touch on_number = touch(name_ + ".value", drawing::around_number(number), false);
    drawing::draw_draggable(s_, number, on_number.hovered || on_number.held);
    if (!on_number.held) return now_.drag.reset();
    if (!now_.drag) now_.drag = {s_.mouse().x, now_.at};
    go_to(static_cast<float>(now_.drag->at) + (s_.mouse().x - now_.drag->x) / kDragPerValue);
    s_.gui().focus = name_;
  }

  void take_keys() {
    const auto at = static_cast<float>(now_.at);
    if (key_pressed(key::kRight) || key_pressed(key::kUp)) go_to(at + 1);
    if (key_pressed(key::kLeft) || key_pressed(key::kDown)) go_to(at - 1);
    if (key_pressed(key::kHome)) go_to(0);
    if (key_pressed(key::kEnd)) go_to(static_cast<float>(slider_.values.size()));
  }

  void go_to(float value) {
    const float last = static_cast<float>(slider_.values.size() - 1);
    now_.at = static_cast<std::size_t>(std::lround(std::clamp(value, 0.0f, last)));
  }

  Column& column_;
  Surface& s_;
  const lesson::Slider& slider_;
  LessonSliders::Slider& now_;
  const drawing::SliderPlot plot_;
  const std::string name_;
};

}  // namespace

LessonSliders::Slider& LessonSliders::of(const lesson::Slider& slider) {
  return sliders_.try_emplace(slider.rules, slider).first->second;
}

void LessonSliders::finish() {
  for (auto& [rules, slider] : sliders_) slider.work.finish();
}

void add_slider(PanelContext& c, Column& column, LessonRun& run, const lesson::Slider& slider,
                const scene::Style& style) {
  if (!run.sliders) run.sliders = std::make_shared<LessonSliders>();
  LessonSliders::Slider& now = run.sliders->of(slider);
  now.work.follow(now.at);
  SliderView view(column, now, slider);
  column.gap(Gap::kSmall);
  view.add_sentence(style);
  if (now.work.error().empty()) {
    view.add_plot();
  } else {
    column.paragraph(now.work.error(), colored(column.type().body, column.theme().danger));
  }
  column.gap(Gap::kSmall);
  if (!now.is_judged) c.out.emplace_back(Unfinished{});
  if (now.work.done() && !std::exchange(now.is_judged, true) && !lesson::is_true(slider))
    run.outdated = lesson::find_outdated(run.walk().lesson(), true);
}

const presenting::SliderSample* slider_sample(LessonRun& run) {
  const lesson::Walkthrough& walk = run.walk();
  if (walk.sentence() == nullptr || !run.sliders || run.movement || run.away) return nullptr;
  for (std::size_t part = walk.shown_beat().first; part < walk.shown_parts(); ++part) {
    if (const auto* slider = std::get_if<lesson::Slider>(&walk.shown_step().parts[part])) {
      run.sliders->sample.follow(*slider, run.sliders->of(*slider).at);
      return &run.sliders->sample;
    }
  }
  return nullptr;
}

void finish_sliders(LessonRun* run) {
  if (run != nullptr && run->sliders) run->sliders->finish();
}

bool slider_takes(std::string_view focus, int key) {
  const bool moves = key == key::kLeft || key == key::kRight || key == key::kUp ||
                     key == key::kDown || key == key::kHome || key == key::kEnd;
  return moves && focus.starts_with(kSliderPrefix);
}

}  // namespace ui
