// Lets one message arrive on a copy of the cluster, and collects the facts that follow. A forecast
// and a close-up both begin with such a trial.
#pragma once

#include <cstdint>
#include <deque>

#include "app/simulation/cluster/cluster.h"

namespace explain {

class Trial : public sim::FactSink {
 public:
  // REQUIRES: the message is in flight in `before`.
  Trial(const sim::Cluster& before, const sim::MessageView& message);
  Trial(const Trial&) = delete;
  Trial& operator=(const Trial&) = delete;

  // Let the message arrive here, with Cluster::arrive() or with the recorded event.
  sim::Cluster& copy() { return copy_; }
  // Then this finishes the receiver's writes until it has replied, or else all of them.
  void await_reply(bool all_writes = false);

  // They begin with end().
  const std::deque<sim::Fact>& facts() const { return facts_; }
  // The message's arrival or loss. Null if it still waits.
  const sim::Fact* end() const { return facts_.empty() ? nullptr : &facts_.front(); }
  // Null if the receiver has not replied.
  const sim::Fact* reply() const;

 protected:
  void on_fact(const sim::Fact& fact) override;

 private:
  std::uint64_t id_;
  raft::NodeId receiver_;
  std::deque<sim::Fact> facts_;
  sim::Cluster copy_;
};

// Returns the fact in which the receiver sends its reply to this arrival, or null.
const sim::Fact* reply_to(const std::deque<sim::Fact>& facts, const sim::Fact& arrival);

}  // namespace explain
