// Copies what the nodes' simulated disks have stored at one moment, for another thread to write.
#pragma once

#include <memory>
#include <vector>

#include "app/simulation/cluster/cluster.h"
#include "app/simulation/session/recording.h"
#include "app/support/words/phrase.h"
#include "storage/cow_file.h"

namespace session {

// The pages never change, and the simulation does not share them.
using StoredPages = std::vector<std::shared_ptr<const storage::Chunk>>;
using StoredSet = std::vector<StoredPages>;  // n1, n2 and so on
DiskImages images_of(const StoredSet& set);

class StoredSetCopier {
 public:
  // Copies the pages that have changed since the last call. If a cluster could not boot from the
  // databases, it returns the reason, and set() stays as it was.
  words::Phrase copy(const sim::Cluster& cluster);
  // The last sound set. Empty if there was none.
  const StoredSet& set() const { return set_; }

 private:
  struct Database {
    storage::CowFile file;
    StoredPages pages;
    bool sound = true;
    void follow(storage::CowFile now, bool suspect);
  };
  words::Phrase copy_node(const sim::Cluster& cluster, raft::NodeId node);

  std::vector<Database> databases_;
  StoredSet set_;
};

}  // namespace session
