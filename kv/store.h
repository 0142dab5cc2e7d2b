// What the key-value server asks of its node's disk; storage/node_store.h implements it over
// SQLite. It is also the raft::Storage that the core reads. Each write is one transaction.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/message.h"
#include "raft/mistakes.h"
#include "raft/result.h"
#include "raft/storage.h"

namespace kv {

using raft::Mistake;

// A row of the state machine. `index` is the log entry that wrote it.
struct Row {
  std::string value;
  raft::Index index;
  bool operator==(const Row&) const = default;
};
using Rows = std::map<std::string, Row>;

// A client's last request that took effect (thesis 6.3).
struct Session {
  std::uint64_t sequence = 0;
  std::string result;  // encoded (kv/command.h)
  raft::Index index;   // its log entry; the oldest sessions expire first
  bool operator==(const Session&) const = default;
};
using Sessions = std::map<std::uint64_t, Session>;  // by client id

// Describes a snapshot's stream of bytes (kv/snapshot.h). raft::Snapshot::data holds it, encoded.
struct StreamInfo {
  std::uint64_t bytes = 0;
  std::uint32_t checksum = 0;      // covers the whole stream
  std::uint64_t chunk_bytes = 1;   // the size of each chunk but the last
  std::uint64_t conf_version = 1;  // Store::conf_version() at the snapshot
  std::uint64_t chunks() const { return bytes == 0 ? 1 : (bytes + chunk_bytes - 1) / chunk_bytes; }
  bool operator==(const StreamInfo&) const = default;
};

// A snapshot that arrives in chunks: which one, and how many there will be.
struct SnapshotId {
  raft::Index index;
  raft::Term term;
  std::uint64_t chunks = 0;
  bool operator==(const SnapshotId&) const = default;
};

// A snapshot that replaces the log and the state machine. Its rows and sessions come from the
// staged chunks, one chunk at a time, so that memory never holds them all.
struct SnapshotWrite {
  raft::Index index;  // last entry that it replaces
  raft::Term term;    // the term of that entry
  raft::ConfState config;
  StreamInfo stream;
  SnapshotId id() const { return {index, term, stream.chunks()}; }
};

// The persistent part of one Ready: one transaction.
struct LogWrite {
  std::optional<raft::HardState> hard_state;
  std::shared_ptr<const SnapshotWrite> snapshot = {};  // installed before the entries; null: none
  std::vector<raft::EntryPtr> entries;  // replaces what is stored from the first one's index on
  std::shared_ptr<const std::string> core_disk = {};  // see Store::load_core_disk(); null: as it is
};

// What applying entries up to `applied` changed: one transaction.
struct ApplyWrite {
  raft::Index applied;
  raft::Term applied_term;
  std::vector<std::pair<std::string, std::optional<Row>>> rows;  // nullopt: deleted
  std::vector<std::pair<std::uint64_t, std::optional<Session>>> sessions;
  std::optional<raft::ConfState> config = {};
  std::optional<std::uint64_t> conf_version = {};
  // Compacts the log up to here, at most to `applied`; 0 or a compacted index changes nothing. The
  // table rows stay until delete_compacted() removes them.
  raft::Index compact_to = {};
  // For each of `rows`, the row that it replaces. If this is empty, the store reads their checksums
  // from the disk, where they may have rotted.
  std::vector<std::optional<Row>> replaced = {};
};

// The state machine as it was at one moment, the source of a snapshot. Reading it does not block
// the server's writes.
class StateView {
 public:
  virtual ~StateView() = default;
  virtual raft::Index applied() const = 0;
  virtual raft::Term applied_term() const = 0;
  virtual const raft::ConfState& config() const = 0;
  virtual std::uint64_t conf_version() const = 0;
  // Returns a copy that continues reading at the same position.
  virtual std::unique_ptr<StateView> clone() const = 0;
  virtual void rewind() = 0;
  // Appends the next records of the state to `out` (kv/snapshot.h), until they have `max_bytes` or
  // a bit more. False: nothing is left. Errors: kCorruption if a row does not match its checksum.
  virtual Result<bool> read(std::string& out, std::uint64_t max_bytes) = 0;
};

// Owns a view. Copying it clones the view.
class OwnedView {
 public:
  OwnedView() = default;
  explicit OwnedView(std::unique_ptr<StateView> view) : view_(std::move(view)) {}
  OwnedView(const OwnedView& from) : view_(from.view_ ? from.view_->clone() : nullptr) {}
  OwnedView(OwnedView&&) noexcept = default;
  OwnedView& operator=(OwnedView from) noexcept {
    view_ = std::move(from.view_);
    return *this;
  }
  ~OwnedView() = default;
  StateView* operator->() const { return view_.get(); }

 private:
  std::unique_ptr<StateView> view_;
};

// The stored chunks of an incoming snapshot. They let a transfer resume after a crash.
struct StagedSnapshot {
  SnapshotId id;
  std::vector<std::uint64_t> numbers;  // chunks from 1, ascending
  bool complete() const { return numbers.size() == id.chunks; }
};

// Errors of writes: kIo (the node must halt: after a failed sync nothing is known), kUnavailable
// (the disk is full; nothing was changed).
class Store : public raft::Storage {
 public:
  virtual raft::Index applied() const = 0;
  // The state machine as stored, read once when the server opens.
  virtual Result<Rows> load_rows() const = 0;
  virtual Result<Sessions> load_sessions() const = 0;
  // Returns the bytes that the user's program last stored for itself. Empty if there are none.
  virtual Result<std::string> load_core_disk() const { return std::string(); }
  // Counts the changes of membership that were applied; 1 in a new cluster.
  virtual std::uint64_t conf_version() const = 0;
  virtual Status write_log(const LogWrite& write) = 0;
  virtual Status write_apply(const ApplyWrite& write) = 0;

  // --- Compaction: rows of compacted entries go later, in transactions of bounded size
  virtual std::uint64_t compacted_rows() const = 0;  // an upper bound for the rows left to delete
  // Deletes those with the lowest indexes, at most `rows_max` of them; nothing written if none
  // wait.
  virtual Status delete_compacted(std::uint64_t rows_max) = 0;

  // --- Snapshots
  // Returns a view of the current state. With `checked`, reading a damaged row is an error. Errors:
  // kIo if the store has failed.
  virtual Result<std::unique_ptr<StateView>> freeze(bool checked) = 0;
  // What raft::Storage::snapshot() gives from now on; null: kUnavailable.
  virtual void offer_snapshot(raft::SnapshotPtr snapshot) = 0;
  // Returns true if snapshot() has found no snapshot since the last call of this function.
  virtual bool take_snapshot_wanted() = 0;
  // Stores ("stages") a chunk of an incoming snapshot and deletes other snapshots' chunks, in one
  // transaction. Errors: those of writes; kInvalidArgument for a number outside 1..id.chunks.
  virtual Status stage_chunk(const SnapshotId& id, std::uint64_t number,
                             std::string_view bytes) = 0;
  virtual const std::optional<StagedSnapshot>& staged() const = 0;
  // Hands all chunks to `take`, in their order, one at a time. Errors: kNotFound if one is missing,
  // kCorruption if one does not match its checksum; those of `take`.
  using TakeChunk = std::function<Status(std::string_view chunk)>;
  virtual Status read_staged(const TakeChunk& take) const = 0;
  // Deletes the staged chunks, if any, in one transaction. Installing a snapshot also deletes them.
  virtual Status discard_staged() = 0;
};

}  // namespace kv
