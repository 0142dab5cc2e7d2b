// What the window remembers of nodes that run the user's own program.
#pragma once

#include <cstdint>
#include <set>
#include <string>

namespace ui {

struct CoreState {
  // As it stands in the dialog; at first the last one that was started. Nothing is ever started
  // from here by itself.
  std::string command;
  std::string started;               // kept for the next start of the window
  bool go_on = true;                 // of a dialog: with what is there, instead of something new
  bool asked = false;                // for something new, which the program would have to answer
  bool closed = false;               // the sentence about the first difference
  std::string find;                  // among the lines that were printed
  std::uint64_t shown = 0;           // the event at which the list was looked at last
  std::set<std::uint64_t> unfolded;  // events whose lines are all shown
};

}  // namespace ui
