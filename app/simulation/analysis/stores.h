// How the nodes' key-value stores differ. No answer costs more with many keys or long logs.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>
#include "app/simulation/analysis/nodes.h"

namespace analysis {

// False in a trace, for a disk that cannot be read, and while a lesson hides the store or the
// applied index.
bool has_known_store(const NodeView& node);
// Returns null if the store lacks the key, or is not known.
const kv::Row* stored_row(const NodeView& node, const std::string& key);
// Returns the known store that has applied the most entries, or null.
const NodeView* newest_store(const ClusterView& view);

// A healthy follower applies an entry a little after the leader. Returns an index that some node
// had applied kHealthyDelay ago, so that all should have by now. 0: the facts show none.
raft::Index overdue_index(const ClusterView& view, const std::deque<sim::Fact>& facts);

// The absence of a key has an age, too.
enum class ValueAge : std::uint8_t {
  kCurrent,
  kOld,       // the newest store has another value
  kLate,      // it is old, the node runs, and the write that it lacks is overdue
  kDiverged,  // a store with the same applied index has another value
};
// REQUIRES: the node's store is known.
ValueAge value_age(const ClusterView& view, const NodeView& node, const std::string& key,
                   raft::Index overdue);

// Returns up to `most` keys: first those that clients ask for, then those on
// which stores differ, then others.
std::vector<std::string> keys_to_show(const ClusterView& view, std::size_t most);
// Returns up to `most` keys, beginning with the one that was written last. A deleted key counts
// while some store still holds it.
std::vector<std::string> last_written_keys(const ClusterView& view, std::size_t most);

}  // namespace analysis
