// Without the add-on own_raft, no trace opens, and Step shows no source of the user's.
#include "app/absent/absence.h"
#include "app/explaining/step/open_trace.h"
#include "app/explaining/step/own_lines.h"

namespace explain {

Result<std::unique_ptr<Trace>> open_trace(const std::string& path) {
  return Error{Code::kUnavailable, path + ": " + words::tr(absent::kOwnRaft)};
}

Result<std::unique_ptr<Trace>> trace_of_text(std::string_view /*text*/, const std::string& name) {
  return open_trace(name);
}

}  // namespace explain

namespace step {

struct LineFinder::State {};
LineFinder::LineFinder() = default;
LineFinder::LineFinder(LineFinder&&) noexcept = default;
LineFinder& LineFinder::operator=(LineFinder&&) noexcept = default;
LineFinder::~LineFinder() = default;
bool LineFinder::look_ahead(const session::Session& /*session*/) { return false; }
void LineFinder::wait_at_most(std::chrono::milliseconds /*most*/) {}

OwnLines LineFinder::latest(const session::Session& /*session*/, raft::NodeId /*node*/,
                            const std::string& /*folder*/, std::size_t /*rows*/, Blame /*blame*/) {
  return {.why = words::Phrase::of_key(absent::kOwnRaft).capitalised()};
}

}  // namespace step
