// The actions of Watch.
#pragma once

#include <span>

#include "app/front_ends/window/common/action_names.h"

namespace ui {

namespace action {
inline constexpr Action kPlayPause{"session.play"};
inline constexpr Action kGoTo{"session.go_to"};
inline constexpr Action kNextDecision{"session.decision"};
inline constexpr Action kPreviousDecision{"session.decision_back"};
inline constexpr Action kToStart{"session.start"};
inline constexpr Action kToTip{"session.tip"};
inline constexpr Action kPreviousElection{"session.election_before"};
inline constexpr Action kNextElection{"session.election_behind"};
inline constexpr Action kCaption{"session.caption"};
inline constexpr Action kNextBranch{"session.next_branch"};
inline constexpr Action kFaults{"view.faults"};
inline constexpr Action kOptions{"session.options"};
inline constexpr Action kWhatIf{"session.what_if"};
inline constexpr Action kSearch{"session.search"};
inline constexpr Action kCompare{"session.compare"};
inline constexpr Action kFirstDifference{"compare.first"};
inline constexpr Action kSlower{"session.slower"};
inline constexpr Action kFaster{"session.faster"};
inline constexpr Action kSkipIdle{"session.skip_idle"};
inline constexpr Action kPropose{"session.propose"};
inline constexpr Action kHeal{"session.heal"};
inline constexpr Action kCrashOrRestart{"session.crash"};
inline constexpr Action kPauseOrResume{"session.pause"};
inline constexpr Action kCampaign{"session.campaign"};
inline constexpr Action kTransfer{"session.transfer"};
inline constexpr Action kCompactLog{"session.compact"};
inline constexpr Action kCutOff{"session.cut_off"};
inline constexpr Action kTimer{"node.timer"};
inline constexpr Action kForgetLeader{"node.forget_leader"};
inline constexpr Action kReadIndex{"node.read_index"};
inline constexpr Action kCrashBeforeSync{"node.crash_before_sync"};
inline constexpr Action kCrashAfterSync{"node.crash_after_sync"};
inline constexpr Action kCrashMidApply{"node.crash_mid_apply"};
inline constexpr Action kCrashLoseDisk{"node.crash_lose_disk"};
inline constexpr Action kDiskFull{"node.disk_full"};
inline constexpr Action kDiskWriteError{"node.disk_write_error"};
inline constexpr Action kDiskSyncError{"node.disk_sync_error"};
inline constexpr Action kDiskReadError{"node.disk_read_error"};
inline constexpr Action kDiskMisdirect{"node.disk_misdirect"};
inline constexpr Action kDiskLie{"node.disk_lie"};
inline constexpr Action kDiskRotEntry{"node.rot_entry"};
inline constexpr Action kDiskRotVote{"node.rot_vote"};
inline constexpr Action kDiskRotKey{"node.rot_key"};
inline constexpr Action kDiskOk{"node.disk_ok"};
inline constexpr Action kMakeVoter{"node.make_voter"};
inline constexpr Action kMakeLearner{"node.make_learner"};
inline constexpr Action kRemoveMember{"node.remove_member"};
inline constexpr Action kAddNode{"node.add_node"};
inline constexpr Action kMoreViews{"view.more"};
inline constexpr Action kRing{"view.ring"};
inline constexpr Action kSequence{"view.sequence"};
inline constexpr Action kBoth{"view.both"};
inline constexpr Action kHistory{"view.history"};
inline constexpr Action kInbox{"view.inbox"};
inline constexpr Action kNextMessage{"message.next"};
inline constexpr Action kPreviousMessage{"message.previous"};
inline constexpr Action kDeliver{"message.deliver"};
inline constexpr Action kDrop{"message.drop"};
inline constexpr Action kDuplicate{"message.duplicate"};
inline constexpr Action kDelay{"message.delay"};
inline constexpr Action kHoldLink{"message.hold"};
inline constexpr Action kFold{"view.fold"};
inline constexpr Action kAllMessages{"view.all_messages"};
inline constexpr Action kCause{"view.cause"};
inline constexpr Action kInspector{"view.inspector"};
inline constexpr Action kHeartbeatReplies{"view.heartbeat_replies"};
inline constexpr Action kDetails{"view.details"};
inline constexpr Action kLegend{"view.legend"};
}  // namespace action

std::span<const ActionInfo> watch_actions();

}  // namespace ui
