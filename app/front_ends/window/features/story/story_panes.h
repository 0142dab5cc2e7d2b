// The state of Story's panes.
#pragma once

#include <string>

namespace ui {

struct StoryPanes {
  bool steps = true;   // in a small window, the one pane shows the steps, not the questions
  std::string handle;  // the name of the handle on the tape that is being dragged
};

}  // namespace ui
