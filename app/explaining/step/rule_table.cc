// Each rule of raft/rule_check.h and kv/watcher.h in words.
#include <array>

#include "app/explaining/step/rules.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using words::tr_later;

constexpr Effect kGoesOn{};
constexpr Effect waits(int rank) { return {Outcome::kWaits, rank}; }
constexpr Effect ignores(int rank) { return {Outcome::kIgnores, rank}; }
constexpr Effect accepts(int rank) { return {Outcome::kAccepts, rank}; }
constexpr Effect acts(int rank) { return {Outcome::kActs, rank}; }
constexpr Effect kRefusal{Outcome::kRefuses, 7};
constexpr Effect kHalt{Outcome::kHalts, 9};

constexpr std::string_view kFigure2 = "figure 2";

// A rule's first two members. The name lets source_of() find its line.
#define OF_CORE(name) raft::Rule::name, #name
#define OF_SERVER(name) kv::Rule::name, #name

// The ranks: 1 for routine, 2 for a step on the way, 3 to 6 for results of growing weight, and from
// 7 on for whatever ends the handling.
// clang-format off
constexpr auto kRules = [] {
  using enum RuleListing;
  return std::to_array<RuleInfo>({
    {OF_CORE(kImpossibleMessage), kIfYes, tr_later("From a stranger, or contradictory? Then drop it."), ignores(7)},
    {OF_CORE(kAnyMessageResetsTimer), kDeed, tr_later("Reset the election timer on any message."), kGoesOn},
    {OF_CORE(kLeaderRecentlyHeard), kAlways, tr_later("Heard from a leader lately? Then ignore it."), ignores(7), kGoesOn, "thesis 4.2.3", "",
     tr_later("Figure 2 would take the higher term. Check-quorum protects a working leader.")},
    {OF_CORE(kTermNotStarted), kIfYes, tr_later("A pre-vote for a later term? Then keep the term."), kGoesOn, kGoesOn, "thesis 9.6"},
    {OF_CORE(kHigherTerm), kAlways, tr_later("A higher term? Then take it and follow."), acts(2), kGoesOn, kFigure2},
    {OF_CORE(kOlderTerm), kAlways, tr_later("An older term? Then do not act on it."), kGoesOn, kGoesOn, kFigure2, "1"},
    {OF_CORE(kAnswersOlderTerm), kDeed, tr_later("Answer with the newer term."), kRefusal, kGoesOn, kFigure2},
    {OF_CORE(kIgnoresOlderTerm), kDeed, tr_later("Ignore the message."), ignores(7), kGoesOn, "§5.1", "",
     tr_later("Figure 2 refuses such a request. This core does so only with answer-old-terms.")},

    {OF_CORE(kElectionTimeout), kAlways, tr_later("Has the election timer run out?"), acts(6), waits(1), kFigure2},
    {OF_CORE(kTimeoutWithoutRight), kIfYes, tr_later("May this node not lead? Then keep waiting."), waits(7)},
    {OF_CORE(kTermNotStored), kIfYes, tr_later("Is its term not on the disk yet? Then keep waiting."), waits(7)},
    {OF_CORE(kLacksCommitted), kIfYes, tr_later("Does its log lack a committed entry? Then keep waiting."), waits(7), kGoesOn, "§5.4.1"},
    {OF_CORE(kQuorumLost), kAlways, tr_later("No word from a majority? Then step down."), acts(7), kGoesOn, "thesis 6.2"},
    {OF_CORE(kTransferTimeout), kIfYes, tr_later("Has a transfer taken too long? Then abort it."), acts(5), kGoesOn, "thesis 3.10"},
    {OF_CORE(kHeartbeatDue), kAlways, tr_later("Time for a heartbeat? Then send one to all."), acts(2), waits(1), kFigure2, "",
     tr_later("In figure 2 a heartbeat is an empty AppendEntries. Here it is a message of its own.")},

    {OF_CORE(kLeadsAlready), kIfYes, tr_later("The leader already? Then start no election."), ignores(7)},
    {OF_CORE(kMayNotLead), kIfYes, tr_later("May this node not lead? Then start no election."), kRefusal},
    {OF_CORE(kChangeUnapplied), kIfYes, tr_later("A membership change to apply? Then start no election."), kRefusal},
    {OF_CORE(kStartsPreVote), kDeed, tr_later("Ask the others whether they would vote."), acts(5), kGoesOn, "thesis 9.6"},
    {OF_CORE(kStartsElection), kDeed, tr_later("Raise the term, vote for itself, and ask for votes."), acts(5), kGoesOn, kFigure2},
    {OF_CORE(kVoteTaken), kAlways, tr_later("Voted for another, or knows a leader? Then refuse."), kRefusal, kGoesOn, kFigure2, "2"},
    {OF_CORE(kLogOlder), kAlways, tr_later("Is the candidate's log older? Then refuse."), kRefusal, kGoesOn, kFigure2, "2"},
    {OF_CORE(kGrantsVote), kDeed, tr_later("Grant the vote."), accepts(7), kGoesOn, kFigure2},
    {OF_CORE(kNoLongerCandidate), kIfYes, tr_later("No longer asking for votes? Then ignore it."), ignores(1)},
    {OF_CORE(kOtherElection), kIfYes, tr_later("An answer from an earlier election? Then ignore it."), ignores(7)},
    {OF_CORE(kMajorityGranted), kAlways, tr_later("Has a majority granted its vote?"), acts(7), waits(3), kFigure2},
    {OF_CORE(kMajorityRefused), kIfYes, tr_later("Can it no longer win? Then follow again."), acts(7), kGoesOn, "", "",
     tr_later("In figure 2 the candidate waits for its timer instead.")},
    {OF_CORE(kTakesOffice), kDeed, tr_later("Lead, and begin with a no-op."), acts(5), kGoesOn, "§8"},
    {OF_CORE(kDiskEndsOffice), kDeed, tr_later("The disk is full or hangs, so step down."), acts(8)},

    {OF_CORE(kLeadsItself), kIfYes, tr_later("The leader of this term itself? Then follow nobody."), ignores(7), kGoesOn, "§5.2"},
    {OF_CORE(kCandidateYields), kIfYes, tr_later("A candidate? Then follow this leader."), acts(2), kGoesOn, kFigure2},
    {OF_CORE(kBelowCommit), kIfYes, tr_later("Starts below the commit index? Then reply with that index."), accepts(7), kGoesOn, "", "",
     tr_later("Figure 2 compares the entries. Committed ones always match, and may be compacted.")},
    {OF_CORE(kPreviousDiffers), kAlways, tr_later("Previous entry missing or different? Then refuse."), kRefusal, kGoesOn, kFigure2, "2"},
    {OF_CORE(kConflict), kAlways, tr_later("Do entries conflict? Then remove them."), accepts(5), kGoesOn, kFigure2, "3"},
    {OF_CORE(kNewEntries), kAlways, tr_later("Are entries new? Then add them."), accepts(4), kGoesOn, kFigure2, "4"},
    {OF_CORE(kLeaderCommit), kAlways, tr_later("Is more committed? Then commit it."), accepts(3), kGoesOn, kFigure2, "5"},
    {OF_CORE(kAcknowledges), kDeed, tr_later("Acknowledge, once the log is on the disk."), accepts(1), kGoesOn, kFigure2},
    {OF_CORE(kCommitBeyondLog), kIfYes, tr_later("Told to commit entries that it lacks? Then report that, or halt."), kRefusal},
    {OF_CORE(kAnswersHeartbeat), kDeed, tr_later("Reset the election timer, and answer."), accepts(1), kGoesOn, "§5.2"},
    {OF_CORE(kSnapshotOld), kAlways, tr_later("Is all of the snapshot committed here? Then skip it."), ignores(7), kGoesOn, "§7"},
    {OF_CORE(kSnapshotForOthers), kIfYes, tr_later("Not among the snapshot's members? Then skip it."), ignores(7)},
    {OF_CORE(kSnapshotInLog), kAlways, tr_later("Is the snapshot's last entry in the log? Then keep the log."), ignores(7), kGoesOn, "figure 13", "6"},
    {OF_CORE(kInstallsSnapshot), kDeed, tr_later("Replace log and state with the snapshot."), accepts(7), kGoesOn, "figure 13", "7"},

    {OF_CORE(kNoLongerMember), kIfYes, tr_later("Removed from the cluster? Then drop the proposal."), kRefusal, kGoesOn, "thesis 4.2.2"},
    {OF_CORE(kTransferRuns), kIfYes, tr_later("Handing leadership over? Then drop the proposal."), kRefusal, kGoesOn, "thesis 3.10"},
    {OF_CORE(kTooMuchUncommitted), kAlways, tr_later("Too much not yet applied? Then drop the proposal."), kRefusal},
    {OF_CORE(kAppendsOwn), kDeed, tr_later("Append the entry, and send it to the followers."), accepts(4), kGoesOn, kFigure2},
    {OF_CORE(kNoLeaderToForwardTo), kAlways, tr_later("No leader known? Then drop the proposal."), kRefusal},
    {OF_CORE(kForwardingOff), kIfYes, tr_later("May it not be passed on? Then drop the proposal."), kRefusal},
    {OF_CORE(kForwardsProposal), kDeed, tr_later("Pass the proposal on to the leader."), acts(4)},
    {OF_CORE(kNoLongerLeader), kIfYes, tr_later("Not the leader? Then ignore the reply."), ignores(1)},
    {OF_CORE(kMatchRises), kAlways, tr_later("More acknowledged? Then raise matchIndex."), acts(2), ignores(1), kFigure2},
    {OF_CORE(kEntriesLost), kIfYes, tr_later("Has its disk lost entries? Then lower matchIndex."), acts(5), kGoesOn, "", "",
     tr_later("In figure 2 matchIndex never falls, because disks lose nothing.")},
    {OF_CORE(kRefusalOutdated), kIfYes, tr_later("Is the refusal outdated? Then ignore it."), ignores(5)},
    {OF_CORE(kLowersNext), kDeed, tr_later("Lower nextIndex, and try again."), acts(5), kGoesOn, kFigure2},
    {OF_CORE(kFollowerLags), kAlways, tr_later("May the follower lack entries? Then send an append."), acts(2), waits(1), kFigure2},
    {OF_CORE(kOnMajority), kAlways, tr_later("Does a majority hold an uncommitted entry?"), kGoesOn, waits(3), kFigure2},
    {OF_CORE(kFormerLease), kIfYes, tr_later("May the old leader's lease still run? Then wait."), waits(5), kGoesOn, "thesis 6.4.1", "",
     tr_later("Figure 2 would commit now. It has no lease reads.")},
    {OF_CORE(kOwnTerm), kAlways, tr_later("Is it of the current term? Then commit it."), acts(5), waits(5), kFigure2},
    {OF_CORE(kNeedsSnapshot), kIfYes, tr_later("Are the needed entries compacted? Then send a snapshot."), acts(6), kGoesOn, "§7"},

    {OF_CORE(kChangePending), kAlways, tr_later("Is a change not applied yet? Then refuse this one."), kRefusal, kGoesOn, "thesis 4.1"},
    {OF_CORE(kStillJoint), kIfYes, tr_later("Still in a joint configuration? Then refuse the change."), kRefusal, kGoesOn, "§6"},
    {OF_CORE(kNotJoint), kIfYes, tr_later("No joint configuration to leave? Then refuse the change."), kRefusal, kGoesOn, "§6"},
    {OF_CORE(kSwitchesMembers), kDeed, tr_later("Use the new members from now on."), acts(2), kGoesOn, "§6", "",
     tr_later("In the paper a change counts once it is in the log. Here it counts once it is applied.")},
    {OF_CORE(kLeaderRemoved), kIfYes, tr_later("No voter any more? Then stop counting itself."), acts(6), kGoesOn, "thesis 4.2.2"},
    {OF_CORE(kLeavesJoint), kDeed, tr_later("Propose to leave the joint configuration."), acts(2), kGoesOn, "§6"},
    {OF_CORE(kLearnsOfChange), kIfYes, tr_later("Has the sender committed a change of members? Then commit it, too."), acts(6), kGoesOn, "", "",
     tr_later("In the paper a change counts once it is in the log, so no node needs this news.")},

    {OF_CORE(kForwardsTransfer), kIfYes, tr_later("A follower? Then pass the transfer on to the leader."), acts(5), kGoesOn, "thesis 3.10"},
    {OF_CORE(kTransferWithoutLeader), kIfYes, tr_later("No leader known? Then ignore the transfer."), ignores(7)},
    {OF_CORE(kTargetNoVoter), kAlways, tr_later("Is the target no voter? Then refuse the transfer."), kRefusal},
    {OF_CORE(kTransferDuringLease), kIfYes, tr_later("May the old leader's lease still run? Then refuse."), kRefusal, kGoesOn, "thesis 6.4.1"},
    {OF_CORE(kTargetUnchanged), kIfYes, tr_later("Is this transfer under way? Then let it go on."), ignores(7)},
    {OF_CORE(kTargetIsLeader), kIfYes, tr_later("Is the target the leader itself? Then stay."), ignores(7)},
    {OF_CORE(kTargetCaughtUp), kAlways, tr_later("Has the target all entries? Then send TimeoutNow."), acts(6), waits(5), "thesis 3.10"},
    {OF_CORE(kTargetHasCaughtUp), kAlways, tr_later("Has the target all entries? Then send TimeoutNow."), acts(6), kGoesOn, "thesis 3.10"},
    {OF_CORE(kTimeoutNow), kAlways, tr_later("A follower? Then start an election at once."), acts(6), ignores(7), "thesis 3.10"},
    {OF_CORE(kLeaseReadsForbidForgetting), kIfYes, tr_later("May the leader rely on a lease? Then do not forget the leader."), kRefusal},
    {OF_CORE(kForgetsLeader), kAlways, tr_later("Is a leader known? Then forget it."), acts(5), ignores(5)},

    {OF_CORE(kReadIndexArrives), kAlways, tr_later("Still a follower? Then take the read index."), accepts(3), ignores(3), "thesis 6.4"},
    {OF_CORE(kForwardsRead), kIfYes, tr_later("A follower? Then ask the leader for a read index."), acts(4), kGoesOn, "thesis 6.4"},
    {OF_CORE(kReadWithoutLeader), kIfYes, tr_later("No leader known? Then drop the read."), ignores(4)},
    {OF_CORE(kOnlyVoter), kIfYes, tr_later("The only voter? Then ask nobody."), accepts(2)},
    {OF_CORE(kNoCommitInTerm), kAlways, tr_later("Nothing committed in this term? Then hold the read."), waits(4), kGoesOn, "§8"},
    {OF_CORE(kLeaseHolds), kAlways, tr_later("Does the lease hold? Then ask nobody."), accepts(5), kGoesOn, "thesis 6.4.1"},
    {OF_CORE(kAsksForConfirmation), kDeed, tr_later("Note the commit index, and ask a majority by heartbeat."), acts(4), kGoesOn, "§8"},
    {OF_CORE(kConfirmsRead), kDeed, tr_later("It still leads, so the read index is safe."), accepts(4), kGoesOn, "thesis 6.4"},

    {OF_CORE(kWriteOfOlderTerm), kIfYes, tr_later("Written in an older term? Then do not count it."), ignores(2)},
    {OF_CORE(kStable), kDeed, tr_later("Count the entries as stored."), acts(2)},
    {OF_CORE(kSkipsCommitted), kDeed, tr_later("Skip the committed entries that did not fit."), kGoesOn},

    {OF_SERVER(kStarts), kDeed, tr_later("Read term, vote, log and state from the disk."), acts(5), kGoesOn, kFigure2},
    {OF_SERVER(kOtherStore), kAlways, tr_later("Meant for another node? Then refuse."), kRefusal},
    {OF_SERVER(kNotLeader), kAlways, tr_later("Not the leader? Then refuse, and name the leader."), kRefusal, kGoesOn, "§8"},
    {OF_SERVER(kStaleHeader), kAlways, tr_later("Is the request's term long over? Then refuse."), kRefusal},
    {OF_SERVER(kOtherConfig), kAlways, tr_later("Meant for other members? Then refuse."), kRefusal},
    {OF_SERVER(kReadsLocally), kIfYes, tr_later("A local read? Then answer from its own rows."), accepts(7), kGoesOn, "", "",
     tr_later("The paper allows no such read, because the value may be old.")},
    {OF_SERVER(kNoLeaderToAsk), kAlways, tr_later("No leader known? Then refuse."), kRefusal},
    {OF_SERVER(kReadIndexApplied), kAlways, tr_later("Is the read index applied? Then answer the read."), accepts(1), waits(0), "thesis 6.4"},
    {OF_SERVER(kReadOutdated), kDeed, tr_later("Term or leader has changed, so refuse a waiting read."), kGoesOn},
    {OF_SERVER(kChangeAtFollower), kIfYes, tr_later("Not the leader? Then refuse the change."), kRefusal},
    {OF_SERVER(kSessionMayHaveExpired), kDeed, tr_later("The client's session may have expired, so do not run the request."), kRefusal, kGoesOn, "thesis 6.3"},
    {OF_SERVER(kWrites), kIfMistaken, tr_later("Write term, vote and entries in one transaction."), kGoesOn, kGoesOn, kFigure2},
    {OF_SERVER(kDiskFull), kIfYes, tr_later("Is the disk full? Then wait, and try again."), waits(8)},
    {OF_SERVER(kDiskFails), kIfYes, tr_later("Has the disk failed? Then halt."), kHalt},
    {OF_SERVER(kWriteDurable), kDeed, tr_later("The disk has confirmed the write, so send what waited for it."), acts(2), kGoesOn, kFigure2},
    {OF_SERVER(kDefersApply), kDeed, tr_later("Queue the committed entries for the state machine."), acts(0), kGoesOn, "§5.3"},
    {OF_SERVER(kSnapshotOvertakes), kDeed, tr_later("The snapshot covers the queued entries, so do not apply them."), acts(0), kGoesOn, "§7"},
    {OF_SERVER(kApplies), kDeed, tr_later("Apply the committed entries."), acts(0), kGoesOn, kFigure2},
    {OF_SERVER(kRepeatedRequest), kDeed, tr_later("The request was applied before, so skip it."), acts(2), kGoesOn, "§8"},
    {OF_SERVER(kProposalReplaced), kAlways, tr_later("Did a waiting request have no effect? Then refuse it."), kGoesOn},
    {OF_SERVER(kCompactionAtFollower), kIfYes, tr_later("Not the leader? Then propose no compaction."), kRefusal},
    {OF_SERVER(kCompactedAlready), kIfYes, tr_later("Compacted that far already? Then do nothing."), ignores(3)},
    {OF_SERVER(kLogTooLong), kDeed, tr_later("The log is too long, so propose a compaction."), acts(5), kGoesOn, "§7", "",
     tr_later("In the paper each node compacts by itself. Here the leader proposes it, as in TinyKV.")},
    {OF_SERVER(kDropsKeptEntries), kDeed, tr_later("No transfer needs the old entries now, so compact them."), acts(3)},
    {OF_SERVER(kDeletesRows), kDeed, tr_later("Delete some rows of compacted entries."), acts(1)},
    {OF_SERVER(kDropsChunks), kDeed, tr_later("Delete the chunks of a snapshot that it does not need."), acts(1)},
    {OF_SERVER(kMakesSnapshot), kDeed, tr_later("Make a snapshot of the state."), acts(2), kGoesOn, "§7"},
    {OF_SERVER(kChunkDamaged), kIfYes, tr_later("Is the chunk damaged? Then ask for it again."), kRefusal},
    {OF_SERVER(kChunkStale), kAlways, tr_later("An older term? Then refuse the chunk."), kRefusal, kGoesOn, "figure 13", "1"},
    {OF_SERVER(kChunkDuringInstall), kIfYes, tr_later("Installing a snapshot now? Then ignore the chunk."), ignores(7)},
    {OF_SERVER(kSnapshotNotNeeded), kAlways, tr_later("Is all of the snapshot committed here? Then skip it."), ignores(7), kGoesOn, "§7"},
    {OF_SERVER(kChunkOvertaken), kIfYes, tr_later("Receiving a newer snapshot? Then refuse the chunk."), kRefusal},
    {OF_SERVER(kChunksBeingDropped), kIfYes, tr_later("Damaged chunks still to delete? Then ignore this one."), ignores(7)},
    {OF_SERVER(kChunkKnown), kIfYes, tr_later("Stored already? Then acknowledge it again."), accepts(3)},
    {OF_SERVER(kStoresChunk), kDeed, tr_later("Write the chunk to the disk."), accepts(5), kGoesOn, "figure 13", "3"},
    {OF_SERVER(kSnapshotWhole), kAlways, tr_later("All chunks stored? Then pass the snapshot to Raft."), acts(3), waits(3), "figure 13", "4"},
    {OF_SERVER(kSnapshotDamaged), kIfYes, tr_later("Is the snapshot damaged? Then drop it."), kRefusal},
    {OF_SERVER(kChunkReplyAtFollower), kIfYes, tr_later("Not the leader? Then ignore the reply."), ignores(7)},
    {OF_SERVER(kSendsMoreChunks), kDeed, tr_later("Note the reply, and send more chunks if any are left."), acts(3), kGoesOn, "§7"},
  });
}();
// clang-format on

