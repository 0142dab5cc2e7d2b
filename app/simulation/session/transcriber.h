// Turns the active branch of a recording into the statements of a scenario. It replays the branch,
// because only a replay shows how many events a `step` needs. It can follow a branch that grows.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "app/simulation/session/execution.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/world.h"

namespace session {

// Returns the lines that come before the first statement.
std::string scenario_head(const Recording& recording, const std::string& images_folder);

class Transcriber {
 public:
  // Receives the statement with this number, counted from 0, when world() has just run it. It
  // replaces that statement and all later ones. Only a `tick` or `step` at the end is ever
  // replaced.
  using Write = std::function<void(std::size_t number, const scenario::Statement&)>;

  // Writes what follows `world`, which is a state that the branch passes through.
  Transcriber(std::unique_ptr<World> world, Write write);

  // Replays up to `end`. `marks` are those to write, and may only grow at their end between calls.
  // Returns false if it has paused. Errors: kCorruption if the replay differs.
  Result<bool> follow(const Line& line, const std::vector<Mark>& marks, const sim::Position& end,
                      const More& more);
  // False if the replay has gone too far to write the waits that end at this position.
  bool can_reach(const sim::Position& to) const;

  World& world() { return *world_; }
  std::size_t marks_written() const { return marks_; }
  // The expected violations. They go after all statements, because a violation may come after the
  // mark that expects it.
  const std::vector<std::string>& expectations() const { return expectations_; }

 private:
  Result<bool> wait_until(const sim::Position& to, const More& more);
  void write(scenario::Statement::What what);
  Status act(const RecordedCommand& command);
  void mark(const Mark& mark);

  std::unique_ptr<World> world_;
  Write write_;
  std::size_t marks_ = 0;
  std::vector<std::string> expectations_;
  // The waits after the last command or mark are written again when the branch grows.
  std::size_t written_ = 0, before_waits_ = 0;  // numbers of statements
  sim::Instant tick_from_;
  sim::Position step_from_;
  std::uint64_t steps_written_ = 0;
};

// Returns a copy of the session's last checkpoint up to `at`. Null if it runs on plain files.
std::unique_ptr<World> world_before(const Session& session, const sim::Position& at);

}  // namespace session
