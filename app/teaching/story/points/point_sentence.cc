#include "app/teaching/story/points/point_sentence.h"

#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/points/own_point.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

Phrase leaders_fault_clause(const Point& point) {
  switch (point.fault) {
    case PointFault::kCrash:
      return phrase("{1} crashes", point.node);
    case PointFault::kPause:
      return phrase("{1} is paused", point.node);
    case PointFault::kCut:
      return phrase("{1} is cut off", point.node);
    case PointFault::kHalt:
      return phrase("{1} halts", point.node);
    case PointFault::kDisk:
    case PointFault::kNone:
      break;
  }
  return phrase("{1}'s disk stalls", point.node);
}

Phrase stale_read_sentence(const Point& point) {
  if (point.write.empty())
    return phrase("{1} answers a read of {2} with an older state than an earlier read got.",
                  point.node, shortened(point.key));
  if (point.read.empty())
    return phrase("{1} finds no value for {2} after the write {3} has succeeded.", point.node,
                  shortened(point.key), point.write);
  return phrase("{1} answers {2} after the write {3} has succeeded.", point.node, point.read,
                point.write);
}

Phrase violated_point_sentence(const Point& point) {
  if (!point.write.empty())
    return phrase("{1} leads without the committed write {2}.", point.winner, point.write);
  if (!point.report.empty()) return as_sentence(point.report);
  if (!point.read.empty())
    return phrase("No order of the requests explains the answer {1}.", point.read);
  return phrase("A client gets an answer that no order of the requests explains.");
}

// These kinds also happen without a write. Returns nothing then, and for other kinds.
Phrase sentence_with_write(const Point& point) {
  using enum PointKind;
  if (point.write.empty()) return {};
  switch (point.kind) {
    case kRefusedCandidate:
      return phrase("{1} lacks {2}, so it gets too few votes.", point.node, point.write);
    case kNoMajority:
      return phrase("{1} waits at {2}, because no majority confirms it.", point.write, point.node);
    case kCatchUp:
      return phrase("{1} has missed {2}, and gets it from {3}.", point.node, point.write,
                    point.winner);
    case kLogRepair:
      return phrase("{1} drops its uncommitted entry {2}, and takes {3}'s entries.", point.node,
                    point.write, point.winner);
    case kRestart:
      return phrase("{1} restarts, and finds term {2} and {3} on its disk.", point.node, point.term,
                    point.write);
    case kSnapshot:
      return phrase("{1} has missed {2}, and gets a snapshot from {3}.", point.node, point.write,
                    point.winner);
    default:
      return {};
  }
}

Phrase member_sentence(const Point& point) {
  if (point.kind == PointKind::kNewMember)
    return phrase("{1} commits the entry that makes {2} a voter.", point.winner, point.node);
  if (point.kind == PointKind::kLearner)
    return phrase("{1} commits the entry that makes {2} a learner.", point.winner, point.node);
  if (point.kind == PointKind::kRemovedMember)
    return phrase("{1} commits the entry that removes {2}.", point.winner, point.node);
  return phrase("{1} commits one change for {2}, and then needs two majorities.", point.winner,
                all_of(point.nodes));
}

Phrase lost_write_sentence(const Point& point) {
  if (point.count > 0)
    return phrase("{1} reaches no majority, so {2}'s entry replaces it.", point.write,
                  point.winner);
  return phrase("{1} reaches no majority, and the new leader {2} lacks it.", point.write,
                point.winner);
}

}  // namespace

