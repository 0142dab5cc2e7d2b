// Collects data from facts and client requests, for the charts and for the timeline of each
// client's requests. It updates incrementally, and starts over when time goes back.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"

namespace explain {

// The kinds of messages that the chart counts, in the chart's order.
enum class TrafficKind : std::uint8_t { kAppend, kHeartbeat, kVote, kSnapshot, kClient };
inline constexpr std::size_t kTrafficKinds = 5;

class RunFigures {
 public:
  // The time at which an operation took effect: when its entry was first applied or, for a read
  // without an entry, when a node answered.
  struct Effect {
    sim::Instant at;
    raft::Term term;
    raft::Index index{};  // breaks ties between entries applied at one instant; 0 for a read
  };
  struct Latency {
    sim::Instant at;  // the time of the commit
    std::uint64_t millis = 0;
    raft::Term term;
  };
  // The state of a node's log from `at` on.
  struct Held {
    sim::Instant at;
    raft::Index first{1}, last, commit;
    bool leads = false;
    raft::Term term;
  };
  struct Traffic {
    std::uint64_t tick = 0;  // in ticks, not thousandths
    raft::Term term;         // the senders' term; 0 for client traffic
    std::uint64_t count = 0;
  };

  void update(const std::deque<sim::Fact>& facts, const sim::ClusterView& view);

  std::optional<Effect> effect_of(const sim::RequestView& request) const;
  // One for each write. Compactions, reads and repeated requests have none.
  const std::vector<Latency>& latencies() const { return latencies_; }
  // Returns the states that each node's log has gone through, sorted by time.
  const std::map<raft::NodeId, std::vector<Held>>& held() const { return held_; }
  const std::vector<Traffic>& traffic(TrafficKind kind) const {
    return traffic_[static_cast<std::size_t>(kind)];
  }
  // The time of the first fact that these figures cover.
  sim::Instant first() const { return first_; }

 private:
  void take(const sim::Fact& fact);
  void hold(const sim::Fact& fact);
  void applied(const sim::Fact& fact);
  void settle(const raft::Entry& entry, bool is_new_write);
  void counted(const sim::Fact& fact);

  std::uint64_t seen_ = 0, oldest_ = 0;  // ids of the newest and the oldest fact seen
  sim::Instant first_;
  // Maps (client, sequence) to the first time that its entry was applied.
  std::map<std::pair<std::uint64_t, std::uint64_t>, Effect> effects_;
  std::map<std::uint64_t, std::vector<Effect>> answers_;  // replies by client, sorted by time
  // The time at which a leader appended each entry. The key includes the term, because two leaders
  // may append at the same index. The entry that is applied first shows which one was committed.
  std::map<std::pair<raft::Index, raft::Term>, sim::Instant> waiting_;
  std::vector<std::pair<raft::Index, sim::Instant>> commits_;  // (commit index, time), ascending
  raft::Index settled_;                                        // highest index applied on any node
  std::vector<Latency> latencies_;
  std::map<raft::NodeId, std::vector<Held>> held_;
  std::vector<Traffic> traffic_[kTrafficKinds];
  std::uint64_t requests_ = 0;  // how many the last view had
};

}  // namespace explain
