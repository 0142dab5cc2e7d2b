// Fits the label of a log entry or of a stored value, such as "x=1", into a card.
#pragma once

#include <string>

#include "app/pictures/scene/display_list.h"

namespace scene {

// Estimates the width of a label in the font of fixed width.
float label_width(const std::string& label, float size);
// Shortens a label to fit `room`. It cuts the key before it cuts the value, as in "c…=green".
std::string fitted_label(const TextMeasure& measure, const std::string& words, float room,
                         const Style& style);

}  // namespace scene
