// The state of demo mode, of the second window and of the lecturer's screen.
#pragma once

#include <imgui.h>
#include <cstddef>
#include <string>
#include <utility>

#include "app/front_ends/window/features/lectures/projector.h"
#include "app/pictures/scene/display_list.h"

namespace ui {

struct DemoState {
  std::string title;              // the name of the last bookmark
  std::size_t place = 0, of = 0;  // that bookmark's number, and the total
  std::string note;               // text of the last `say`, until a later event is narrated
  double console = 0;             // seconds until the console hides again
  bool parts = false;             // ring, logs and tape stand instead of the class picture
  bool buttons = false;           // the buttons at the top edge were shown in the last frame
  bool dark = false;              // the user has chosen the dark theme, also for that picture
};

// The list of lessons that F2 opens in a lecture.
struct DetourList {
  bool open = false;
  bool fresh = false;  // its field takes the keyboard in the next frame
  std::string words{};
  std::string unfolded{};  // the path of the lesson whose steps are listed
  std::size_t chosen = 0;  // the row that Enter shows
  bool reveals = false;    // the list scrolls to that row
};

struct HallState {
  bool frozen = false;  // the second window keeps its picture
  bool black = false;   // the second window and demo mode show nothing
  std::string hands;    // the typed counts of raised hands, one per answer
  bool bars = false;    // the class sees those counts as bars
  Projector projector = Projector::kNone;
  bool swap = false;  // the two windows are to swap their screens
  // If the lecture fills the only screen, the class sees no notices. It sees only this short reply
  // to a key or click that has done nothing else, for `hint` more seconds.
  std::string reply;
  double hint = 0;
  void reply_with(std::string text) {
    constexpr double kStays = 4;
    reply = std::move(text);
    hint = kStays;
  }
  DetourList detours;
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
