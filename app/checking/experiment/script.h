// A run as a list of timed commands, so that it can be played again without some of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "app/simulation/session/recording.h"

namespace experiment {

// The moment after all events before `at`, and after so many events at `at`. Commands do not count
// as events here, so leaving one out moves no other.
struct When {
  sim::Instant at{};
  std::uint64_t events = 0;
};

struct Step {
  sim::Position given{};  // just before the command in the original run. It identifies the step
  When when{};
  sim::Command command{};
  // The rest is for a command about a message. From `earliest` on, no other message of that kind
  // arrives on its link. So the command may come early, if the message would be gone otherwise.
  std::optional<sim::Instant> earliest{};
  // For a client's message: `given.events` of the request, whose client may get another number.
  std::optional<std::uint64_t> request{};
};
using Steps = std::vector<Step>;

struct Script {
  sim::ClusterConfig config{};
  std::shared_ptr<const session::DiskImages> disk_images{};
  Steps steps{};
  When end{};
  // True for the script of a recording: When::events then counts all events since the boot, and
  // messages may have numbers. Replay::played() turns it into a script that can be changed.
  bool original = false;
};

// Returns the active branch up to `end`. Errors: that of a line that does not parse.
Result<Script> script_of(const session::Recording& recording, const sim::Position& end);

// True if Raft promises nothing after the command: a mistake is on, or a disk loses stored data.
bool breaks_assumptions(const sim::Command& command);
// True for the faults that make a disk lose or change what it has confirmed.
bool damages_data(sim::DiskFaultKind fault);
bool loses_disk(const sim::Command& command);
// Returns the mistake that the command switches on.
std::optional<raft::Mistake> mistake_of(const sim::Command& command);

}  // namespace experiment
