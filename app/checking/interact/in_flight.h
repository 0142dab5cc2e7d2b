// The messages in flight. Each receiver has its own queue, so that messages for a node that is down
// do not slow down the others.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <utility>
#include <vector>

#include "app/checking/interact/format.h"

namespace interact {

class InFlight {
 public:
  void add(Envelope envelope) {
    const raft::NodeId to = envelope.message.to;
    queues_[to].push_back({++sent_, std::move(envelope)});
  }
  void add(const std::vector<Envelope>& envelopes) {
    for (const Envelope& envelope : envelopes) add(envelope);
  }

  // Returns the messages for the node, in the order in which they were sent.
  std::vector<const Envelope*> to(raft::NodeId node) const {
    std::vector<const Envelope*> out;
    const auto queue = queues_.find(node);
    if (queue == queues_.end()) return out;
    for (const Sent& sent : queue->second) out.push_back(&sent.envelope);
    return out;
  }
  bool has_any_to(raft::NodeId node) const { return queues_.count(node) > 0; }

  // Removes and returns the messages to this node for which `matches` is true.
  template <class Matches>
  std::vector<Envelope> take(raft::NodeId node, const Matches& matches) {
    std::vector<Envelope> out;
    const auto queue = queues_.find(node);
    if (queue == queues_.end()) return out;
    std::erase_if(queue->second, [&](Sent& sent) {
      if (!matches(std::as_const(sent.envelope))) return false;
      out.push_back(std::move(sent.envelope));
      return true;
    });
    if (queue->second.empty()) queues_.erase(queue);
    return out;
  }

  // Returns the messages that were sent since the last call, in order.
  std::vector<Envelope*> news() {
    std::vector<Sent*> sent;
    for (auto& [node, queue] : queues_) {
      for (auto at = queue.rbegin(); at != queue.rend() && at->order > told_; ++at)
        sent.push_back(&*at);
    }
    std::sort(sent.begin(), sent.end(),
              [](const Sent* a, const Sent* b) { return a->order < b->order; });
    told_ = sent_;
    std::vector<Envelope*> out;
    for (Sent* one : sent) out.push_back(&one->envelope);
    return out;
  }

 private:
  struct Sent {
    std::uint64_t order = 0;
    Envelope envelope;
  };

  std::map<raft::NodeId, std::deque<Sent>> queues_;  // no queue is empty
  std::uint64_t sent_ = 0, told_ = 0;
};

}  // namespace interact
