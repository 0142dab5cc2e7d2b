// Sends commands from buttons, menus, keys and the console to the shown run. Errors appear in the
// console's line.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/cluster/command.h"

namespace ui {

enum class Action : std::uint8_t;
class Asking;
class Playback;
class Scripting;
struct UiState;

class Commands {
 public:
  // The arguments must outlive this object.
  Commands(UiState& state, Playback& playback, Asking& asking)
      : state_(state), playback_(playback), asking_(asking) {}
  // Sets a callback that is called just before each command or statement.
  void watch(std::function<void()> before) { before_ = std::move(before); }
  // Sets the callback for lines that stand for an action of the window, such as `undo`.
  void perform_with(std::function<void(Action)> perform) { perform_ = std::move(perform); }
  // Sets the callback that returns the names which the class sees. Typed lines may use them.
  void take_names_from(std::function<std::vector<std::string>()> names) {
    names_ = std::move(names);
  }
  // In Step, commands become lines of this text. Call it before the first command.
  void write_into(Scripting& scripting) { scripting_ = &scripting; }
  void act(const sim::Command& command);
  // Runs the lines in order, and stops at the first one that fails.
  void run(const std::vector<std::string>& lines);

  // Returns why the user cannot act on the shown run, or an empty string if they can.
  std::string why_not() const;

 private:
  void run_line(const std::string& line);
  void run_statements(const std::string& line);
  // These are in console_words.cc. They handle the lines that only the console has, and return
  // false for any other line.
  bool run_console_words(const std::string& line);
  bool go_back(const std::vector<std::string>& typed);
  bool ask(const std::string& line, const std::vector<std::string>& typed);
  bool help(const std::vector<std::string>& typed);
  bool show(const std::vector<std::string>& typed);
  bool press(const std::vector<std::string>& typed);
  std::string refusal_since(std::uint64_t before) const;

  UiState& state_;
  Playback& playback_;
  Asking& asking_;
  Scripting* scripting_ = nullptr;
  std::function<void()> before_;
  std::function<void(Action)> perform_;
  std::function<std::vector<std::string>()> names_;
};

}  // namespace ui
