// Where a program of the user's own does something else than Raft's rules have it.
#pragma once

#include "kv/note.h"
#include "raft/observer.h"

namespace kv {

enum class DifferenceKind : std::uint8_t {
  kGrantsVote,      // peer
  kRefusesVote,     // peer
  kAnswersOldTerm,  // peer; other_term: that of its answer, though it is in `term` by now
  kVotesForItself,  // though its vote in this term is another's: reference.voted_for
  kAcceptsAppend,   // peer; index: the entry before those of the message
  kRefusesAppend,   // likewise
  kLogEndsAt,       // index: after the append; other: where the reference's ends
  kLogHolds,        // index: another entry there than the leader sent
  kAcknowledges,    // index: more than it has compared; other: what the reference acknowledges
  kCommits,         // index; other: up to where the reference does
  kCommitsOldTerm,  // index: a leader's, by counting; other_term: the entry's
  kCommitsWithoutMajority,  // index: a leader's; members: who has it
  kLeadsWithoutMajority,    // members: who voted for it
  kStartsInRole,            // role: what it answers to `start`
};

struct Difference {
  DifferenceKind kind = DifferenceKind::kGrantsVote;
  raft::NodeId peer;
  raft::Term term;  // of the node
  raft::Index index;
  raft::Index other;
  raft::Term other_term;
  std::vector<raft::NodeId> members;
  // What the reference core decided, with its reason; of kinds that compare no decision the kind is
  // kDurable, which it never tells here.
  raft::Event reference{.kind = raft::EventKind::kDurable};
  raft::Role role = raft::Role::kFollower;
};

}  // namespace kv
