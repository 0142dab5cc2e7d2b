// Holds read requests until a majority confirms that this node is still the leader (thesis section
// 6.4). `Raft` uses these classes only while it is the leader.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/message.h"
#include "raft/quorum.h"

namespace raft {

class ReadQueue {
 public:
  struct Read {
    std::uint64_t number = 0;  // travels with the heartbeat that asks for confirmation
    Message request;
    Index index;  // the commit index when the read was queued
    Votes acks;
  };

  bool empty() const { return reads_.empty(); }
  // Queues a read at `index`, with the leader's own acknowledgement, and returns its number.
  // Numbers never repeat, so a reply to an older heartbeat cannot confirm a newer read.
  std::uint64_t add(Message request, Index index, NodeId leader);
  // Returns a new number for a heartbeat that starts no read.
  std::uint64_t next_number() { return next_number_++; }
  // The newest read's number, 0 if there is none.
  std::uint64_t newest() const { return reads_.empty() ? 0 : reads_.back().number; }
  // Records a member's reply to the heartbeat `number`, for the last read that was queued before
  // it. If that completes a majority, removes and returns this read and all earlier ones, oldest
  // first.
  std::vector<Read> acknowledge(const ConfState& config, std::uint64_t number, NodeId from);
  // Removes and returns the reads that a majority of `config` has already confirmed.
  std::vector<Read> take_confirmed(const ConfState& config);
  void clear() { reads_.clear(); }
  void append_conduct(const NodeNames& names, std::string& out) const;  // conduct.h

 private:
  std::vector<Read> take_before(std::vector<Read>::iterator end);

  std::vector<Read> reads_;
  std::uint64_t next_number_ = 1;
};

// Tracks how long a leader can be sure that it still leads. With check-quorum, a member that
// answers a heartbeat votes for no other node for an election timeout (thesis section 6.4.1). The
// leader counts that time from when it sent the heartbeat, since the heartbeat cannot have arrived
// earlier. All times are the leader's ticks.
class Lease {
 public:
  // Records that the leader sent a heartbeat with this number to all members.
  void sent(std::uint64_t number, std::uint64_t now, std::uint64_t election_tick);
  void answered(std::uint64_t number, NodeId from);
  // Records that the member's promise not to vote starts at `tick`.
  void renewed(NodeId from, std::uint64_t tick);
  bool holds(const ConfState& config, NodeId self, std::uint64_t now,
             std::uint64_t election_tick) const;
  // Returns nullopt unless a majority has answered.
  std::optional<std::uint64_t> age(const ConfState& config, NodeId self, std::uint64_t now) const;
  void clear();

 private:
  struct Round {
    std::uint64_t number = 0;
    std::uint64_t tick = 0;
  };
  std::vector<Round> rounds_;  // oldest first
  // For each member: when the leader sent the newest heartbeat that this member has answered.
  std::vector<std::pair<NodeId, std::uint64_t>> answers_;
};

// Encodes the number as a heartbeat's context: 8 bytes, little-endian. 0 gives an empty context.
Context read_context(std::uint64_t number);
// Decodes such a context. Returns 0 for any other text.
std::uint64_t read_number(std::string_view context);

}  // namespace raft
