// Finds the applied entries that repeat a client's request. A store skips those (thesis 6.3).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "app/simulation/cluster/fact.h"
#include "app/simulation/cluster/view.h"

namespace session {
class Session;
}

namespace explain {

struct RepeatedEntry {
  raft::Index index;
  raft::Term term;
  bool doubtful = false;  // a store may have forgotten the client, or had the mistake no-dedupe
};

// True if the node has applied this entry without a change of its store. It is false if that is not
// certain, or hidden.
bool has_skipped(const sim::NodeView& node, const RepeatedEntry& entry);

class RepeatedEntries {
 public:
  // Processes the new facts. The cost is proportional to their number.
  void update(const std::deque<sim::Fact>& facts, const session::Session& session,
              const sim::ClusterView& view);
  // Returns the newest of them, ascending.
  const std::vector<RepeatedEntry>& list() const { return list_; }

 private:
  void see_applied(const raft::Entry& entry);

  struct LastWrite {
    std::uint64_t sequence = 0;
    raft::Index index;
  };
  std::map<std::uint64_t, LastWrite> clients_;
  std::vector<RepeatedEntry> list_;
  std::uint64_t least_sessions_ = UINT64_MAX;  // the lowest limit that an entry has set
  raft::Index applied_;                        // the highest index that any node has applied
  bool had_mistake_ = false;                   // no-dedupe has been on
  std::uint64_t last_ = 0;                     // id of the newest fact seen
};

}  // namespace explain
