#include "app/simulation/teller/difference.h"

#include "app/simulation/teller/reason.h"
#include "app/support/words/lists.h"

namespace words {
namespace {

using kv::DifferenceKind;
using raft::Index;
using raft::NodeId;

Phrase yours(NodeId node, const kv::Difference& difference) {
  const NodeId peer = difference.peer;
  const Index index = difference.index;
  switch (difference.kind) {
    case DifferenceKind::kGrantsVote:
      return phrase("your {1} votes for {2}; the reference core refuses", node, peer);
    case DifferenceKind::kRefusesVote:
      return phrase("your {1} refuses {2} its vote; the reference core grants it", node, peer);
    case DifferenceKind::kAnswersOldTerm:
      return phrase(
          "your {1} answers {2} with term {3}; the reference core with {4}, the term that "
          "it has learnt",
          node, peer, difference.other_term, difference.term);
    case DifferenceKind::kVotesForItself:
      return phrase(
          "your {1} asks for votes in term {2}; the reference core does not, for its "
          "vote in that term is {3}'s",
          node, difference.term, peer);
    case DifferenceKind::kAcceptsAppend:
      return phrase(
          "your {1} accepts entries of {2} behind entry {3}; the reference core refuses "
          "them",
          node, peer, index);
    case DifferenceKind::kRefusesAppend:
      return phrase(
          "your {1} refuses entries of {2} behind entry {3}; the reference core takes "
          "them",
          node, peer, index);
    case DifferenceKind::kLogEndsAt:
      return phrase(
          "your {1}'s log ends at {2} after this append; the reference core's ends at "
          "{3}",
          node, index, difference.other);
    case DifferenceKind::kLogHolds:
      return phrase(
          "your {1} keeps another entry {2} than {3} has sent, or does not store the new one; the "
          "reference core "
          "replaces it",
          node, index, peer);
    case DifferenceKind::kAcknowledges:
      return phrase(
          "your {1} acknowledges entries up to {2}; the reference core up to {3}, which "
          "is what it has compared",
          node, index, difference.other);
    case DifferenceKind::kCommits:
      return phrase("your {1} commits up to {2}; the reference core up to {3}", node, index,
                    difference.other);
    case DifferenceKind::kToldToCommit:
      return phrase(
          "your {1} has sent {2} a heartbeat with the commit index {3}, but the log of {2} ends at "
          "{4}",
          peer, node, index, difference.other);
    case DifferenceKind::kCommitsOldTerm:
      return phrase(
          "your {1}, leader of term {2}, commits entry {3} of term {4} by counting; the "
          "reference core waits for an entry of its own term",
          node, difference.term, index, difference.other_term);
    case DifferenceKind::kCommitsWithoutMajority:
      return phrase(
          "your {1} commits entry {2}, known to be held by {3} alone; the reference core waits "
          "for a majority",
          node, index, node_list(difference.members));
    case DifferenceKind::kLeadsWithoutMajority:
      return difference.members.empty()
                 ? phrase("your {1} leads term {2} without a vote; the reference core does not",
                          node, difference.term)
                 : phrase(
                       "your {1} leads term {2} with the votes of {3} alone; the reference core "
                       "waits for a majority",
                       node, difference.term, node_list(difference.members));
    case DifferenceKind::kOwnVoteNotStored:
      return phrase(
          "your {1} leads term {2}, but did not store its own vote; the reference core stores it "
          "before it asks for votes",
          node, difference.term);
    case DifferenceKind::kStartsInRole:
      return difference.role == raft::Role::kLeader
                 ? phrase("your {1} starts as leader; the reference core starts as follower", node)
                 : phrase("your {1} starts as candidate; the reference core starts as follower",
                          node);
    case DifferenceKind::kStartsWithoutVote:
      return phrase(
          "your {1} starts without its vote for {2} in term {3}, although its disk has it", node,
          difference.peer, difference.term);
    case DifferenceKind::kVoteNotKept:
      return phrase("your {1} grants {2} its vote, but does not note it; the reference core does",
                    node, difference.peer);
    case DifferenceKind::kWrongPreviousTerm:
      return phrase(
          "your {1} tells {2} that entry {3} has term {4}, but in its own log it has term {5}",
          node, difference.peer, difference.index, difference.other_term, difference.own_term);
  }
  return {};
}

}  // namespace

Narration difference_words(NodeId node, const kv::Difference& difference) {
  Narration out{yours(node, difference), {}, "", {}};
  if (difference.reference.kind != raft::EventKind::kDurable) {
    out.reason = describe(difference.reference);
    out.rule = rule(difference.reference);
    return out;
  }
  switch (difference.kind) {
    case DifferenceKind::kAnswersOldTerm:
      out.rule = "§5.1";
      break;
    case DifferenceKind::kVotesForItself:
    case DifferenceKind::kLeadsWithoutMajority:
    case DifferenceKind::kOwnVoteNotStored:
    case DifferenceKind::kStartsInRole:
    case DifferenceKind::kStartsWithoutVote:
    case DifferenceKind::kVoteNotKept:
      out.rule = "§5.2";
      break;
    case DifferenceKind::kCommitsOldTerm:
      out.rule = "§5.4.2";
      break;
    default:
      out.rule = "§5.3";
  }
  return out;
}

}  // namespace words
