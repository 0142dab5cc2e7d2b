// Looks inside the nodes of a cluster: at their rules, their Readies and their SQL.
#pragma once

#include <cstdint>

#include "app/simulation/cluster/event_queue.h"
#include "kv/server.h"
#include "kv/watcher.h"
#include "storage/sql_watcher.h"

namespace sim {

class NodeWatcher : public kv::Watcher, public storage::SqlWatcher {};

// A node's answer to a client, just before its kSend fact.
struct GivenAnswer {
  raft::NodeId node;
  std::uint64_t request = 0;
  kv::ErrorKind refusal{};
  raft::Index index{};  // the entry of a write, or how far a read's store had to be
};

class Watchers {
 public:
  virtual ~Watchers() = default;
  // The result must stay valid while the cluster runs.
  virtual NodeWatcher& of(raft::NodeId node) = 0;
  // Watching the SQL is slow, so only Step does that, for one event on a copy.
  virtual bool watches_sql() const { return false; }
  virtual void answered(const GivenAnswer& /*answer*/) {}
};

// The next item of a cluster's queue.
struct Due {
  Phase phase = Phase::kTick;
  std::uint64_t subject = 0;  // the id of a node, message or client
  std::uint64_t round = 0;    // kSync: the Ready round whose write it completes; 0: none
  std::uint64_t request = 0;  // kClient: the client's open request; 0: none
  bool backs_off = false;     // kClient: the timer is a pause before the next attempt
};

}  // namespace sim
