// Sends commands from buttons, menus, keys and the console to the shown run. Errors appear in the
// console's line.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/common/scripted_run.h"
#include "app/simulation/cluster/command.h"

namespace ui {

class Playback;
class ScriptedRun;
struct UiState;

class Commands {
 public:
  // The arguments must outlive this object.
  Commands(UiState& state, Playback& playback) : state_(state), playback_(playback) {}
  // Sets a callback that is called just before each command or statement.
  void watch(std::function<void()> before) { before_ = std::move(before); }
  // Sets the callback for lines that only the console has, such as `undo`. It returns false for
  // any other line.
  void take_words_with(std::function<bool(const std::string&)> take) {
    take_words_ = std::move(take);
  }
  // Sets the callback that returns the names which the class sees. Typed lines may use them.
  void take_names_from(std::function<std::vector<std::string>()> names) {
    names_ = std::move(names);
  }
  // In Step, commands become lines of this text. Call it before the first command.
  void write_into(ScriptedRun& scripting) { scripting_ = &scripting; }
  ScriptedRun& script() { return *scripting_; }
  void act(const sim::Command& command);
  // Runs the lines in order, and stops at the first one that fails.
  void run(const std::vector<std::string>& lines);

  // Returns why the user cannot act on the shown run, or an empty string if they can.
  std::string why_not() const;

 private:
  void run_line(const std::string& line);
  void run_statements(const std::string& line);
  std::string refusal_since(std::uint64_t before) const;

  UiState& state_;
  Playback& playback_;
  ScriptedRun* scripting_ = nullptr;
  std::function<void()> before_;
  std::function<bool(const std::string&)> take_words_;
  std::function<std::vector<std::string>()> names_;
};

}  // namespace ui
