// What the pictures of a moment show in addition to the cluster's state.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "app/explaining/explain/repeated_entries.h"
#include "app/pictures/desk_picture/gone_entry.h"
#include "app/simulation/cluster/view.h"

namespace session {
struct HistoryKnown;
}

namespace presenting {

// What a lesson asks the learner to look at.
struct Pointed {
  std::vector<raft::NodeId> nodes{};
  std::vector<std::pair<raft::NodeId, raft::NodeId>> links{};  // sender and receiver
  std::vector<std::uint64_t> entries{};
  // The node that the lesson selects, or kNoNode.
  raft::NodeId selected() const { return nodes.empty() ? raft::kNoNode : nodes.back(); }
  bool operator==(const Pointed&) const = default;
};

struct Marks {
  Pointed pointed{};
  std::vector<raft::NodeId> broken{};  // the nodes of all violations so far
  std::vector<scene::GoneEntry> gone{};
  raft::Index overdue{};                       // see analysis::overdue_index()
  std::map<raft::NodeId, float> tick_share{};  // see scene::TickShares
  bool foretells = true;                       // the logs may show what will happen to an entry
  std::vector<raft::NodeId> led{};             // they are down, and led their terms
  // The verdicts on the clients' answers, or null. They belong to the run.
  const session::HistoryKnown* history = nullptr;
  std::vector<explain::RepeatedEntry> repeats{};
  std::vector<std::vector<raft::NodeId>> last_partition{};  // its sides, also after it has healed
};

}  // namespace presenting
