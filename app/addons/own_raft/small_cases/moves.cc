#include "app/addons/own_raft/small_cases/moves.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>

namespace small_cases {
namespace {

using raft::NodeId;
using words::phrase;

// A core that polls needs a few ticks to act on what it has heard.
constexpr int kTicksToAct = 4;

void lose_messages_of(Cluster& cluster, NodeId node) {
  for (const NodeId to : cluster.members()) cluster.take(node, to);
}

void pass_on_replies(Cluster& cluster, NodeId from, NodeId to) {
  for (const SentPtr& sent : cluster.take(from, to)) {
    if (raft::is_reply(sent->message.type)) cluster.deliver(sent);
  }
}

// The running nodes besides this one, and as many more as it needs for a majority.
Nodes running_peers(const Cluster& cluster, NodeId node) {
  Nodes peers;
  for (const NodeId other : cluster.members()) {
    if (other != node && cluster.started(other)) peers.push_back(other);
  }
  for (const NodeId other : cluster.members()) {
    if (other != node && !cluster.started(other) && peers.size() < cluster.size() / 2)
      peers.push_back(other);
  }
  return peers;
}

// Delivers the node's requests and their replies, voter by voter, until `done` holds.
bool canvass(Cluster& cluster, NodeId node, const Nodes& voters,
             const std::function<bool()>& done) {
  for (int ticks = 0; ticks <= kTicksToAct && !done(); ++ticks) {
    if (ticks > 0) cluster.tick(node);
    for (const NodeId voter : voters) {
      if (done()) break;
      cluster.take(voter, node);
      for (const SentPtr& request : cluster.take(node, voter)) {
        if (!is_from_leader(*request)) cluster.deliver(request);
      }
      pass_on_replies(cluster, voter, node);
    }
  }
  return done();
}

// Lets a leader hear of a newer term. No log changes.
void depose(Cluster& cluster, NodeId leader) {
  const Nodes peers = running_peers(cluster, leader);
  for (const NodeId peer : peers) {
    if (!cluster[leader].leads()) return;
    if (!cluster[peer].leads()) {
      Nodes voters = cluster.members();
      std::erase_if(voters, [&](NodeId node) { return node == leader || node == peer; });
      if (stand_in(cluster, peer, voters, {cluster[leader].term.value + 1}))
        cluster.deliver(vote_request(cluster, peer, leader));
      lose_messages_of(cluster, peer);
    }
    if (!cluster[leader].leads() || cluster[peer].term <= cluster[leader].term) continue;
    cluster.take(peer, leader);
    for (const SentPtr& request : next_requests(cluster, leader, peer)) cluster.deliver(request);
    pass_on_replies(cluster, peer, leader);
  }
  for (std::uint64_t i = 0; i <= 2 * kElectionTick && cluster[leader].leads(); ++i)
    cluster.tick(leader);
}

bool has_applied_all(const NodeState& node, raft::Index last) {
  if (node.commit < last || node.last() < last) return false;
  // The labs' core does not see an empty entry being applied.
  return node.applied >= last || (node.disk && (*node.log)[last.value - 1]->data.empty());
}

}  // namespace

raft::Term highest_term(const Cluster& cluster) {
  raft::Term term;
  for (const NodeId node : cluster.members()) term = std::max(term, cluster[node].term);
  return term;
}

bool has_log_of(const Cluster& cluster, NodeId follower, NodeId leader) {
  return common_end(cluster[follower], cluster[leader]) == cluster[leader].last();
}

void pass_on(Cluster& cluster, NodeId from, NodeId to) {
  for (const SentPtr& sent : cluster.take(from, to)) cluster.deliver(sent);
}

void end_lease(Cluster& cluster, NodeId node) {
  const raft::Term term = cluster[node].term;
  for (std::uint64_t i = 0; i < kElectionTick && cluster[node].term == term; ++i)
    cluster.tick(node);
  lose_messages_of(cluster, node);
}

SentPtr vote_request(Cluster& cluster, NodeId candidate, NodeId voter) {
  SentPtr request;
  for (int ticks = 0; ticks <= kTicksToAct && !request; ++ticks) {
    if (ticks > 0) cluster.tick(candidate);
    for (const SentPtr& sent : cluster.take(candidate, voter)) {
      if (asks_for_vote(*sent)) request = sent;
    }
  }
  return request;
}

bool stand(Cluster& cluster, NodeId node, const Nodes& voters) {
  constexpr int kAttempts = 3;
  if (cluster[node].leads()) depose(cluster, node);
  for (int attempt = 0; attempt < kAttempts && !cluster[node].leads() && !cluster.stopped();
       ++attempt) {
    lose_messages_of(cluster, node);
    const raft::Term term = cluster.campaign(node).before.term;
    const auto stands = [&] {
      return cluster[node].term > term && cluster[node].role != raft::Role::kFollower;
    };
    if (canvass(cluster, node, voters, stands)) return !cluster.stopped();
    if (cluster[node].term > term) continue;
    for (const NodeId voter : voters) {
      if (attempt == 0 || cluster[voter].leads()) end_lease(cluster, voter);
    }
  }
  return false;
}

bool stand_in(Cluster& cluster, NodeId node, const Nodes& voters, raft::Term term) {
  while (stand(cluster, node, voters)) {
    if (cluster[node].term >= term) return true;
  }
  return false;
}

void elect(Cluster& cluster, NodeId node, const Nodes& voters) {
  constexpr int kAttempts = 4;
  if (cluster[node].leads()) depose(cluster, node);
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    if (!stand_in(cluster, node, voters, {highest_term(cluster).value + 1})) break;
    if (canvass(cluster, node, voters, [&] { return cluster[node].leads(); })) return;
    for (const NodeId voter : voters) end_lease(cluster, voter);
  }
  cluster.give_up(phrase("a candidate that could win is not elected"));
}

