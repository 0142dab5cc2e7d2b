// Spreads prose that was written for a reader over several presses, so that a hall can read it.
#pragma once

#include "app/teaching/lesson/outline/outline.h"

namespace story {

// Afterwards no scene has more than about four lines of prose. The added scenes keep the picture.
void split_long_prose(Outline& outline);

}  // namespace story
