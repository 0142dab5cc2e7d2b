// The stories in which a leader brings a node with another log up to date. Its messages arrive in
// order or reversed, and all of them once more when they are late.
#pragma once

#include <vector>

#include "app/addons/own_raft/small_cases/group.h"
#include "app/addons/own_raft/small_cases/log_pairs.h"

namespace small_cases {

std::vector<Story> append_stories(Depth depth);
// The receiver restarts after it has voted, and after its log has changed.
std::vector<Story> restart_stories(Depth depth);
// The leader has compacted its log up to each index.
std::vector<Story> snapshot_stories(Depth depth);

// The sender leads, and commits with the third node before it brings the receiver up to date.
void play_late_follower(Cluster& cluster, const LogPair& pair);

}  // namespace small_cases
