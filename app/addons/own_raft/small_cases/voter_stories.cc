#include "app/addons/own_raft/small_cases/voter_stories.h"

#include <algorithm>
#include <cstddef>

#include "app/addons/own_raft/small_cases/log_pairs.h"
#include "app/addons/own_raft/small_cases/moves.h"

namespace small_cases {
namespace {

using raft::NodeId;

// Returns null if the node loses its pre-vote. Its request then cannot occur.
SentPtr request_in_term(Cluster& cluster, NodeId candidate, NodeId voter, raft::Term term) {
  Nodes others{kThird, kSender, kReceiver};
  std::erase(others, candidate);
  return stand_in(cluster, candidate, others, term) ? vote_request(cluster, candidate, voter)
                                                    : nullptr;
}

raft::Term unused_term(const Cluster& cluster) { return {highest_term(cluster).value + 1}; }

// The steps 0 to 3 of an order deliver a request. This one makes the receiver a candidate.
constexpr std::size_t kReceiverStands = 4;

void play_vote_order(Cluster& cluster, const std::vector<std::size_t>& order) {
  if (cluster[kReceiver].term < highest_term(cluster))
    request_in_term(cluster, kReceiver, kSender, highest_term(cluster));
  const raft::Term first = unused_term(cluster);
  std::vector<SentPtr> requests(kReceiverStands);
  for (std::size_t i = 0; i < requests.size(); ++i) {
    if (std::count(order.begin(), order.end(), i) == 0) continue;
    const NodeId candidate = i % 2 == 0 ? kSender : kThird;
    if (stand_in(cluster, candidate, {kReceiver}, {first.value + i / 2}))
      requests[i] = vote_request(cluster, candidate, kReceiver);
    if (!requests[i]) cluster.give_up(words::phrase("a node does not ask for votes"));
  }
  for (const std::size_t step : order) {
    if (step == kReceiverStands) {
      stand(cluster, kReceiver, {kSender, kThird});
    } else {
      cluster.deliver(requests[step]);
    }
  }
}

// The third node asks in a term that the sender has won with the receiver's vote. By then the
// receiver has heard the winner.
void play_late_rival(Cluster& cluster) {
  elect(cluster, kThird, {kSender});
  const raft::Term term = unused_term(cluster);
  if (!stand_in(cluster, kThird, {kReceiver, kSender}, {term.value + 1}))
    return cluster.give_up(words::phrase("{1} does not start an election", kThird));
  const SentPtr to_voter = vote_request(cluster, kThird, kReceiver);
  const SentPtr to_winner = vote_request(cluster, kThird, kSender);
  if (!stand_in(cluster, kSender, {kReceiver}, cluster[kThird].term))
    return cluster.give_up(words::phrase("{1} does not start an election", kSender));
  cluster.take(kReceiver, kSender);
  const SentPtr winning = vote_request(cluster, kSender, kReceiver);
  cluster.deliver(winning);
  pass_on(cluster, kReceiver, kSender);
  cluster.deliver(to_winner);
  // The heartbeats come first, because an entry of this term is reason enough to refuse the rival.
  const std::vector<SentPtr> first = cluster.take(kSender, kReceiver);
  for (const std::vector<SentPtr>& requests : {next_requests(cluster, kSender, kReceiver), first}) {
    for (const SentPtr& request : requests) cluster.deliver(request);
    cluster.deliver(to_voter);
  }
  cluster.deliver(winning);
}

}  // namespace

void ask_for_vote(Cluster& cluster, NodeId candidate, NodeId voter) {
  SentPtr first;
  for (const bool after_lease : {false, true}) {
    first = request_in_term(cluster, candidate, voter, unused_term(cluster));
    if (!first) return;
    cluster.deliver(first);
    const NodeState& asked = cluster.deliver(first).after;
    const bool deserves = last_entry_of(first->sender) >= last_entry_of(asked);
    if (asked.term >= first->message.term && (!deserves || asked.vote == candidate)) break;
    if (!after_lease) {
      end_lease(cluster, voter);
    } else if (deserves && !asked.leads() && !asked.may_have_cut) {
      cluster.give_up(words::phrase("{1} does not vote for {2}", voter, candidate));
    }
  }
  const raft::Term term = unused_term(cluster);
  const SentPtr second = request_in_term(cluster, candidate, voter, term);
  cluster.deliver(request_in_term(cluster, kThird, voter, term));
  cluster.deliver(first);
  cluster.deliver(second);
}

void ask_each_other(Cluster& cluster) {
  ask_for_vote(cluster, kSender, kReceiver);
  ask_for_vote(cluster, kReceiver, kSender);
}

std::vector<Story> vote_order_stories(Depth depth) {
  const std::size_t length = depth == Depth::kThorough ? 4 : 2;
  std::vector<Story> stories;
  std::vector<std::vector<std::size_t>> orders{{0}, {2}, {kReceiverStands}};
  for (std::size_t i = 0; i < orders.size(); ++i) {
    const std::vector<std::size_t> order = orders[i];
    if (order.back() != kReceiverStands)
      stories.push_back({[order](Cluster& cluster) { play_vote_order(cluster, order); }});
    for (std::size_t step = 0; step <= kReceiverStands && order.size() < length; ++step) {
      orders.push_back(order);
      orders.back().push_back(step);
    }
  }
  // A refusal, a repeated request or an old one must not free the vote, and a new term does so
  // once.
  stories.push_back({[](Cluster& cluster) {
    play_vote_order(cluster, {0, 1, 1, 0, 1, 3, 0, 1, 2});
  }});
  stories.push_back({[](Cluster& cluster) {
    play_vote_order(cluster, {0, kReceiverStands, 0, 2, 2, 3});
  }});
  return stories;
}

std::vector<Story> vote_log_stories(Depth depth) {
  std::vector<Story> stories;
  for (const LogPair& pair : log_pairs(depth)) {
    // Both nodes ask, so by default the mirrored pair is left out.
    if (pair.size() == 0 || (depth == Depth::kDefault && pair.receiver < pair.sender)) continue;
    stories.push_back({[pair](Cluster& cluster) {
                         arrange(cluster, pair);
                         ask_each_other(cluster);
                       },
                       depth == Depth::kThorough && pair.size() <= 2});
  }
  stories.push_back({play_late_rival});
  return stories;
}

}  // namespace small_cases
