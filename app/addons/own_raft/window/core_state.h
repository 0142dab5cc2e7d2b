// The state of the dialog and the page for the user's own core.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "app/support/words/phrase.h"

namespace ui {

struct CoreState {
  // The text in the dialog's field, initially the last started command. It never runs unless the
  // user starts it.
  std::string command;
  bool go_on = true;                 // dialog option: continue the current run
  std::string find;                  // search text for the program's output
  std::uint64_t shown = 0;           // the current event when that output was last drawn
  std::set<std::uint64_t> unfolded;  // events whose lines are all shown
  std::string build, folder;         // the dialog's other fields
  // What CoreLoop does, and how its last round has ended.
  struct Loop {
    enum class Stage : std::uint8_t { kIdle, kBuilding, kPlaying, kBroken, kHolds, kFails };
    Stage stage = Stage::kIdle;
    words::Phrase title{}, detail{};
    std::vector<std::string> printed{};  // by a build or a start that has failed
  };
  Loop loop;
  // What the dialog "Debug this event" shows.
  struct Debugging {
    std::string written{}, debugger{}, command{}, vs_code{}, hint{};
    bool from_recording = false;  // the user has not typed the core's command
    std::string copied{};         // the name of the button that was pressed last
  };
  Debugging debugging;
  std::string watched;  // the folder in which a saved source starts a round; may be empty
};

}  // namespace ui
