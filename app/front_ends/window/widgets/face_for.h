// Which face has the letters of a text.
#pragma once

#include <string_view>

#include "app/pictures/scene/display_list.h"

namespace ui {

// The even face has Chinese in the sizes of the console and of tables alone; in larger ones, such
// as those of the logs, a text with Chinese stands in the other face.
scene::Face face_for(std::string_view text, scene::Face face, float size);

}  // namespace ui
