// What is due in the simulation, earliest first.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "app/simulation/cluster/time.h"
#include "raft/assert.h"

namespace sim {

// The order of items that are due at the same instant. Ticks are ordered by node id.
enum class Phase : std::uint8_t { kSync, kApply, kDelivery, kClient, kTick };

struct QueueItem {
  Instant at;
  Phase phase = Phase::kSync;
  std::uint64_t order = 0;    // a running number, or the node's id for a tick
  std::uint64_t subject = 0;  // the id of a node, message or client
  std::uint64_t stamp = 0;    // the item is cancelled when its subject's stamp changes
  auto operator<=>(const QueueItem&) const = default;
};

// No two items are equal, so their order does not depend on the library's heap.
class EventQueue {
 public:
  bool empty() const { return heap_.empty(); }
  // REQUIRES for these two: !empty().
  const QueueItem& first() const { return heap_.front(); }
  void drop_first() {
    std::pop_heap(heap_.begin(), heap_.end(), Later());
    heap_.pop_back();
  }

  void add(const QueueItem& item) {
    heap_.push_back(item);
    std::push_heap(heap_.begin(), heap_.end(), Later());
  }

  // Removes the earliest item that `matches`. REQUIRES: there is one.
  template <class Matches>
  void drop_earliest(const Matches& matches) {
    auto found = heap_.end();
    for (auto item = heap_.begin(); item != heap_.end(); ++item) {
      if (matches(*item) && (found == heap_.end() || *item < *found)) found = item;
    }
    RAFT_ASSERT(found != heap_.end());
    heap_.erase(found);
    std::make_heap(heap_.begin(), heap_.end(), Later());
  }

 private:
  struct Later {
    bool operator()(const QueueItem& a, const QueueItem& b) const {
      if (a.at == b.at) [[unlikely]]
        return a > b;
      return a.at.millis > b.at.millis;
    }
  };

  std::vector<QueueItem> heap_;
};

}  // namespace sim