void grow(Cluster& cluster, NodeId leader, raft::Index last) {
  while (cluster[leader].last() < last && !cluster.stopped()) {
    const Case& one = cluster.propose(leader);
    if (one.after.last() <= one.before.last())
      cluster.give_up(phrase("a leader does not take a command"));
  }
}

std::vector<SentPtr> next_requests(Cluster& cluster, NodeId leader, NodeId follower) {
  std::vector<SentPtr> requests = cluster.take(leader, follower);
  for (std::uint64_t i = 0; i < 2 * kElectionTick && requests.empty() && cluster[leader].leads();
       ++i) {
    cluster.tick(leader);
    requests = cluster.take(leader, follower);
  }
  return requests;
}

bool talk(Cluster& cluster, NodeId leader, const Nodes& followers,
          const std::function<bool()>& done) {
  constexpr std::uint64_t kMostRounds = 600;
  // A leader may go back by only one entry at each heartbeat, so a long log needs more time.
  const std::uint64_t patience = 1 + cluster[leader].last().value / 8;
  // A leader may repeat a refused append at once, and mend things only at a tick.
  constexpr std::uint64_t kRoundsPerTick = 16;
  // A follower's clock runs only just after a message, so that it starts no election.
  std::map<NodeId, int> ticks_due;
  std::uint64_t ticks = 0;
  for (std::uint64_t round = 1;
       round <= patience * kMostRounds && ticks <= patience * 4 * kElectionTick; ++round) {
    bool quiet = true;
    for (const NodeId follower : followers) {
      for (const bool back : {true, false}) {
        if (cluster.stopped() || !cluster[leader].leads()) return false;
        if (done()) return true;
        const SentPtr sent =
            back ? cluster.take_one(follower, leader) : cluster.take_one(leader, follower);
        if (!sent) continue;
        cluster.deliver(sent);
        quiet = false;
        if (is_from_leader(*sent)) ticks_due[follower] = 2;
      }
    }
    if (done()) return !cluster.stopped();
    if (!quiet && round % kRoundsPerTick != 0) continue;
    cluster.tick(leader);
    if (++ticks == 1) continue;
    for (const NodeId follower : followers) {
      if (quiet && ticks_due[follower]-- > 0) cluster.tick(follower);
    }
  }
  return false;
}

void replicate(Cluster& cluster, NodeId leader, NodeId follower) {
  if (!talk(cluster, leader, {follower}, [&] { return has_log_of(cluster, follower, leader); }))
    cluster.give_up(phrase("a follower does not get the leader's log"));
}

void commit_all(Cluster& cluster, NodeId leader, const Nodes& followers, bool everywhere) {
  const auto has_all = [&](NodeId node) {
    return has_applied_all(cluster[node], cluster[leader].last());
  };
  const auto done = [&] {
    return has_all(leader) &&
           (!everywhere || std::all_of(followers.begin(), followers.end(), has_all));
  };
  if (!talk(cluster, leader, followers, done))
    cluster.give_up(phrase("a leader's entries are not committed and applied"));
}

void compact(Cluster& cluster, NodeId leader, const Nodes& followers, raft::Index index) {
  commit_all(cluster, leader, followers, false);
  cluster.propose_compaction(leader, index);
  commit_all(cluster, leader, followers, false);
}

void level(Cluster& cluster) {
  const auto rank = [&cluster](NodeId id) {
    const NodeState& node = cluster[id];
    return std::pair(last_entry_of(node), node.leads());
  };
  NodeId best = kN1;
  for (const NodeId node : cluster.members()) {
    if (rank(node) > rank(best)) best = node;
  }
  if (cluster[best].last().value == 0) return;
  const Nodes peers = running_peers(cluster, best);
  cluster.lose_all();
  if (!cluster[best].leads() || cluster[best].term < highest_term(cluster))
    elect(cluster, best, peers);
  cluster.propose(best);
  commit_all(cluster, best, peers, true);
}

}  // namespace small_cases
