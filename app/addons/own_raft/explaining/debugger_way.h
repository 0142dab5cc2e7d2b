// The way to an event of the user's own core in a debugger (docs/own-core.md).
#pragma once

#include <string>
#include <vector>

#include "app/explaining/step/shell_line.h"
#include "app/simulation/session/session.h"
#include "app/support/words/phrase.h"

namespace step {

// Returns the nodes whose programs the latest event has called.
Result<std::vector<raft::NodeId>> nodes_called(const session::Session& session);

// Returns the calls that the node's process has got, from its `start` to the latest event, one on
// a line. The last has "stop":true. Errors: kNotFound if the event has made no call at the node.
Result<std::string> calls_until_latest(const session::Session& session, raft::NodeId node);

struct DebuggerWay {
  std::string debugger{};  // "pdb", "Delve" or "gdb"
  std::string command{};   // for a terminal
  std::string vs_code{};   // the text of a launch.json; may be empty
  words::Phrase hint{};    // what the user will see, or must do first
};
// `command` starts the core, and `calls` is the path of its file of calls.
DebuggerWay way_to_debugger(const std::string& command, const std::string& calls);

}  // namespace step
