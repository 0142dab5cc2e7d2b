// n1 gets any two messages of one term. n2 wins that term with the votes of n4 and n5, and n3 is a
// candidate in it, too. At the end both ask once more, which shows whether n1 has kept its vote.
#include <cstdint>
#include <map>
#include <vector>

#include "app/addons/own_raft/small_cases/moves.h"
#include "app/addons/own_raft/small_cases/reply_groups.h"
#include "app/addons/own_raft/small_cases/two_step_groups.h"

namespace small_cases {
namespace {

using raft::NodeId;
using words::phrase;

enum class TermStep : std::uint8_t {
  kWinnerAsks,
  kRivalAsks,
  kHeartbeat,
  kFirstEntries,
  kLaterEntries,  // their message says that the first are committed
  // These two can only come first.
  kStands,
  kIsRefused,  // n1 stands, and a majority refuses it
};
using TermSteps = std::vector<TermStep>;

class ContestedTerm {
 public:
  explicit ContestedTerm(Cluster& cluster) : cluster_(cluster) {}

  void play(const TermSteps& steps) {
    begin_term(steps.front() >= kStands);
    win_term();
    for (const TermStep step : steps) take_step(step);
    take_step(kRivalAsks);
    take_step(kWinnerAsks);
    pass_on(cluster_, kN1, kN2);
  }

 private:
  using enum TermStep;

  Nodes others_than(NodeId node) const {
    Nodes others = cluster_.members();
    std::erase(others, node);
    return others;
  }

  // Only n4 and n5 get its pre-votes, since a refusal of another candidate would use up the term.
  void stand_in_term(NodeId node) {
    if (!stand_in(cluster_, node, {kN4, kN5}, term_) || cluster_[node].term != term_)
      cluster_.give_up(phrase("{1} does not start an election", node));
  }

  void begin_term(bool with_n1) {
    for (const NodeId node : cluster_.members()) {
      if (cluster_[node].leads()) stand(cluster_, node, others_than(node));
    }
    // A node that still trusts a leader may ignore vote requests (§6).
    for (const NodeId node : cluster_.members()) {
      if (cluster_[node].leader != raft::kNoNode) cluster_.campaign(node);
    }
    term_ = {highest_term(cluster_).value + 1};
    stand_in_term(kN3);
    messages_[kRivalAsks] = {vote_request(cluster_, kN3, kN1)};
    if (with_n1) {
      stand_in_term(kN1);
      for (const NodeId voter : {kN2, kN4, kN5})
        own_requests_.push_back(vote_request(cluster_, kN1, voter));
    }
    stand_in_term(kN2);
    messages_[kWinnerAsks] = {vote_request(cluster_, kN2, kN1)};
  }

  void win_term() {
    for (const NodeId voter : {kN4, kN5}) {
      cluster_.deliver(vote_request(cluster_, kN2, voter));
      pass_on(cluster_, voter, kN2);
    }
    for (int tick = 0; tick < kTicksToHeedReply && !cluster_[kN2].leads(); ++tick)
      cluster_.tick(kN2);
    if (!cluster_[kN2].leads())
      return cluster_.give_up(phrase("a candidate that could win is not elected"));
    std::vector<SentPtr>& first = messages_[kFirstEntries] = cluster_.take(kN2, kN1);
    messages_[kHeartbeat] = next_requests(cluster_, kN2, kN1);
    cluster_.propose(kN2);
    for (const SentPtr& request : next_requests(cluster_, kN2, kN1)) first.push_back(request);
    commit_all(cluster_, kN2, {kN4, kN5}, false);
    cluster_.take(kN2, kN1);
    cluster_.propose(kN2);
    messages_[kLaterEntries] = next_requests(cluster_, kN2, kN1);
  }

  void take_step(TermStep step) {
    for (const SentPtr& message : messages_[step]) cluster_.deliver(message);
    if (step != kIsRefused) return;
    for (const SentPtr& request : own_requests_) {
      if (request) cluster_.deliver(reply_in(cluster_.deliver(request), *request));
    }
  }

  Cluster& cluster_;
  raft::Term term_;
  std::map<TermStep, std::vector<SentPtr>> messages_;
  std::vector<SentPtr> own_requests_;  // n1's, if it stands
};

std::vector<Story> pair_stories(Depth depth) {
  const std::size_t length = depth == Depth::kThorough ? 3 : 2;
  std::vector<Story> stories;
  std::vector<TermSteps> orders{{}};
  for (std::size_t i = 0; i < orders.size(); ++i) {
    const TermSteps order = orders[i];
    if (order.size() >= 2)
      stories.push_back({[order](Cluster& cluster) { ContestedTerm(cluster).play(order); }});
    const TermStep last = order.empty() ? TermStep::kIsRefused : TermStep::kLaterEntries;
    for (int step = 0; step <= static_cast<int>(last) && order.size() < length; ++step) {
      orders.push_back(order);
      orders.back().push_back(static_cast<TermStep>(step));
    }
  }
  return stories;
}

}  // namespace

Group pair_group() {
  return {.name = "small-pairs",
          .title = phrase("a node handles any two messages of one term, in either order"),
          .part = "2AB",
          .lab_part = "3B",
          .builds_on = {"one-vote", "vote-lasts", "gives-in", "write", "catch-up"},
          .nodes = 5,
          .stories = pair_stories,
          .counts = [](const Case& one) { return one.received && one.node() == kN1; }};
}

}  // namespace small_cases
