// Holds the processes of the user's program, and all its calls and answers so far. All copies of a
// run share one Program.
//
// Each call points to the previous call of the same process, so the calls form trees. A repeated
// call is answered from the tree, so moving through a recorded run starts no process. The first new
// call starts a process and replays the earlier calls to it.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/own_core/process.h"
#include "raft/result.h"
#include "raft/types.h"

namespace own {

struct Step {
  const Step* before = nullptr;  // null for the first call of a process
  std::size_t place = 0;         // its index in Program::steps()
  std::uint64_t number = 1;      // its position among the calls to its process, from 1
  std::uint64_t digest = 0;      // a hash of all calls and answers up to this one
  raft::NodeId node;
  std::string call;                  // a line of JSON
  std::string answer;                // a line of JSON; empty after a failure
  std::vector<std::string> printed;  // standard error during the call
  // Why the process ended without an answer, as one clause.
  std::string failure;
  // True if a new process, replaying the calls before this one, answered one of them differently.
  // `failure` names that call. The node can restart from its disk.
  bool not_repeated = false;
  std::vector<const Step*> next;
};

// Returns a name such as "call 14 (step)".
std::string call_name(const Step& step);
// Cuts a text that is longer than 200 bytes, and appends "…" to it.
std::string shortened(const std::string& text);

class Program {
 public:
  // `command` is the command line that the user typed. Errors: those of split_command().
  static Result<std::shared_ptr<Program>> of_command(std::string command);
  // Creates a program from a recording. It can only repeat recorded answers.
  static std::shared_ptr<Program> of_recording(std::string command);

  const std::string& command() const { return command_; }
  bool may_run() const { return !words_.empty(); }
  // Allows starting `command` for calls that are not recorded. Call it only on the user's explicit
  // request. Errors: the same as for split_command().
  Status allow(std::string command);

  // Makes the call that follows `before`, or the first call of a new process if `before` is null.
  // Never returns null. If the program may not run, it returns a failed step without storing it.
  const Step* ask(raft::NodeId node, const Step* before, std::string call);
  // Ends the process whose last call was `at`, if there is one. Call it when the node stops.
  void end(const Step* at);

  // Returns all calls, oldest first.
  const std::deque<Step>& steps() const { return steps_; }
  // Adds the next step of a recording. REQUIRES: step.before is null or one of steps().
  void add_known(Step step) { add(std::move(step)); }

  // `patience` is called regularly during the wait for an answer. It may be empty.
  void set_patience(Patience patience) { patience_ = std::move(patience); }

 private:
  struct Live {
    Process process;
    const Step* at = nullptr;  // the last call that the process has answered
  };
  const Step* find(raft::NodeId node, const Step* before, std::string_view call) const;
  const Step* add(Step step);
  // Returns a process that has answered all calls up to `before`. Starts one if necessary.
  Result<Live*> live_at(raft::NodeId node, const Step* before, Step& asked);

  std::string command_;
  std::vector<std::string> words_;  // empty if the program may not run
  std::deque<Step> steps_;
  // The first step of each process. The key is the text of its call.
  std::map<std::string, const Step*, std::less<>> first_;
  std::map<raft::NodeId, Live> live_;
  Patience patience_;
};

}  // namespace own
