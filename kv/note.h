// Notes tell observers what a server does besides the events of its core.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "raft/types.h"

namespace kv {

enum class NoteKind : std::uint8_t {
  // Its log and its disk.
  kCompacted,       // entry: the last one dropped
  kStoredChunk,     // chunk, chunks: it has stored this chunk of a snapshot
  kNoRoomForChunk,  // chunk
  kPlacedSnapshot,  // entry
  kDoesNotInstall,  // entry, why: the received snapshot is damaged
  // Snapshots that it sends.
  kMakesSnapshot,    // entry
  kCannotMake,       // why
  kSnapshotReady,    // entry, bytes, chunks
  kSendsSnapshot,    // peer, entry, chunks
  kSnapshotArrived,  // peer, entry
  kNotNeeded,        // peer, entry: the receiver has no use for it
  kNotAnswered,      // peer, entry: the receiver is silent
  kNotReadable,      // peer, entry, why: the sender cannot read its disk
  kStopsSending,     // peer: the receiver has caught up without the snapshot
  kNoLongerMember,   // peer
  // Commands that it refuses, or that change nothing.
  kLeadsAlready,
  kHandsOverAlready,  // peer
  kForgetsNobody,     // its leader may rely on a lease
  kDoesNotCompact,    // why: the kind of the refusal
  kDoesNotChange,     // it refuses a membership change; why: as above
  // The user's own program.
  kPrinted,        // why: its lines
  kRefuses,        // why: the error that it answered
  kNotRepeated,    // why: the call that it answered differently; the node restarts
  kDiffers,        // difference: how it deviates from Raft's rules
  kAppliesAgain,   // entry: it asks again to apply entries up to here; they are skipped
  kHasNoCall,      // the protocol has no call for the command
  kAppliesAtOnce,  // so it ignores `apply-latency`
  // Options that do not fit together.
  kReadsSafely,  // peer: that node would not keep its lease, so it asks a majority for each read
};

// A point where a user's own core deviates from Raft's rules (kv/difference.h).
struct Difference;

struct Note {
  NoteKind kind = NoteKind::kCompacted;
  raft::NodeId peer{};
  raft::Index entry{};
  std::uint64_t chunk = 0;
  std::uint64_t chunks = 0;  // the number of chunks in the snapshot
  std::uint64_t bytes = 0;
  std::string why{};  // a message from the disk, the database or the program
  std::shared_ptr<const Difference> difference{};
  bool repeated = false;  // kRefuses: this process has answered the same error before
  bool operator==(const Note&) const = default;
};

}  // namespace kv
