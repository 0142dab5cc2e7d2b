// A slider in the text of a lesson: its sentence, and below it what each value came to.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "app/front_ends/window/widgets/rich_text.h"
#include "app/pictures/scene/display_list.h"
#include "app/teaching/lesson/slider_work.h"

namespace ui {

class LessonRun;
struct PanelContext;

// Those of a lesson that were seen, in whatever language.
class LessonSliders {
 public:
  struct Slider {
    explicit Slider(const lesson::Slider& from) : work(from), at(from.at) {}
    lesson::SliderWork work;
    std::size_t at;           // the value at which it stands
    float held_at = 0;        // of the number in the sentence: where the mouse took it,
    std::size_t held_on = 0;  // and at which value
    bool held = false;
  };
  Slider& of(const lesson::Slider& slider);
  void finish();

 private:
  std::map<std::string, Slider> sliders_;  // by their rules
};

// In a box from its top on; returns where it ends.
float draw_slider(PanelContext& c, Surface& s, LessonRun& run, const lesson::Slider& slider,
                  scene::Box place, const ProseLook& look);
// For a picture, which does not wait: all runs of those that were seen. Null: no lesson.
void finish_sliders(LessonRun* run);

// Whether a key moves the slider that has the keyboard, and not time.
bool slider_takes(std::string_view focus, int key);

}  // namespace ui
