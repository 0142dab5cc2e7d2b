// Chooses a font face that has all the characters of a text.
#pragma once

#include <string_view>

#include "app/pictures/scene/display_list.h"

namespace ui {

// The monospace face has Chinese only in the small sizes of the console and tables. A larger text
// with Chinese, as in the logs, uses the sans face instead.
scene::Face face_for(std::string_view text, scene::Face face, float size);

}  // namespace ui
