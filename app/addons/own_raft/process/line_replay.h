// Finds the lines that ran in the calls of a run. It repeats each node's calls in a process of its
// own, and asks for their lines there. It keeps all lines, so going back repeats nothing.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/addons/own_raft/process/line_report.h"
#include "app/addons/own_raft/process/pipeline.h"
#include "app/simulation/own_core/program.h"

namespace own {

struct CallLines {
  enum class Kind : std::uint8_t {
    kReported,
    kNotReported,  // the core names no lines
    kDiffers,      // it has answered `differs` in another way than in the run
    kNoProcess,    // it cannot be started, for the reason in `why`
  };
  Kind kind = Kind::kReported;
  LineReport report{};
  const Step* differs = nullptr;
  std::string why{};
};

class LineReplay {
 public:
  using Deadline = std::optional<std::chrono::steady_clock::time_point>;

  // REQUIRES: program->may_run().
  explicit LineReplay(std::shared_ptr<const Program> program);

  // Returns null if the deadline passes first. The work then goes on with the next call. The result
  // is valid until refresh().
  const CallLines* lines_of(const Step& step, Deadline deadline);
  // The same for the lines that the program names on standard error. Those in the recording may be
  // of an older build, so this repeats the calls, too.
  const CallLines* lines_printed_in(const Step& step, Deadline deadline);
  // Works a little on the calls whose lines are not known yet. Returns false if there are none.
  bool look_ahead();
  // Forgets all lines if the program or one of its source files has changed. Returns true if so.
  bool refresh();

 private:
  struct Replay {
    std::unique_ptr<Pipeline> process;
    std::vector<const Step*> path;  // from `start` on
    std::size_t sent = 0, answered = 0;
  };
  using Stamp = std::pair<std::uint64_t, std::uint64_t>;  // a file's time and size

  const CallLines* known(const Step& step) const;
  void keep(const Step& step, const CallLines* lines);
  const CallLines* kept_report(std::string lines);
  // Makes the path lead to `target`. That needs a new process if the old one has gone another way.
  void aim(Replay& replay, const Step& target);
  void work(Replay& replay, std::chrono::milliseconds most);
  // Ends the process. Its unanswered calls get `lines`.
  void give_up(Replay& replay, CallLines lines);
  void differ(Replay& replay);
  void watch_file(const std::string& path);

  std::shared_ptr<const Program> program_;
  std::vector<std::string> words_;
  std::map<raft::NodeId, Replay> replays_;
  std::vector<const CallLines*> by_place_;
  std::size_t looked_at_ = 0;  // all steps before this place are known
  // Most calls run the same lines as an earlier one. The key is their JSON.
  std::map<std::string, CallLines> reports_;
  std::deque<CallLines> lacks_;
  const CallLines* for_all_ = nullptr;  // set if the core names no lines at all
  std::map<std::string, Stamp> stamps_;

  struct Printing {
    std::optional<Process> process;
    const Step* at = nullptr;  // the last call that it has answered
  };
  std::map<raft::NodeId, Printing> printing_;
  std::map<const Step*, CallLines> printed_;
};

}  // namespace own
