// Where the parts of the wall stand.
#pragma once

#include <cstddef>

#include "app/pictures/scene/display_list.h"

namespace wall {

struct Wishes {
  bool logs = false;
  bool alarm = false;  // a property is broken
  bool islands = false;
  std::size_t nodes = 5;
  float replaced = 0;  // see scene::room_for_replaced()
  bool tape = false;   // the foot is high enough for the tape
};

// In units of 1/16 em. A wall of 16:9 has about 940 x 528 of them.
struct Layout {
  scene::Box head, stage, foot, logs, alarm, words;  // an empty box is not shown
};
Layout layout_of(float w, float h, const Wishes& wishes);

}  // namespace wall