#undef OF_CORE
#undef OF_SERVER

constexpr std::size_t kCoreRules = static_cast<std::size_t>(raft::Rule::kSkipsCommitted) + 1;

constexpr std::size_t place_of(AnyRule rule) {
  if (rule.index() == 0) return static_cast<std::size_t>(std::get<raft::Rule>(rule));
  return kCoreRules + static_cast<std::size_t>(std::get<kv::Rule>(rule));
}

// The rows are in the order of the two enums, and none is missing.
static_assert([] {
  for (std::size_t i = 0; i < kRules.size(); ++i) {
    if (place_of(kRules[i].rule) != i) return false;
  }
  return place_of(kv::Rule::kSendsMoreChunks) + 1 == kRules.size();
}());

}  // namespace

std::span<const RuleInfo> rule_table() { return kRules; }

const RuleInfo& info_of(AnyRule rule) { return kRules.at(place_of(rule)); }

std::optional<AnyRule> rule_broken_by(raft::Mistake mistake) {
  using raft::Mistake;
  using raft::Rule;
  // clang-format off
  switch (mistake) {
    case Mistake::kAnyMessageResetsTimer:  return Rule::kAnyMessageResetsTimer;
    case Mistake::kStaleVoteCounts:
    case Mistake::kStaleAppendReplyCounts: return Rule::kOlderTerm;
    case Mistake::kOwnVoteNotDurable:
    case Mistake::kAskBeforeSync:          return Rule::kStartsElection;
    case Mistake::kVoteTwice:              return Rule::kVoteTaken;
    case Mistake::kVoteWithoutLogCheck:    return Rule::kLogOlder;
    case Mistake::kVoteNotDurable:         return Rule::kGrantsVote;
    case Mistake::kPreVoteCounts:          return Rule::kNoLongerCandidate;
    case Mistake::kVoteClearedOnStepDown:  return Rule::kCandidateYields;
    case Mistake::kChangeBeforeOwnCommit:  return Rule::kTakesOffice;
    case Mistake::kAppendAlwaysTruncates:
    case Mistake::kRollbackToCommit:       return Rule::kConflict;
    case Mistake::kApplyOnAppend:
    case Mistake::kCommitByOwnLast:
    case Mistake::kCommitWithoutFloor:     return Rule::kLeaderCommit;
    case Mistake::kAckBeforeSync:          return Rule::kAcknowledges;
    case Mistake::kSnapshotReplacesLog:    return Rule::kSnapshotInLog;
    case Mistake::kSnapshotKeepsConflict:
    case Mistake::kSnapshotSetsTerm:       return Rule::kInstallsSnapshot;
    case Mistake::kLeaderCountsUnsynced:   return Rule::kAppendsOwn;
    case Mistake::kMatchFromOwnLast:
    case Mistake::kMatchMayFall:           return Rule::kMatchRises;
    case Mistake::kCommitOldTermByCount:   return Rule::kOwnTerm;
    case Mistake::kSeveralChangesPending:  return Rule::kChangePending;
    case Mistake::kReadBeforeOwnCommit:    return Rule::kNoCommitInTerm;
    case Mistake::kLeaseFromReply:         return Rule::kLeaseHolds;
    case Mistake::kReadContextReused:      return Rule::kConfirmsRead;
    case Mistake::kStableWithoutTerm:      return Rule::kWriteOfOlderTerm;
    case Mistake::kPageLimitSkips:         return Rule::kSkipsCommitted;
    case Mistake::kTermLostOnRestart:
    case Mistake::kRotTruncates:           return kv::Rule::kStarts;
    case Mistake::kReadBeforeApply:        return kv::Rule::kReadIndexApplied;
    case Mistake::kLocalRead:              return kv::Rule::kReadsLocally;
    case Mistake::kTermAndVoteInTwoWrites: return kv::Rule::kWrites;
    case Mistake::kSyncErrorIgnored:       return kv::Rule::kDiskFails;
    case Mistake::kExpiredSessionIsNew:    return kv::Rule::kSessionMayHaveExpired;
    case Mistake::kNoDedupe:               return kv::Rule::kRepeatedRequest;
    case Mistake::kSnapshotUnchecked:      return kv::Rule::kMakesSnapshot;
    default:                               return std::nullopt;  // a retired bug
  }
  // clang-format on
}

}  // namespace step
