// How the user's own program deviates from Raft's rules. The comments name the fields used.
#pragma once

#include <string_view>

#include "kv/note.h"
#include "raft/message.h"
#include "raft/observer.h"

namespace kv {

enum class DifferenceKind : std::uint8_t {
  kGrantsVote,              // peer
  kRefusesVote,             // peer
  kAnswersOldTerm,          // peer; other_term: the term of its reply, which is older than `term`
  kVotesForItself,          // peer: the node that it has already voted for in this term
  kAcceptsAppend,           // peer; index: the entry before those of the message
  kRefusesAppend,           // likewise
  kLogEndsAt,               // index: its last index after the append; other: the correct one
  kLogHolds,                // index: where its entry differs from the one that the leader sent
  kAcknowledges,            // index: what it acknowledges; other: the most that it has checked
  kCommits,                 // index: its commit index; other: the highest correct one
  kCommitsOldTerm,          // index: the entry committed by counting; other_term: its term
  kCommitsWithoutMajority,  // index: the entry; members: the nodes that have it
  kLeadsWithoutMajority,    // members: the nodes that voted for it
  kOwnVoteNotStored,        // it leads, but has a majority only with a vote that it did not store
  kStartsInRole,            // role: the one that it reports at its start
  kVoteNotKept,             // peer: it grants this node its vote, and does not note that
  kWrongPreviousTerm,       // peer; index: before the append; other_term: what it says
  kStartsWithoutVote,       // peer: the stored vote, which it does not report at its start
  kToldToCommit,  // peer: the sender of a heartbeat; index: its commit index; other: the last index
};

struct Difference {
  DifferenceKind kind = DifferenceKind::kGrantsVote;
  raft::NodeId peer;
  raft::Term term;  // the node's term
  raft::Index index;
  raft::Index other;
  raft::Term other_term;
  std::vector<raft::NodeId> members;
  // The decision of the reference core, with its reason. If no decision is compared, the kind is
  // kDurable, which the reference core never reports.
  raft::Event reference{.kind = raft::EventKind::kDurable};
  raft::Role role = raft::Role::kFollower;
  raft::Term own_term{};  // for kWrongPreviousTerm: the term of that entry in its log
  raft::Index before{};   // before the call: the last index for kLogEndsAt, else the commit index
};

// True for a heartbeat that names no entry, so that its receiver must trust its commit index. The
// labs' core has the real request in `rpc`, and that one does name an entry.
inline bool is_bare_heartbeat(const raft::Message& message) {
  return message.type == raft::MessageType::kHeartbeat && message.index.value == 0 &&
         message.log_term.value == 0 &&
         std::string_view(message.context).find("\"rpc\"") == std::string_view::npos;
}

}  // namespace kv
