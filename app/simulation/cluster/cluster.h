// The simulated cluster: nodes, disks, network and clients, in one process with one queue of
// events. The same seed and commands give the same run with every compiler.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/config.h"
#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/time.h"
#include "app/simulation/cluster/view.h"
#include "raft/result.h"

namespace storage {
class SimDisk;
}  // namespace storage

namespace sim {

// A 128-bit hash of the logical state. It never depends on the bytes of database files.
struct Digest {
  std::uint64_t high = 0;
  std::uint64_t low = 0;
  auto operator<=>(const Digest&) const = default;
  std::string text() const;  // 32 hex digits
};

// A digest of the whole state, plus a two-byte hash of each part of the state. The short hashes
// show which part differs between two states.
struct Fingerprint {
  Digest digest;
  std::string parts;
  bool operator==(const Fingerprint&) const = default;
};
// Names the first part that differs, such as "n3 log" or "messages". Returns an empty string if no
// part differs or the two cannot be compared.
std::string fingerprint_difference(std::string_view parts, std::string_view other_parts);

class FactSink {
 public:
  virtual ~FactSink() = default;
  virtual void on_fact(const Fact& fact) = 0;
};

// A `crash at=…` command that waits for its crash point. It is cancelled at the deadline.
struct ArmedTrap {
  Crash crash;
  Instant deadline;
};

class Watchers;  // watchers.h
struct Due;

class Cluster {
 public:
  // Boots the nodes; their first writes are durable at tick 0. Node i starts from databases[i - 1],
  // which holds bytes from database(), or is empty for a new node. Errors: kInvalidArgument for a
  // bad config; kCorruption or kVersion if a database is damaged or is not a Raftarium database.
  static Result<Cluster> boot(ClusterConfig config, const std::vector<std::string>& databases = {});
  Cluster(Cluster&&) noexcept;
  Cluster& operator=(Cluster&&) noexcept;
  ~Cluster();
  // Returns an independent copy. Given the same commands, it runs exactly like the original.
  Cluster clone() const;

  // Sets the receiver of facts, or null for none. The cluster does not own it. Copies have no sink.
  void set_fact_sink(FactSink* sink);
  // Lets the watchers look inside the nodes, or nobody. The cluster does not own them. Copies have
  // none.
  void watch(Watchers* watchers);

  // Runs one command at the current instant, as one event. Errors: kInvalidArgument or kNotFound if
  // that is impossible (no such node, node already down, message not in flight). After an error the
  // state and the event count are unchanged.
  Status execute(const Command& command);

  // Delivers the message now, as one event. It may still be lost, or wait at a paused node. If it
  // waits for its sender's disk, that write finishes first. Errors: the same as for Deliver.
  Status arrive(std::uint64_t message);

  // Handles the next item of the queue, as one event.
  void step();
  // Whether the queue has an item. It always has one while a node is up or a client waits.
  bool has_next() const;
  Instant next_instant() const;  // REQUIRES: has_next()
  Due due() const;               // likewise
  // Moves time to `at` without handling anything. REQUIRES: no item is due before `at`.
  void advance_clock(Instant at);
  // Handles all items that are due before `at`, then moves time to `at`.
  void run_until(Instant at);

  // Returns the bytes of the node's database, after recovery from any crash. Errors: kNotFound if
  // there is no such node or its disk is lost.
  Result<std::string> database(NodeId node) const;
  // The members that a node with an empty disk starts with.
  raft::ConfState boot_configuration() const;
  // The node's simulated disk, valid until the next event. REQUIRES: the node exists.
  const storage::SimDisk& disk(NodeId node) const;

  // Returns a copy of the node's core, without its server. The copy uses `storage` only for
  // snapshots, and `storage` must outlive it. REQUIRES: the node runs the built-in core.
  raft::RawNode core(NodeId node, const raft::Storage& storage) const;

  // A token that identifies the current state, for use as a cache key. The token stays the same
  // until the next event, and differs between clusters.
  using Moment = std::shared_ptr<const void>;
  Moment moment() const;

  Position position() const;
  const ClusterConfig& config() const;
  std::vector<ArmedTrap> traps() const;  // scheduled crashes, even if past their deadline
  ClusterView view() const;
  // Like view(), but without configuration, messages, links and requests, so its cost does not grow
  // with the run. The result is cached node by node, and is valid until the next event.
  const ClusterView& nodes_view() const;
  // The request with this id; null if there is none. Valid until the cluster's next event.
  const RequestView* request(std::uint64_t id) const;
  std::uint64_t request_count() const;  // also the highest id
  Digest digest() const;
  Fingerprint fingerprint() const;
  // Estimates the cost of a digest by counting rows, sessions, messages, clients and links.
  std::uint64_t digest_items() const;
  // Keeps the nodes' equal rows and database pages only once. Nodes with the same log have many.
  void share_equal_parts();
  // Estimates the memory that this cluster does not share with `before`, an earlier state of the
  // run.
  std::uint64_t bytes_beyond(const Cluster& before) const;

  struct State;  // private to this folder; see cluster_state.h

 private:
  explicit Cluster(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace sim
