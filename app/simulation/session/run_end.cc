#include "app/simulation/session/run_end.h"

namespace session {
namespace {

// Returns false if the recorded event is impossible.
bool repeat_next_event(const Session& session, sim::Cluster& cluster) {
  const RecordedCommand* recorded = session.command_at(cluster.position().events + 1);
  if (recorded == nullptr) {
    if (!cluster.has_next()) return false;
    cluster.step();
    return true;
  }
  if (cluster.has_next() && cluster.next_instant() < recorded->at.at) return false;
  cluster.advance_clock(recorded->at.at);
  const Result<sim::Command>& command = recorded->parsed();
  return command && cluster.execute(*command);
}

}  // namespace

EndMark end_mark_of(const Session& session) {
  return {session.active_branch(), session.tip().events, session.work()};
}

Result<const sim::Cluster*> RunEnd::find(const Session& session, std::uint64_t events) {
  const EndMark end = end_mark_of(session);
  if (end != goal_) replayed_.reset();
  goal_ = end;
  if (session.position().events == end.events) return &session.cluster();
  if (!replayed_) replayed_ = session.checkpoint(end.events)->clone();
  for (; replayed_->position().events < end.events; --events) {
    if (events == 0) return static_cast<const sim::Cluster*>(nullptr);
    if (!repeat_next_event(session, *replayed_))
      return Error{Code::kCorruption, "the replay differs from the recording"};
  }
  return static_cast<const sim::Cluster*>(&*replayed_);
}

}  // namespace session
