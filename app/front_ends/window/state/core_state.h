// The window's state for nodes that run the user's own program.
#pragma once

#include <cstdint>
#include <set>
#include <string>

namespace ui {

struct CoreState {
  // The text in the dialog's field, initially the last started command. It never runs unless the
  // user starts it.
  std::string command;
  std::string started;               // last started command; saved in the settings
  bool go_on = true;                 // dialog option: continue the current run
  bool asked = false;                // the last request needs the program, which is not running
  bool closed = false;               // the user closed the note about the first difference
  std::string find;                  // search text for the program's output
  std::uint64_t shown = 0;           // the event at which the list was last shown
  std::set<std::uint64_t> unfolded;  // events whose lines are all shown
};

}  // namespace ui
