#include "app/simulation/teller/reason.h"

#include <utility>

#include "app/support/words/lists.h"
#include "raft/quorum.h"

namespace words {

using raft::Event;
using raft::EventKind;
using raft::Index;
using raft::kNoNode;
using raft::Reason;
using raft::Role;
using raft::Term;

namespace {

Phrase entry(Term term, Index index) {
  return index.value == 0 ? phrase("none, its log is empty")
                          : phrase("term {1}, index {2}", term, index);
}

Phrase own_entry(Term term, Index index) {
  return index.value == 0 ? phrase("none, my log is empty")
                          : phrase("term {1}, index {2}", term, index);
}

Phrase not_promotable(const Event& event) {
  if (event.kind == EventKind::kMessageIgnored && event.peer != kNoNode) {
    return phrase("{1} cannot lead: it is no voter of its configuration", event.peer);
  }
  return phrase(
      "I cannot lead: I am no voter of my configuration, wait for a snapshot, or my disk is "
      "damaged, full or stalled");
}

Phrase log_up_to_date(const Event& event) {
  const Phrase theirs = entry(event.term, event.index);
  const Phrase mine = own_entry(event.other_term, event.other_index);
  // Only a core with a deliberate mistake votes for an older log.
  if (std::pair(event.term, event.index) < std::pair(event.other_term, event.other_index))
    return phrase("its last entry ({1}) is older than mine ({2}), and I did not look", theirs,
                  mine);
  return event.pre_vote
             ? phrase(
                   "its last entry ({1}) is at least as new as mine ({2}), and a pre-vote "
                   "binds nobody",
                   theirs, mine)
             : phrase("its last entry ({1}) is at least as new as mine ({2})", theirs, mine);
}

Phrase stale_reply(const Event& event) {
  if (event.kind == EventKind::kVoteCounted) {
    return phrase("{1} has answered before, only the first answer counts", event.peer);
  }
  return phrase("it answers an earlier message and tells nothing new");
}

Phrase vote_counted(const Event& event) {
  const raft::VoteCount& votes = event.votes;
  if (event.pre_vote) {
    return event.granted
               ? phrase("{1} granted its pre-vote, that makes {2} granted and {3} refused",
                        event.peer, votes.granted, votes.refused)
               : phrase("{1} refused its pre-vote, that makes {2} granted and {3} refused",
                        event.peer, votes.granted, votes.refused);
  }
  return event.granted ? phrase("{1} granted its vote, that makes {2} granted and {3} refused",
                                event.peer, votes.granted, votes.refused)
                       : phrase("{1} refused its vote, that makes {2} granted and {3} refused",
                                event.peer, votes.granted, votes.refused);
}

Phrase read_confirmed(const Event& event) {
  if (event.on_lease) return phrase("its lease has not ended, so it asks no other node");
  if (event.votes.voters == 1 && !event.votes.joint) return phrase("it is the only voter");
  return phrase("a majority still follows me, so entry {1} is recent enough", event.index);
}

Phrase without_reason(const Event& event) {
  switch (event.kind) {
    case EventKind::kVoteCounted:
      return vote_counted(event);
    case EventKind::kAppended:
      return phrase("the leader appends to its own log first");
    case EventKind::kDurable:
      return phrase("the disk has entries up to {1}", event.index);
    case EventKind::kProgressChanged:
      return phrase("{1} holds entries up to {2}, the next to send is {3}", event.peer, event.index,
                    event.other_index);
    case EventKind::kProgressLowered:
      return phrase("{1} lacks the leader's entry {2}, so the next append begins with entry {3}",
                    event.peer, event.index, event.other_index);
    case EventKind::kSnapshotRestored:
      return phrase("the snapshot from {1} replaces entries up to {2}", event.peer, event.index);
    case EventKind::kReadConfirmed:
      return read_confirmed(event);
    case EventKind::kConfigChanged:
      return phrase("the voters are now {1}", node_list(event.members));
    case EventKind::kTermChanged:
    case EventKind::kRoleChanged:
    case EventKind::kVoteGranted:
    case EventKind::kVoteRefused:
    case EventKind::kAppendRefused:
    case EventKind::kTruncated:
    case EventKind::kCommitAdvanced:
    case EventKind::kCommitHeld:
    case EventKind::kSnapshotSent:
    case EventKind::kMessageIgnored:
    case EventKind::kProposalDropped:
    case EventKind::kTransferStarted:
    case EventKind::kTransferAborted:
    case EventKind::kHalted:
      break;
  }
  return {};
}

Phrase won_election(const Event& event) {
  if (event.role != Role::kLeader) return phrase("a majority granted its pre-vote");
  // An own core does not say what it has counted.
  if (event.votes.voters == 0) return {};
  if (event.votes.voters == 1 && !event.votes.joint) return phrase("it is the only voter");
  return phrase("it has the votes of {1}", majority_words(event.votes));
}

Phrase held_by_majority(const Event& event) {
  const Phrase holders = node_list(event.members);
  if (event.votes.voters == 0) return phrase("entry {1} is confirmed by {2}", event.index, holders);
  Phrase counted = phrase("entry {1} is confirmed by {2}, {3}", event.index, holders,
                          majority_words(event.votes));
  if (event.other_term >= event.term) return counted;
  return phrase("{1}; older entries are committed together with it", counted);
}

// True if the core ignored a request, as etcd does, where the paper would reject it.
bool differs_from_paper(const Event& event) {
  return event.kind == EventKind::kMessageIgnored && event.request;
}

Phrase term_older(const Event& event) {
  if (differs_from_paper(event)) {
    return phrase(
        "the message has term {1}, but the node has term {2}; it stays silent as in etcd, while "
        "the paper rejects it with the new term",
        event.term, event.other_term);
  }
  if (event.request) {
    return phrase(
        "the message has term {1}, but the node has term {2}; the answer carries the new term",
        event.term, event.other_term);
  }
  return phrase("the message has term {1}, but the node has term {2}", event.term,
                event.other_term);
}

Phrase lease_not_expired(const Event& event) {
  return event.leader != raft::kNoNode
             ? phrase("I have heard from the leader within the election timeout")
             : phrase("I have just restarted, and may have answered a leader before that");
}

Phrase leader_said(const Event& event) {
  return event.kind == EventKind::kAppended
             ? phrase("the leader {1} sent new entries, and the logs match before them", event.peer)
             : phrase("the leader {1} says that entries up to {2} are committed", event.peer,
                      event.index);
}

Phrase conflict(const Event& event) {
  // Only a core with a deliberate mistake truncates entries that do not conflict.
  if (event.other_term.value == 0)
    return phrase("entries from {1} on come after those that were sent", event.index);
  return phrase("entry {1} is of term {2} here and of term {3} on the leader", event.index,
                event.term, event.other_term);
}

}  // namespace

Phrase majority_words(const raft::VoteCount& votes) {
  const bool has_new = votes.among_voters >= raft::majority_of(votes.voters);
  if (votes.joint) {
    const Phrase both =
        phrase("{1} of {2} old voters and {3} of {4} new ones", votes.among_old_voters,
               votes.old_voters, votes.among_voters, votes.voters);
    const bool has_old = votes.among_old_voters >= raft::majority_of(votes.old_voters);
    return has_old && has_new ? phrase("both majorities, {1}", both) : phrase("only {1}", both);
  }
  if (votes.voters == 1 && has_new) return phrase("the only voter");
  // With a deliberate mistake, a node may act without a majority.
  const Phrase count = phrase("{1} of {2} voters", votes.among_voters, votes.voters);
  return has_new ? phrase("a majority, {1}", count) : phrase("only {1}", count);
}

Phrase snapshot_reason() {
  return phrase("it has compacted the entries that it would have to send");
}

Phrase describe(const Event& event) {
  switch (event.reason) {
    case Reason::kNone:
      return without_reason(event);
    case Reason::kElectionTimeout:
      return phrase("no leader was heard for an election timeout");
    case Reason::kTransferTimeout:
      return phrase("{1} did not take over within an election timeout", event.peer);
    case Reason::kAskedToCampaign:
      return phrase("it was told to campaign");
    case Reason::kHigherTermSeen:
      return phrase("a message of {1} has the higher term {2}", event.peer, event.term);
    case Reason::kWonElection:
      return won_election(event);
    case Reason::kLostElection:
      return phrase("so many refused that no majority is left");
    case Reason::kLeaderHeard:
      return event.kind == EventKind::kVoteRefused
                 ? phrase("I already follow {1} as leader of this term", event.leader)
                 : phrase("{1} leads term {2}", event.peer, event.term);
    case Reason::kQuorumLost:
      return phrase("no majority was heard for an election timeout");
    case Reason::kRemovedFromConfig:
      return phrase("it is no longer a voter");
    case Reason::kLogUpToDate:
      return log_up_to_date(event);
    case Reason::kLogOlder:
      return phrase("its last entry ({1}) is older than mine ({2})", entry(event.term, event.index),
                    own_entry(event.other_term, event.other_index));
    case Reason::kAlreadyVoted:
      return phrase("I already voted for {1} in this term", event.voted_for);
    case Reason::kTermOlder:
      return term_older(event);
    case Reason::kLeaseNotExpired:
      return lease_not_expired(event);
    case Reason::kNotPromotable:
      return not_promotable(event);
    case Reason::kPendingConfChange:
      return event.kind == EventKind::kProposalDropped
                 ? phrase(
                       "a change up to entry {1} may not be applied yet, I have applied up to "
                       "{2}",
                       event.index, event.other_index)
                 : phrase("a membership change is committed and not applied yet");
    case Reason::kStillJoint:
      return phrase("the joint configuration has to be left first");
    case Reason::kNotJoint:
      return phrase("there is no joint configuration to leave");
    case Reason::kFormerLease:
      return phrase("the leader before me may still answer reads on its lease");
    case Reason::kPreviousMissing:
      return phrase("the append starts after entry {1}, but this log ends at {2}", event.index,
                    event.other_index);
    case Reason::kPreviousDiffers:
      return phrase("the append expects term {2} at index {1}, but this log has term {3}",
                    event.index, event.term, event.other_term);
    case Reason::kAlreadyCommitted:
      return phrase("entry {1} is not past my commit index {2}", event.index, event.other_index);
    case Reason::kHeldByMajority:
      return held_by_majority(event);
    case Reason::kLeaderSaid:
      return leader_said(event);
    case Reason::kVoterSaid:
      return phrase("{1} knows of a commit that this node has missed", event.peer);
    case Reason::kOldTermNotCounted:
      return phrase(
          "entry {1} is on {2}, but its term {3} is not the leader's term {4}, so counting does "
          "not commit it",
          event.index, node_list(event.members), event.term, event.other_term);
    case Reason::kConflict:
      return conflict(event);
    case Reason::kNoLeader:
      return phrase("no leader is known here");
    case Reason::kTransferring:
      return phrase("the leader is handing over");
    case Reason::kForwardingDisabled:
      return phrase("this node does not lead and passes nothing on");
    case Reason::kTooMuchUncommitted:
      return phrase("too much is waiting to be committed already");
    case Reason::kNotMember:
      return phrase("this node is not a member of that configuration");
    case Reason::kLogCompacted:
      return snapshot_reason();
    case Reason::kDiskFull:
      return phrase("its disk is full, so that it cannot store new entries");
    case Reason::kDiskStalled:
      return phrase("its disk has finished no write for an election timeout");
    case Reason::kEntriesLost:
      return phrase("{1}'s disk has lost stored entries, so it gets them again", event.peer);
    case Reason::kStaleReply:
      return stale_reply(event);
    case Reason::kUnknownPeer:
      return phrase("{1} is not a member", event.peer);
    case Reason::kInconsistent:
      return event.kind == EventKind::kHalted
                 ? Phrase::of_key(event.text)
                 : phrase("{1} claims to lead the term that I lead", event.peer);
  }
  return {};
}

std::string_view rule(const Event& event) {
  switch (event.reason) {
    case Reason::kNone:
      switch (event.kind) {
        case EventKind::kVoteCounted:
          return event.pre_vote ? "thesis §9.6" : "§5.2";
        case EventKind::kAppended:
        case EventKind::kProgressChanged:
        case EventKind::kProgressLowered:
          return "§5.3";
        case EventKind::kDurable:
          return "figure 2";
        case EventKind::kSnapshotSent:
        case EventKind::kSnapshotRestored:
          return "§7";
        case EventKind::kReadConfirmed:
          return "§8";
        case EventKind::kConfigChanged:
          return "§6";
        case EventKind::kTransferStarted:
        case EventKind::kTransferAborted:
          return "thesis §3.10";
        case EventKind::kTermChanged:
        case EventKind::kRoleChanged:
        case EventKind::kVoteGranted:
        case EventKind::kVoteRefused:
        case EventKind::kAppendRefused:
        case EventKind::kTruncated:
        case EventKind::kCommitAdvanced:
        case EventKind::kCommitHeld:
        case EventKind::kMessageIgnored:
        case EventKind::kProposalDropped:
        case EventKind::kHalted:
          break;
      }
      return "";
    case Reason::kElectionTimeout:
    case Reason::kAskedToCampaign:
    case Reason::kWonElection:
    case Reason::kLostElection:
    case Reason::kLeaderHeard:
    case Reason::kAlreadyVoted:
      return event.pre_vote ? "thesis §9.6" : "§5.2";
    case Reason::kHigherTermSeen:
      return "§5.1";
    case Reason::kTermOlder:
      return differs_from_paper(event) ? "" : "§5.1";
    case Reason::kQuorumLost:
      return "thesis §6.2";
    case Reason::kFormerLease:
      return "thesis §6.4.1";
    case Reason::kRemovedFromConfig:
    case Reason::kNotMember:
    case Reason::kNotPromotable:
    case Reason::kPendingConfChange:
    case Reason::kStillJoint:
    case Reason::kNotJoint:
    case Reason::kUnknownPeer:
    case Reason::kVoterSaid:
      return "§6";
    case Reason::kLogUpToDate:
    case Reason::kLogOlder:
      return "§5.4.1";
    case Reason::kLeaseNotExpired:
      return "thesis §4.2.3";
    case Reason::kPreviousMissing:
    case Reason::kPreviousDiffers:
    case Reason::kAlreadyCommitted:
    case Reason::kHeldByMajority:
    case Reason::kLeaderSaid:
    case Reason::kConflict:
    case Reason::kStaleReply:
      return "§5.3";
    case Reason::kOldTermNotCounted:
      return "§5.4.2, figure 8";
    case Reason::kNoLeader:
    case Reason::kForwardingDisabled:
      return "§8";
    case Reason::kTransferring:
    case Reason::kTransferTimeout:
      return "thesis §3.10";
    case Reason::kLogCompacted:
      return "§7";
    case Reason::kTooMuchUncommitted:
    case Reason::kDiskFull:
    case Reason::kDiskStalled:
    case Reason::kEntriesLost:
    case Reason::kInconsistent:
      return "";
  }
  return "";
}

}  // namespace words
