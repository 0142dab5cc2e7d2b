// One of the runs behind a slider's value, for the big picture beside a beat.
#pragma once

#include <cstddef>
#include <string>

#include "app/pictures/signs/needs.h"
#include "app/teaching/lesson/lesson.h"

namespace presenting {

class SliderSample {
 public:
  // Plays a run with Slider::values[value] to its end, unless it has that one already.
  void follow(const lesson::Slider& slider, std::size_t value);

  const picture::Content& content() const { return content_; }
  const picture::Needs& needs() const { return needs_; }
  // "One run with the slider at 10"
  const std::string& caption() const { return caption_; }

 private:
  std::string rules_, caption_;
  picture::Content content_;
  picture::Needs needs_;
};

}  // namespace presenting
