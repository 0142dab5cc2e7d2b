// The parts of the lecturer's screen that draw_lecturer_screen() puts below the pictures.
#pragma once

#include "app/front_ends/window/common/panels.h"

namespace presenting {
class Lecture;
}

namespace ui {

// The class picture's bar. Here it stands below the picture, and does not fade.
void draw_lecture_bar(PanelContext& c, const scene::Box& box);

// `lecture` is null if the class sees something without a script.
// Back and the main button.
void draw_lecture_buttons(PanelContext& c, const scene::Box& box, presenting::Lecture* lecture);
// The console, the speed of free play, or the class's votes.
void draw_lecture_status(PanelContext& c, const scene::Box& box,
                         const presenting::Lecture* lecture);
// A card for each scene. The present one has a dot for each press. A detour has the way back
// instead.
void draw_lecture_scenes(PanelContext& c, const scene::Box& box,
                         const presenting::Lecture& lecture);

}  // namespace ui
