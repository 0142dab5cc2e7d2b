// Applies our colours to the few things that ImGui still draws itself: typed text, selection and
// caret.
#pragma once

#include "app/pictures/scene/theme.h"

namespace ui {

void apply_style(const scene::Theme& theme, float pixels_per_unit);

}  // namespace ui
