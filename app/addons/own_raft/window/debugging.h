// Takes an event of the student's own core or lab to a debugger.
#pragma once

#include <string>

#include "raft/result.h"
#include "raft/types.h"

namespace explain {
class TraceRun;
}
namespace session {
class Session;
}

namespace ui {

struct UiState;

// Writes the node's calls up to the latest event into a new file, and opens the dialog with the
// debugger's command. Errors: those of step::calls_until_latest(), and of writing the file.
Status debug_event(const session::Session& session, raft::NodeId node, UiState& state);

// Opens that dialog for the latest event of a lab's trace, if step::way_to_lab_debugger() has a
// way.
void debug_event(const explain::TraceRun& trace, UiState& state);

}  // namespace ui
