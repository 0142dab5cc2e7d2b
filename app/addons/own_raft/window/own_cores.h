// Manages the user's own Raft program, which the nodes can run instead of the built-in core. A
// program starts only when the user asks for that.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/state/waiting.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "raft/result.h"

namespace ui {

class Files;
struct UiState;

class OwnCores {
 public:
  // The references must outlive this object. During a wait, `wait` is called every few hundredths
  // of a second.
  OwnCores(session::Session& session, UiState& state, Files& files, Wait wait);

  // there() is true if the run uses a program. runs() is true if the user has also allowed that
  // program to run.
  bool there() const;
  bool runs() const;

  // Handles the dialog's start button by starting a new run with the same seed and number of nodes.
  // With `go_on`, continues the current run from the end of its recording instead. Errors explain
  // what is wrong with the command and how to fix it.
  Status begin(const std::string& command, bool go_on);
  // Starts a new run without asking about unsaved changes, as when the window opens.
  Status start(const std::string& command, std::uint64_t seed, std::uint64_t nodes);
  // Allows the program `command` to continue the current run. Fails if the run was recorded with
  // the built-in core.
  Status allow(const std::string& command);

  // Call once per frame. When the run has a new program, sets up the waiting screen for it.
  void follow();

  // Lets the user cancel each long wait for this program.
  void wait_for(own::Program& program) const;
  void remember(const std::string& command);

 private:
  session::Session& session_;
  UiState& state_;
  Files& files_;
  Wait wait_;
  std::weak_ptr<own::Program> followed_;
};

}  // namespace ui
