// One term of a planned run. witness.h turns a series of them into a scenario.
#pragma once

#include "app/checking/drawn/drawing.h"

namespace drawn {

// A follower takes the leader's first `length` entries.
struct Copy {
  std::size_t follower = 0, length = 0;
};

// The leader wins, appends entries, and sends prefixes of its log. Then it crashes and restarts.
struct Reign {
  raft::Term term;
  std::size_t leader = 0;
  Places voters{};          // without the leader
  std::size_t appends = 0;  // 0: it crashes before its empty entry is on the disk
  std::vector<Copy> copies{};
};
using Reigns = std::vector<Reign>;

// Changes logs, terms and votes as the reign does.
inline void play(const Reign& reign, Drawing& state) {
  Node& leader = state[reign.leader];
  leader.term = reign.term;
  leader.vote = id_of(reign.leader);
  leader.log.insert(leader.log.end(), reign.appends, reign.term);
  for (const std::size_t voter : reign.voters) {
    state[voter].term = reign.term;
    state[voter].vote = leader.vote;
  }
  for (const Copy& copy : reign.copies) {
    Node& follower = state[copy.follower];
    if (follower.term < reign.term) follower.vote = raft::kNoNode;
    follower.term = reign.term;
    follower.log = leader.log;
    follower.log.resize(copy.length);
  }
}

}  // namespace drawn
