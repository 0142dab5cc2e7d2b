// A Walk plays the history of a branch on a World. It repeats the recorded commands and compares
// digests. After the end of the branch it continues and records new digests.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "app/simulation/session/line.h"
#include "app/simulation/session/record_log.h"
#include "app/simulation/session/world.h"

namespace session {

class Walk {
 public:
  // `log` holds the line's recording. REQUIRES: `world` is a state that the line passes through.
  Walk(RecordLog& log, Line line, std::unique_ptr<World> world);

  World& world() { return *world_; }
  const World& world() const { return *world_; }
  const sim::Cluster& cluster() const { return world_->cluster(); }
  const Line& line() const { return line_; }
  sim::Position position() const { return world_->position(); }
  // True at the end of the recorded part, where the next event is new.
  bool at_tip() const;

  // The instant of the next event, recorded or new. Nullopt if there is none.
  std::optional<sim::Instant> next_instant() const;
  // Runs the next event. Returns false if there is none, or if the run differs from the recording.
  bool step();
  // Moves the clock to `at`. REQUIRES: next_instant() is not before `at`.
  void move_clock(sim::Instant at);
  // Runs and records a command at the end of the branch. After an error nothing has changed.
  Status act(const sim::Command& command, const RecordedCommand& recorded);
  // Switches to another branch that has the same past up to this position.
  void change_line(Line line);
  // Stores the current position and digest as the end of the branch.
  void end_here(Branch& branch) const;

  // How the run differs from the recording. Empty if it does not.
  const std::string& difference() const { return difference_; }
  // The last position at which the cluster's digest matched the recorded one.
  const std::optional<sim::Position>& agreed() const { return agreed_; }
  // The recorded command that the last step() ran. Nullopt if that step ran an event from the
  // cluster's queue instead.
  const std::optional<RecordedCommand>& repeated() const { return repeated_; }

 private:
  const RecordedCommand* next_command() const;
  void repeat(const RecordedCommand& recorded);
  void pass_digest_instants(sim::Instant at);
  DigestMark digest_here(bool at_end) const;
  void compare_digest(const DigestMark& recorded, bool at_end);
  void note_digest();
  void note_command();
  void check_end();
  void find_place();
  void differs(std::string_view how);

  RecordLog* log_;
  Line line_;
  std::unique_ptr<World> world_;
  std::size_t command_ = 0;  // the index in line_ of the next command
  std::size_t digest_ = 0;   // the index in line_ of the next digest
  sim::Instant digest_due_;
  std::string difference_;
  std::optional<sim::Position> agreed_;
  std::optional<RecordedCommand> repeated_;
};

}  // namespace session
