// Nodes that run the user's own program: started by a person's word alone, let go on, built again,
// and waited for.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "app/simulation/own_core/program.h"
#include "app/simulation/session/own_program.h"
#include "raft/result.h"

namespace ui {

class Files;
struct UiState;

// What is shown while nothing else can happen.
struct Waiting {
  std::string what, more;
  std::string command;                    // of the program
  std::optional<std::uint64_t> permille;  // done; nullopt: nobody knows
};
// Shows it, and says whether to wait any longer.
using Wait = std::function<bool(const Waiting&)>;

class OwnCores {
 public:
  // All must outlive it. `wait` is asked every few hundredths of a second.
  OwnCores(session::Session& session, UiState& state, Files& files, Wait wait);

  // Whether nodes run one, and whether it may be asked something new.
  bool there() const;
  bool runs() const;

  // For a dialog: a new run of as many nodes with the same seed; or, with `go_on`, the run that is
  // there, from where its recording ends. Errors: what is wrong with the command, and what to do.
  Status begin(const std::string& command, bool go_on);
  // At the start of the window: nobody is asked what becomes of the run that is there.
  Status start(const std::string& command, std::uint64_t seed, std::uint64_t nodes);
  // Lets a run that was recorded with a program go on with this one.
  Status allow(const std::string& command);
  // Plays the run into the program as it is by now, up to again_at(). What goes wrong is told in
  // the console's line. REQUIRES: runs(), so that a person has seen the command.
  void build_again();

  // Each frame: whoever takes long is waited for where one sees it.
  void follow();

 private:
  void wait_for(own::Program& program) const;
  Status play_again();
  void remember(const std::string& command);

  session::Session& session_;
  UiState& state_;
  Files& files_;
  Wait wait_;
  std::weak_ptr<own::Program> followed_;
};

// Up to where a program that was built again is tried: the first difference, if one stands behind
// it, else here.
sim::Position again_at(const session::Session& session);

// Errors: no node came up, and why.
Status check_program(session::Session& started);

// Something new is asked for, and the program that would have to answer does not run.
bool lacks_program(const session::Session* session);
// The same, and all that is recorded has happened.
bool ends_here(const session::Session* session);

}  // namespace ui