Phrase sentence_of(const Point& point) {
  using enum PointKind;
  if (Phrase named = sentence_with_write(point); !named.empty()) return named;
  switch (point.kind) {
    case kElection:
      return phrase("{1} gets the votes of a majority, and leads term {2}.", point.winner,
                    point.term);
    case kNewLeader:
      return phrase("{1}, and {2} wins term {3}.", leaders_fault_clause(point), point.winner,
                    point.term);
    case kKeptWrite:
      return phrase("{1}, and the new leader {2} still has {3}.", leaders_fault_clause(point),
                    point.winner, point.write);
    case kTwoLeaders:
      return phrase("{1} wins term {2}, while {3} still believes that it leads.", point.winner,
                    point.term, point.node);
    case kSplitVote:
      return phrase("{1} split the votes of term {2}.", all_of(point.nodes), point.term);
    case kRefusedCandidate:
      return phrase("{1}'s log is too old, so it gets too few votes.", point.node);
    case kDisruption:
      return phrase("{1}'s term {2} makes the leader {3} step down.", point.node, point.term,
                    point.other);
    case kPreVote:
      return phrase("{1} fails its pre-vote and stays in term {2}, and {3} still leads.",
                    point.node, point.term, point.other);
    case kCheckQuorum:
      return phrase("{1} hears from no majority, and gives up leading term {2}.", point.node,
                    point.term);
    case kHandover:
      return phrase("{1} hands over to {2}, which wins term {3}.", point.other, point.node,
                    point.term);
    case kCutLink:
      return phrase("{1} no longer hears the leader {2}, and wins term {3}.", point.winner,
                    point.node, point.term);
    case kWalkBack:
      return phrase("{1} refuses {2} appends, until {3} finds that their logs match at entry {4}.",
                    point.node, point.count, point.winner, point.index);
    case kLease:
      return phrase("{1} answers a read of {2} on its lease, which then ends without a majority.",
                    point.node, shortened(point.key));
    case kReplication:
      return phrase("{1} commits {2} once a majority has stored it.", point.winner, point.write);
    case kMinorityFails:
      return phrase("{1} commits {2} without {3}.", point.winner, point.write, all_of(point.nodes));
    case kNoMajority:
      return phrase("{1} asks for votes, but no node reaches a majority.", point.other);
    case kCatchUp:
      return phrase("{1} gets the entries that it lacks from {2}.", point.node, point.winner);
    case kLostWrite:
      return lost_write_sentence(point);
    case kLostMajorityEntry:
      return phrase("A majority had stored entry {1} of term {2}, but {3} leads without it.",
                    point.index, point.term, point.winner);
    case kInheritedWrite:
      return phrase("{1} leaves {2} uncommitted, and {3} commits it in term {4}.", point.node,
                    point.write, point.winner, point.term);
    case kLogRepair:
      return phrase("{1} drops its log from entry {2} on, and takes {3}'s entries.", point.node,
                    point.index, point.winner);
    case kBlackout:
      return phrase("All nodes lose power, and the next leader {1} still has {2}.", point.winner,
                    point.write);
    case kRestart:
      return phrase("{1} restarts, and finds term {2} on its disk.", point.node, point.term);
    case kCompaction:
      return phrase("{1} drops its log up to entry {2}, and keeps its store.", point.winner,
                    point.index);
    case kSnapshot:
      return phrase("{1} gets a snapshot up to entry {2} from {3}.", point.node, point.index,
                    point.winner);
    case kStaleRead:
      return stale_read_sentence(point);
    case kSafeRead:
      return phrase("{1} reaches no majority, so a read of {2} has to wait.", point.node,
                    shortened(point.key));
    case kRead:
      return phrase("{1} answers a read with {2}.", point.winner, point.read);
    case kRedirect:
      return phrase("{1} refuses {2}, because it does not lead.", point.node, point.write);
    case kRetry:
      return phrase("{1} is committed twice, but the stores skip the repeat.", point.write);
    case kBusyClients:
      return phrase("The clients' first {1} writes are committed, up to entry {2}.", point.count,
                    point.index);
    case kNewMember:
    case kLearner:
    case kRemovedMember:
    case kJointChange:
      return member_sentence(point);
    case kHalt:
      return phrase("{1} halts: {2}.", point.node, Phrase::of_key(point.reason));
    case kOwn:
      return point.own->sentence;
    case kViolation:
      break;
  }
  return violated_point_sentence(point);
}

}  // namespace story
