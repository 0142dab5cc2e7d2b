// The user's program, as all copies of a run share it: what it was asked so far and what it
// answered, and the processes in which it runs.
//
// A call stands behind the one before it in the same life of a node, so that the calls form trees.
// What a copy of the run asks again is answered from there, and no process is needed for it: moving
// through a recorded run starts none. The first new call does, and hands it the calls before.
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
  const Step* before = nullptr;  // null: a process begins with it
  std::size_t place = 0;         // in Program::steps()
  std::uint64_t number = 1;      // of the calls of its process
  std::uint64_t digest = 0;      // of all calls and answers up to it
  raft::NodeId node;
  std::string call;                  // a line of JSON
  std::string answer;                // likewise; empty: `failure`
  std::vector<std::string> printed;  // on standard error meanwhile
  // Why there is no answer, and the process ended. One clause.
  std::string failure;
  // The process was started anew for this call, and answered an earlier one in another way than
  // before: `failure` says which. The node can begin again from its disk.
  bool not_repeated = false;
  std::vector<const Step*> next;
};

// "call 14 (step)".
std::string call_name(const Step& step);
// Its first 200 bytes.
std::string shortened(const std::string& text);

class Program {
 public:
  // `command` as it was typed. Errors: those of split_command().
  static Result<std::shared_ptr<Program>> of_command(std::string command);
  // What a recording tells of one: nothing new can be asked.
  static std::shared_ptr<Program> of_recording(std::string command);

  const std::string& command() const { return command_; }
  bool may_run() const { return !words_.empty(); }
  // Only a person's own word makes it so: from now on new calls are asked of this command. Errors:
  // those of split_command().
  Status allow(std::string command);

  // Asks behind `before`; null: of a new process of the node. Never null. What cannot be asked,
  // since nothing may run, is not kept.
  const Step* ask(raft::NodeId node, const Step* before, std::string call);
  // The node has ended behind this call: so does its process, if it is there.
  void end(const Step* at);

  // In the order in which they were asked.
  const std::deque<Step>& steps() const { return steps_; }
  // The next one of a recording. REQUIRES: `before` is one of steps(), or null.
  void add_known(Step step) { add(std::move(step)); }

  // Asked while an answer takes long; empty: nobody is.
  void set_patience(Patience patience) { patience_ = std::move(patience); }

 private:
  struct Live {
    Process process;
    const Step* at = nullptr;  // the last call that it has answered
  };
  const Step* find(raft::NodeId node, const Step* before, std::string_view call) const;
  const Step* add(Step step);
  // A process of the node that stands behind `before`. Errors: why not.
  Result<Live*> live_at(raft::NodeId node, const Step* before, Step& asked);

  std::string command_;
  std::vector<std::string> words_;  // empty: it may not run
  std::deque<Step> steps_;
  std::map<std::string, const Step*, std::less<>> first_;  // by their calls
  std::map<raft::NodeId, Live> live_;
  Patience patience_;
};

}  // namespace own
