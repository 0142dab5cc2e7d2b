// Sends commands from buttons, menus, keys and the console to the shown run. Errors appear in the
// console's line.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/cluster/command.h"

namespace ui {

class Asking;
class Playback;
struct UiState;

class Commands {
 public:
  // The arguments must outlive this object.
  Commands(UiState& state, Playback& playback, Asking& asking)
      : state_(state), playback_(playback), asking_(asking) {}
  // Sets a callback that is called just before each command or statement.
  void watch(std::function<void()> before) { before_ = std::move(before); }
  void act(const sim::Command& command);
  // Runs the lines in order, and stops at the first one that fails.
  void run(const std::vector<std::string>& lines);

  // Returns why the user cannot act on the shown run, or an empty string if they can.
  std::string why_not() const;

 private:
  void run_line(const std::string& line);
  bool go_back(const std::string& line);  // handles `back [N]`; false for any other line
  bool ask(const std::string& line);      // handles `why QUESTION`; false for any other line
  std::string refusal_since(std::uint64_t before) const;

  UiState& state_;
  Playback& playback_;
  Asking& asking_;
  std::function<void()> before_;
};

}  // namespace ui
