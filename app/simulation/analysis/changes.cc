#include "app/simulation/analysis/changes.h"

#include <algorithm>
#include <utility>
#include "app/simulation/analysis/messages.h"

namespace analysis {
namespace {

bool is_refusing(const kv::Note& note) {
  switch (note.kind) {
    case kv::NoteKind::kLeadsAlready:
    case kv::NoteKind::kHandsOverAlready:
    case kv::NoteKind::kForgetsNobody:
    case kv::NoteKind::kDoesNotCompact:
    case kv::NoteKind::kDoesNotChange:
    case kv::NoteKind::kDoesNotInstall:
    case kv::NoteKind::kRefuses:
    case kv::NoteKind::kAppliesAtOnce:
    case kv::NoteKind::kHasNoCall:
    case kv::NoteKind::kReadsSafely:
      return true;
    default:
      return false;
  }
}

Change change_of_role(const Fact& fact) {
  if (fact.role == raft::Role::kLeader) return Change::kLeader;
  if (fact.role == raft::Role::kCandidate) return Change::kElection;
  if (fact.role == raft::Role::kPreCandidate) return Change::kPreVote;
  const bool gives_up = fact.core.reason == raft::Reason::kDiskStalled ||
                        fact.core.reason == raft::Reason::kQuorumLost;
  return gives_up ? Change::kResigns : Change::kFollows;
}

Change change_by_server(const kv::Note& note) {
  if (note.difference) return Change::kDifference;
  if (is_refusing(note) && !note.repeated) return Change::kRefusal;
  if (note.kind == kv::NoteKind::kCompacted) return Change::kCompaction;
  if (note.kind == kv::NoteKind::kSendsSnapshot) return Change::kSnapshotSent;
  return Change::kNothing;
}

Change change_of_note(const Fact& fact) {
  if (const auto* note = std::get_if<kv::Note>(&fact.detail)) return change_by_server(*note);
  if (is_refusal(fact)) return Change::kRefusal;
  if (!fact.has_core) return Change::kNothing;
  switch (fact.core.kind) {
    case raft::EventKind::kTransferStarted:
      return Change::kTransfer;
    case raft::EventKind::kTransferAborted:
      // That a leader steps down says more.
      return fact.core.reason == raft::Reason::kHigherTermSeen ? Change::kNothing
                                                               : Change::kTransfer;
    case raft::EventKind::kAppendRefused:
    case raft::EventKind::kCommitHeld:
    case raft::EventKind::kProposalDropped:
      return Change::kLog;
    default:
      return Change::kNothing;
  }
}

// Raises `highest` to `value`. Returns false if it was that high already.
template <class Value>
bool raises(Value& highest, Value value) {
  return std::exchange(highest, std::max(highest, value)) < value;
}

}  // namespace

Change change_of(const Fact& fact) {
  switch (fact.kind) {
    case FactKind::kHalt:
      return Change::kHalt;
    case FactKind::kCrash:
      return Change::kCrash;
    case FactKind::kRestart:
      return Change::kRestart;
    case FactKind::kPause:
      return Change::kPause;
    case FactKind::kResume:
      return Change::kResume;
    case FactKind::kCommand:
      return Change::kDiskFault;
    case FactKind::kTruncate:
      return Change::kOverwrite;
    case FactKind::kSnapshot:
      return Change::kSnapshotInstalled;
    case FactKind::kVote:
      return Change::kVote;
    case FactKind::kAppend:
      return Change::kLog;
    case FactKind::kApply:
      return Change::kApply;
    case FactKind::kTerm:
      return Change::kTerm;
    case FactKind::kConfig:
      return Change::kMembers;
    case FactKind::kRequest:
      return Change::kRequest;
    case FactKind::kRole:
      return change_of_role(fact);
    case FactKind::kNote:
      return change_of_note(fact);
    case FactKind::kCommit:
      return fact.role == raft::Role::kLeader ? Change::kLeaderCommits : Change::kLog;
    case FactKind::kDrop:
      return is_heartbeat_type(fact.message_type) ? Change::kNothing : Change::kLoss;
    case FactKind::kReceive:
      if (std::holds_alternative<sim::AsksAgain>(fact.detail)) return Change::kAsksAgain;
      return is_heartbeat_type(fact.message_type) ? Change::kNothing : Change::kArrival;
    case FactKind::kSend:
      if (!std::holds_alternative<sim::TriesAgain>(fact.detail)) break;
      return fact.client < sim::kFirstWorkloadClient ? Change::kRetry : Change::kRequest;
    case FactKind::kStart:
    case FactKind::kDurable:
    case FactKind::kDuplicate:
      break;
  }
  return Change::kNothing;
}

Change change_in(const std::deque<Fact>& facts, std::uint64_t event) {
  Change greatest = Change::kNothing;
  auto fact = std::partition_point(facts.begin(), facts.end(),
                                   [event](const Fact& one) { return one.event < event; });
  for (; fact != facts.end() && fact->event == event; ++fact)
    greatest = std::max(greatest, change_of(*fact));
  return greatest;
}

bool is_refusal(const Fact& fact) {
  if (fact.kind != FactKind::kNote) return false;
  if (const auto* note = std::get_if<kv::Note>(&fact.detail)) return is_refusing(*note);
  return refuses_change(fact.core.reason) || fact.core.reason == raft::Reason::kNotPromotable ||
         fact.core.reason == raft::Reason::kFormerLease;
}

bool refuses_change(raft::Reason reason) {
  return reason == raft::Reason::kPendingConfChange || reason == raft::Reason::kStillJoint ||
         reason == raft::Reason::kNotJoint;
}

Intent intent_of(const sim::Command& command) {
  if (const auto* request = std::get_if<sim::Request>(&command))
    return sim::is_write(request->operation) ? Intent::kWrite : Intent::kRead;
  if (sim::is_one_of<sim::Partition, sim::LinksOnly, sim::Cut>(command)) return Intent::kCut;
  return sim::is_one_of<sim::Heal, sim::Mend>(command) ? Intent::kRepair : Intent::kOther;
}

Change Turns::see(const Fact& fact) {
  using enum Change;
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  // The core accepts a snapshot first. The turning point is that the store has it.
  if (note != nullptr && note->kind == kv::NoteKind::kPlacedSnapshot) return kSnapshotInstalled;
  const Change change = change_of(fact);
  switch (change) {
    case kTerm:
      return raises(highest_term, fact.term) ? change : kNothing;
    case kLeaderCommits:
      return raises(committed_term, fact.term) ? change : kNothing;
    case kCompaction:
      return raises(compacted, std::get<kv::Note>(fact.detail).entry) ? change : kNothing;
    case kMembers:
      // The members in a snapshot are those of an earlier change, and its fact has no term.
      return fact.core.term.value != 0 && raises(members_changed, fact.core.index) ? change
                                                                                   : kNothing;
    case kDifference:
      return std::exchange(differs, true) ? kNothing : change;
    case kLeader:
      leaders.insert(fact.node);
      return change;
    case kFollows:
    case kResigns:
    case kPreVote:
      return leaders.erase(fact.node) > 0 ? kFollows : kNothing;
    case kCrash:
    case kHalt:
      leaders.erase(fact.node);
      return change;
    case kElection:
    case kRestart:
    case kPause:
    case kResume:
    case kOverwrite:
    case kSnapshotSent:
    case kRetry:
      return change;
    default:
      return kNothing;
  }
}

}  // namespace analysis
