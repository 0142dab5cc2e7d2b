// Painting the glyphs of all fonts takes longer than most tests. So a test window measures them,
// and draws each as a box, until a test asks for a picture.
#pragma once

#include <imgui.h>

namespace ui {

// Decides how the atlas is built from now on. From ImGui 1.92 on, glyphs are always painted.
void paint_glyphs_in(ImFontAtlas& atlas, bool painted);

}  // namespace ui
