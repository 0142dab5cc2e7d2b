// What a server does that no event of the core tells, for whoever looks on.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "raft/types.h"

namespace kv {

enum class NoteKind : std::uint8_t {
  // Its log and its disk.
  kCompacted,       // entry: up to which
  kStoredChunk,     // chunk, chunks: of a snapshot that it receives
  kNoRoomForChunk,  // chunk
  kPlacedSnapshot,  // entry
  kDoesNotInstall,  // entry, why: the staged snapshot makes no state
  // Snapshots that it sends.
  kMakesSnapshot,    // entry
  kCannotMake,       // why
  kSnapshotReady,    // entry, bytes, chunks
  kSendsSnapshot,    // peer, entry, chunks
  kSnapshotArrived,  // peer, entry
  kNotNeeded,        // peer, entry: the receiver has no use for it
  kNotAnswered,      // peer, entry: the receiver is silent
  kNotReadable,      // peer, entry, why: its own disk
  kStopsSending,     // peer: it has caught up by another way
  kNoLongerMember,   // peer
  // What it was asked for and does not do.
  kLeadsAlready,
  kHandsOverAlready,  // peer
  kForgetsNobody,     // it may count on its leader's lease
  kDoesNotCompact,    // why: the kind of the refusal
  kDoesNotChange,     // the members; why: as above
  // The user's own program.
  kPrinted,       // why: its lines
  kRefuses,       // why: the error that it answered
  kNotRepeated,   // why: which call it answered in another way; it starts anew
  kDiffers,       // difference: from what the rules of Raft fix
  kAppliesAgain,  // entry: up to which it hands out again what is applied; that is passed over
  kHasNoCall,     // what it was asked for is not part of the protocol
};

// A point where a user's own core deviates from Raft's rules (kv/difference.h).
struct Difference;

struct Note {
  NoteKind kind = NoteKind::kCompacted;
  raft::NodeId peer{};
  raft::Index entry{};
  std::uint64_t chunk = 0;
  std::uint64_t chunks = 0;  // in all
  std::uint64_t bytes = 0;
  std::string why{};  // of a disk, a database or a program, in its own words
  std::shared_ptr<const Difference> difference{};
  bool repeated = false;  // kRefuses: this process has answered the same error before
  bool operator==(const Note&) const = default;
};

}  // namespace kv
