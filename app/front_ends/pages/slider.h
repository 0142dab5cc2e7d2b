// A lesson's slider on a web page. The page holds the results for all values.
#pragma once

#include <string>

#include "app/teaching/lesson/slider.h"

namespace pages {

// Plays all runs of the slider. Errors: those of lesson::play_all().
Result<std::string> slider_html(const lesson::Slider& slider);

}  // namespace pages
