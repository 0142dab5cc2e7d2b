// Finds a leader whose message carries too high a commit index. The follower then commits a wrong
// entry, but the mistake is the sender's. Some followers ignore or limit that index, so such a
// message is reported only once it has done harm.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/checks/exchanges.h"
#include "app/simulation/checks/watched_node.h"

namespace check {

class Acknowledgements;

class CommitNotices {
 public:
  // `at` is the event in which the leader has made the message.
  void sent(const WatchedNode& leader, const Acknowledgements& acknowledgements,
            const Letter& letter, const raft::Message& message, const sim::Position& at);
  void received(const WatchedNode& follower, const Letter& letter, Index last);
  // Judges the messages that have arrived in this event.
  void see(const sim::ClusterView& view, Differences& found);

 private:
  struct Notice {
    std::uint64_t letter = 0;
    sim::Position at{};
    NodeId from{}, to{};
    Index commit{};
    Index most{};              // the highest commit index that the leader could safely send
    bool uncommitted = false;  // otherwise the follower has not acknowledged the entry
    Index commit_before{}, last_before{};  // of the follower
  };

  bool has_harmed(const Notice& notice, const sim::ClusterView& view) const;

  std::vector<Notice> sent_, arrived_;
  bool answers_heartbeats_ = false;  // so a halt at a heartbeat is due to what that one carries
};

}  // namespace check
