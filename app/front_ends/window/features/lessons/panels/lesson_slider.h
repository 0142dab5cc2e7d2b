// A slider in a lesson: a sentence with numbers, and below it the results for each value.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "app/front_ends/window/widgets/column.h"
#include "app/presenting/for_student/slider_sample.h"
#include "app/teaching/lesson/slider_work.h"

namespace ui {

class LessonRun;
struct PanelContext;

// The state of the sliders that a lesson has shown. A change of language keeps this state.
class LessonSliders {
 public:
  struct Slider {
    explicit Slider(const lesson::Slider& from) : work(from), at(from.at) {}
    lesson::SliderWork work;
    std::size_t at;  // the index of the chosen value
    // A drag of the number in the sentence.
    struct Drag {
      float x;         // where the drag began
      std::size_t at;  // the chosen value at that time
    };
    std::optional<Drag> drag;
    bool is_judged = false;  // its results were compared with its claims
  };
  Slider& of(const lesson::Slider& slider);
  void finish();
  presenting::SliderSample sample;

 private:
  std::map<std::string, Slider> sliders_;  // by lesson::Slider::rules
};

void add_slider(PanelContext& c, Column& column, LessonRun& run, const lesson::Slider& slider,
                const scene::Style& style);
// Returns a run with the chosen value, or null unless the shown beat has a slider.
const presenting::SliderSample* slider_sample(LessonRun& run);
// Computes all results of the sliders at once, for a screenshot. `run` may be null.
void finish_sliders(LessonRun* run);

// True if a focused slider uses this key. The key then does not step through the run.
bool slider_takes(std::string_view focus, int key);

}  // namespace ui
