// A server can report the rules that it checks and each Ready that it takes, as its core reports
// its own rules (raft/rule_check.h).
#pragma once

#include <cstdint>

#include "raft/raw_node.h"
#include "raft/rule_check.h"

namespace kv {

// Each name occurs exactly once in the server's code. The comments say what the numbers of a check
// are.
enum class Rule : std::uint8_t {
  kStarts,
  kFindsDamage,  // the index at which the log used to end
  // --- Requests
  kOtherStore,  // the node that the request names
  kNotLeader,
  kStaleHeader,  // the request's term
  kOtherConfig,  // the request's conf_ver
  kReadsLocally,
  kNoLeaderToAsk,
  kReadIndexApplied,  // the read index
  kReadOutdated,      // the term in which the read began
  kChangeAtFollower,
  kSessionMayHaveExpired,  // the client, and the index that its request names
  // --- Ready
  kWrites,
  kDiskFull,
  kDiskFails,
  kWriteDurable,
  kDefersApply,        // the first and the last index
  kSnapshotOvertakes,  // the first and the last index that waited
  kApplies,            // the first and the last index
  kAppliesAgain,       // the first and the last index
  kRepeatedRequest,    // the entry's index, and the client
  kChangesNoRow,       // the entry's index, and the index that has set its key, or 0
  kDropsSession,       // the entry's index, and the client whose session goes
  kImpossibleChange,   // the entry's index; 1 if it comes in the wrong order, 0 if no voter is left
  kProposalReplaced,   // the index and the term of the proposal
  // --- Compaction
  kCompactionAtFollower,
  kCompactedAlready,  // the last index to drop
  kCompactsOnOrder,   // 1 if the caller has named no index, and the last index to drop
  kLogTooLong,        // how many applied entries the log has, and the last index to drop
  kCompacts,          // the last index to drop, and the one that the compaction names
  kDropsKeptEntries,  // the same two
  kSavesSnapshot,     // its index; only in figure 2
  kDeletesRows,       // how many rows of compacted entries are left
  kDropsChunks,
  // --- Snapshots
  kMakesSnapshot,
  kChunkDamaged,
  kChunkStale,  // the chunk's term
  kChunkDuringInstall,
  kSnapshotNotNeeded,  // the snapshot's index
  kChunkOvertaken,
  kChunksBeingDropped,
  kChunkKnown,     // the chunk's number
  kStoresChunk,    // the chunk's number, and the number of chunks
  kSnapshotWhole,  // how many chunks are stored without a gap, and the number of chunks
  kSnapshotDamaged,
  kChunkReplyAtFollower,
  kSendsMoreChunks,
};

class Server;

struct RuleCheck {
  Rule rule;
  bool answer;
  std::uint64_t first, second;
  const Server& server;  // valid only during the call
};

class Watcher : public raft::RuleWatcher {
 public:
  using raft::RuleWatcher::checked;
  virtual void checked(const RuleCheck& check) = 0;
  // The server has taken this Ready as round number `round`.
  virtual void took(const raft::Ready& ready, std::uint64_t round) = 0;
  // All writes up to that round are durable, so its remaining messages leave.
  virtual void finished(std::uint64_t round) = 0;
};

}  // namespace kv
