// The state of demo mode, of the second window and of the lecturer's screen.
#pragma once

#include <imgui.h>
#include <cstddef>
#include <string>

#include "app/front_ends/window/features/lectures/projector.h"
#include "app/pictures/scene/display_list.h"

namespace ui {

struct DemoState {
  std::string title;              // the name of the last bookmark
  std::size_t place = 0, of = 0;  // that bookmark's number, and the total
  std::string note;               // text of the last `say`, until a later event is narrated
  double console = 0;             // seconds until the console hides again
  bool parts = false;             // ring, logs and tape stand instead of the class picture
  bool dark = false;              // the user has chosen the dark theme, also for that picture
};

struct HallState {
  bool frozen = false;  // the second window keeps its picture
  bool black = false;   // the second window and demo mode show nothing
  std::string hands;    // the typed counts of raised hands, one per answer
  bool bars = false;    // the class sees those counts as bars
  Projector projector = Projector::kNone;
  bool swap = false;  // the two windows are to swap their screens
  double hint = 0;    // seconds until the hint about F11 hides again
  // Where the lecturer points.
  struct Pointing {
    scene::Point at{};     // as shares of the picture's width and height
    ImVec2 mouse{};        // the same place in pixels
    double seconds = 0;    // until its mark hides again
    bool on_wall = false;  // the mouse is in the second window
  };
  Pointing pointing;
};

}  // namespace ui
