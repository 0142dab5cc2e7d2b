#include "app/explaining/step/rerun.h"

#include <algorithm>

#include "app/simulation/session/world.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

// `cluster` is that of the copy.
template <class Copy>
bool play_next_on(const session::Session& session, Copy& copy, const sim::Cluster& cluster) {
  const session::RecordedCommand* const recorded = session.command_at(copy.position().events + 1);
  if (recorded == nullptr) {
    if (!cluster.has_next()) return false;
    copy.step();
    return true;
  }
  // Only a damaged recording has a command after an event that it lacks.
  if (cluster.has_next() && cluster.next_instant() < recorded->at.at) return false;
  const Result<sim::Command>& command = recorded->parsed();
  copy.advance_clock(recorded->at.at);
  return command && copy.execute(*command);
}

}  // namespace

bool play_next(const session::Session& session, sim::Cluster& copy) {
  return play_next_on(session, copy, copy);
}

bool play_next(const session::Session& session, session::World& copy) {
  return play_next_on(session, copy, copy.cluster());
}

bool may_play_next(const session::Session& session, const sim::Cluster& copy) {
  return copy.config().program == nullptr || copy.position().events < session.tip().events;
}

BranchId active_branch(const session::Session& session) {
  const session::Branch& branch = session.branch(session.active_branch());
  return {branch.name, branch.fork ? branch.fork->at : sim::Position{}};
}

Status Rerun::go_to(const session::Session& session, std::uint64_t events) {
  const sim::Cluster* const kept = session.checkpoint(events);
  if (kept == nullptr) {
    return Error{Code::kUnavailable,
                 words::tr("a run on plain files cannot be played again; use simulated disks")};
  }
  const BranchId branch = active_branch(session);
  const bool usable = copy_ && branch == branch_ && copy_->position().events <= events &&
                      copy_->position().events >= kept->position().events;
  if (!usable) copy_ = kept->clone();
  branch_ = branch;
  while (copy_->position().events < events) {
    if (play_next(session, *copy_)) continue;
    copy_.reset();
    return Error{Code::kCorruption,
                 words::tr("the run cannot be played again up to event {1}", events)};
  }
  return ok();
}

Status Rerun::go_before(const session::Session& session, sim::Instant at) {
  const std::uint64_t end = session.position().events;
  const sim::Cluster* kept = session.checkpoint(end);
  while (kept != nullptr && kept->position().at >= at && kept->position().events > 0)
    kept = session.checkpoint(kept->position().events - 1);
  std::uint64_t events = kept == nullptr ? 0 : kept->position().events;
  if (copy_ && active_branch(session) == branch_ && copy_->position().at < at)
    events = std::max(events, copy_->position().events);
  for (;; ++events) {
    RAFT_TRY(go_to(session, events));
    const session::RecordedCommand* const command = session.command_at(events + 1);
    if (events >= end || (command == nullptr && !copy_->has_next())) return ok();
    if ((command != nullptr ? command->at.at : copy_->next_instant()) >= at) return ok();
  }
}

}  // namespace step
