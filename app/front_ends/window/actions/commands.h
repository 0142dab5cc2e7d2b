// Commands to the run that is shown: those of buttons, menus and keys, and lines that are typed.
// What is refused stands in the console's line.
#pragma once

#include <string>
#include <vector>

#include "app/simulation/cluster/command.h"

namespace ui {

class Playback;
struct UiState;

class Commands {
 public:
  // Both must outlive it.
  Commands(UiState& state, Playback& playback) : state_(state), playback_(playback) {}
  void act(const sim::Command& command);
  // One after the other, up to the first that fails.
  void run(const std::vector<std::string>& lines);

  // Why nobody can act on what is shown; empty: one can.
  std::string why_not() const;

 private:
  void run_line(const std::string& line);
  bool go_back(const std::string& line);  // `back [N]`; false: it is another line
  std::string refusal_since(std::uint64_t before) const;

  UiState& state_;
  Playback& playback_;
};

}  // namespace ui
