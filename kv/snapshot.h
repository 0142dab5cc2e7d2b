// How a snapshot travels to a follower that needs compacted entries (paper section 7). The state is
// a stream of bytes, sent in chunks with checksums. The core's MsgSnap only names the snapshot; the
// receiver's core gets that message when the last chunk is verified.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "kv/store.h"
#include "raft/message.h"
#include "raft/result.h"

namespace kv {

std::string encode(const StreamInfo& info);
// Errors: kCorruption.
Result<StreamInfo> decode_stream_info(std::string_view data);

struct SnapshotChunk {
  raft::NodeId from, to;
  raft::Term term;             // the term of the leader that sends it
  std::uint64_t transfer = 0;  // which of the sender's transfers it belongs to
  raft::SnapshotPtr snapshot;  // never null
  raft::Context said;          // the context of the core's MsgSnap
  std::uint64_t number = 1;    // from 1
  std::uint64_t count = 1;     // how many there are
  std::string data;
  std::uint32_t checksum = 0;  // the result of checksum_of()
  bool operator==(const SnapshotChunk&) const = default;
};
using ChunkPtr = std::shared_ptr<const SnapshotChunk>;
std::uint32_t checksum_of(const SnapshotChunk& chunk);

enum class ChunkVerdict : std::uint8_t {
  kStaged,     // the chunk is on the receiver's disk
  kDamaged,    // its checksum is wrong: send it again
  kNotNeeded,  // the receiver has a newer snapshot or a higher term
  kInstalled,  // the whole snapshot is committed at the receiver
};

struct ChunkReply {
  raft::NodeId from, to;
  raft::Term term;  // the receiver's
  std::uint64_t transfer = 0;
  ChunkVerdict verdict = ChunkVerdict::kStaged;
  std::uint64_t number = 0;   // the chunk that it answers
  std::uint64_t through = 0;  // chunks 1 to this one are on the disk
  bool operator==(const ChunkReply&) const = default;
};
using ReplyPtr = std::shared_ptr<const ChunkReply>;

// Estimates the chunk's size on the network.
std::uint64_t encoded_size(const SnapshotChunk& chunk);

// Continues the CRC-32 `before` over more bytes.
std::uint32_t stream_checksum(std::uint32_t before, std::string_view bytes);
void append_row(std::string& stream, std::string_view key, const Row& row);
void append_session(std::string& stream, std::uint64_t client, const Session& session);

// Reads a stream that comes in pieces, cut anywhere: rows by ascending keys, sessions by ascending
// clients. Memory: one piece and one record.
class StreamReader {
 public:
  using OnRow = std::function<Status(std::string key, Row row)>;
  using OnSession = std::function<Status(std::uint64_t client, Session session)>;
  StreamReader(OnRow on_row, OnSession on_session)
      : on_row_(std::move(on_row)), on_session_(std::move(on_session)) {}
  // Errors: kCorruption for a damaged or misordered record, and any error of the two callbacks.
  Status feed(std::string_view piece);
  // Call this after the last piece. Errors: kCorruption if the stream does not match `info`.
  Status finish(const StreamInfo& info) const;

 private:
  OnRow on_row_;
  OnSession on_session_;
  std::string rest_;
  std::optional<std::string> last_key_;
  std::optional<std::uint64_t> last_client_;
  std::uint64_t bytes_ = 0;
  std::uint32_t checksum_ = 0;
};

}  // namespace kv
