// Draws a finished picture at another size.
#pragma once

#include <cstdint>

#include "app/pictures/scene/display_list.h"

namespace ui::drawing {

enum class Texts : std::uint8_t { kKept, kLeftOut };

// The point (0, 0) of `from` comes to lie at `corner`.
void copy_scaled(const scene::DisplayList& from, scene::Point corner, float scale, Texts texts,
                 scene::DisplayList& to);

}  // namespace ui::drawing
