#include "app/simulation/decisions/snapshot_track.h"

#include "app/simulation/analysis/messages.h"

namespace decisions {

SnapshotStage SnapshotTrack::see(const Decision& decision) {
  using enum SnapshotStage;
  const auto is = [&decision](AnyRule rule) { return decision.rule == rule; };
  const raft::NodeId node = decision.who.node;
  if (is(WorldRule::kHasMadeSnapshot)) return node == maker_ ? kMade : kNone;
  if (is(kv::Rule::kMakesSnapshot)) {
    // An own core reports no need, so only the reply that it handles names the receiver.
    if (maker_ == raft::kNoNode && decision.peer == receiver_) maker_ = node;
    return node == maker_ ? kStarted : kNone;
  }
  if (const bool needs = is(raft::Rule::kNeedsSnapshot);
      decision.peer == receiver_ && (needs || is(WorldRule::kSendsSnapshot))) {
    maker_ = needs ? node : raft::kNoNode;
    return needs ? kNeeded : kSent;
  }
  if (decision.peer == receiver_ && is(WorldRule::kStopsSendingSnapshot)) return kGivenUp;
  const bool is_chunk = decision.letter.type.starts_with("snapshot");
  const bool arrives = is_chunk && !analysis::is_reply_type(decision.letter.type) &&
                       decision.letter.to.node == receiver_;
  if (arrives && is_loss(decision)) return kLost;
  if (node != receiver_) return is_chunk && decision.peer == receiver_ ? kOther : kNone;
  if (is(kv::Rule::kStoresChunk)) return kReceived;
  if (is(raft::Rule::kInstallsSnapshot) || is(WorldRule::kShowsSnapshot)) return kInstalled;
  if (saves_snapshot(decision)) return kSaved;
  const Effect& effect = decision.effect();
  if (effect.outcome == Outcome::kIgnores && effect.blocks.has_any(ValueKind::kFirst) &&
      !is(kv::Rule::kCompactedAlready))
    return kSkipped;
  if (effect.outcome == Outcome::kRefuses && (arrives || is(kv::Rule::kSnapshotDamaged)))
    return kRefused;
  return arrives || is(WorldRule::kPlacesSnapshot) ? kOther : kNone;
}

}  // namespace decisions
