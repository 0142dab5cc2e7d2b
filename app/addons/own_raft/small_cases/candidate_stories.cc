// A candidate gets one kind of reply from each voter, in every order. Only n1 ever leads, so no
// voter has a newer log.
#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "app/addons/own_raft/small_cases/leader_judge.h"
#include "app/addons/own_raft/small_cases/moves.h"
#include "app/addons/own_raft/small_cases/reply_groups.h"
#include "raft/quorum.h"

namespace small_cases {
namespace {

enum class Ballot : std::uint8_t {
  kGranted,
  kRefused,
  kGrantedTwice,
  kRefusedTwice,
  kGrantedLate,    // the vote is for the previous term, and arrives only now
  kGrantedBefore,  // the vote has arrived in the previous term, and now the voter is silent
  kRefusedBefore,  // a refusal has arrived in the previous term, and now the voter grants its vote
  kNewerTerm,
};
using Ballots = std::vector<Ballot>;  // of n2, n3 and so on; the other nodes are silent

class Candidacy {
 public:
  Candidacy(Cluster& cluster, Ballots ballots)
      : cluster_(cluster),
        ballots_(std::move(ballots)),
        voters_(nodes_between(
            2, std::max<std::size_t>(ballots_.size() + 1, raft::majority_of(cluster.size())))) {}

  void play() {
    if (cluster_[kN1].leads()) stand(cluster_, kN1, voters_);
    // A node that still trusts a leader may ignore vote requests (§6).
    for (const raft::NodeId voter : voters_) {
      if (cluster_[voter].leader != raft::kNoNode) cluster_.campaign(voter);
    }
    if (has(kGrantedLate) || has(kGrantedBefore) || has(kRefusedBefore)) lose_an_election();
    begin_term();
    for (std::size_t i = 0; i < ballots_.size(); ++i) ask(voters_[i], ballots_[i]);
    for (std::size_t i = 0; i < ballots_.size(); ++i) hand_over(voters_[i], ballots_[i]);
    await_result();
  }

 private:
  using enum Ballot;

  bool has(Ballot ballot) const { return std::count(ballots_.begin(), ballots_.end(), ballot) > 0; }

  // Makes n1 a candidate in a term that no voter has seen, and keeps its requests.
  void begin_term() {
    if (!stand_in(cluster_, kN1, voters_, {highest_term(cluster_).value + 1}))
      cluster_.give_up(words::phrase("{1} does not start an election", kN1));
    term_ = cluster_[kN1].term;
    for (const raft::NodeId voter : voters_)
      requests_[voter] = {vote_request(cluster_, kN1, voter)};
  }

  // A voter refuses if it has voted for itself.
  void make_rival(raft::NodeId voter, raft::Term term) {
    Nodes others = nodes_between(2, cluster_.size());
    std::erase(others, voter);
    stand_in(cluster_, voter, others, term);
    if (cluster_[voter].term != term)
      cluster_.give_up(words::phrase("{1} does not start an election", voter));
  }

  void lose_an_election() {
    begin_term();
    for (std::size_t i = 0; i < ballots_.size(); ++i) {
      const raft::NodeId voter = voters_[i];
      const Ballot ballot = ballots_[i];
      if (ballot != kGrantedLate && ballot != kGrantedBefore && ballot != kRefusedBefore) continue;
      if (ballot == kRefusedBefore) make_rival(voter, term_);
      replies_[voter] = replies_to(cluster_, voter, requests_[voter]);
      if (ballot == kGrantedLate) continue;
      for (const SentPtr& reply : std::exchange(replies_[voter], {})) cluster_.deliver(reply);
    }
  }

  void ask(raft::NodeId voter, Ballot ballot) {
    if (ballot == kGrantedLate || ballot == kGrantedBefore) return;
    const bool refuses = ballot == kRefused || ballot == kRefusedTwice;
    if (refuses) make_rival(voter, term_);
    if (ballot == kNewerTerm) make_rival(voter, {term_.value + 1});
    replies_[voter] = replies_to(cluster_, voter, requests_[voter]);
    // Silence is as good as a refusal.
    if (refuses || ballot == kNewerTerm) return;
    if (replies_[voter].empty() || replies_[voter].back()->message.reject) {
      cluster_.give_up(words::phrase("{1} does not vote for {2}", voter, kN1));
    }
  }

  void hand_over(raft::NodeId voter, Ballot ballot) {
    for (const SentPtr& reply : replies_[voter]) {
      const Case& one = cluster_.deliver(reply);
      if (reply->message.term > term_) newer_.push_back(&one);
      const std::size_t votes = supporters_of(cluster_, kN1, term_).size();
      if (winning_ == nullptr && votes >= raft::majority_of(cluster_.size())) winning_ = &one;
      if (ballot == kGrantedTwice || ballot == kRefusedTwice) cluster_.deliver(reply);
    }
  }

  void await_result() {
    // A candidate that gives up after a strange reply only loses time.
    const bool must_win =
        winning_ != nullptr && !has(kRefusedTwice) && !has(kGrantedLate) && !has(kNewerTerm);
    const bool must_yield = newer_.size() + 1 >= cluster_.size();
    const auto is_open = [this] {
      return !cluster_.stopped() && cluster_[kN1].term == term_ && !cluster_[kN1].leads();
    };
    const int ticks = must_win || must_yield ? kTicksToHeedReply : 1;
    for (int tick = 0; tick < ticks && is_open(); ++tick) cluster_.tick(kN1);
    if (!is_open()) return;
    if (must_yield) return accuse_of_keeping_term(cluster_, *newer_.front());
    if (!must_win) return;
    cluster_.accuse(
        *winning_,
        {"majority-not-leading", "§5.2",
         words::phrase(
             "{1} has received {2} of {3} votes in term {4}, but {5} ticks later it does not lead",
             kN1, supporters_of(cluster_, kN1, term_).size(), cluster_.size(), term_, ticks)});
  }

  Cluster& cluster_;
  Ballots ballots_;
  Nodes voters_;
  raft::Term term_;
  std::map<raft::NodeId, std::vector<SentPtr>> requests_, replies_;
  const Case* winning_ = nullptr;   // the reply that has completed a majority
  std::vector<const Case*> newer_;  // the replies of a newer term
};

// Returns all lists of up to `voters` ballots, the shortest first.
std::vector<Ballots> all_ballots(std::size_t voters) {
  std::vector<Ballots> all{{}};
  for (std::size_t i = 0; all[i].size() < voters; ++i) {
    for (int kind = 0; kind <= static_cast<int>(Ballot::kNewerTerm); ++kind) {
      Ballots longer = all[i];
      longer.push_back(static_cast<Ballot>(kind));
      all.push_back(std::move(longer));
    }
  }
  return all;
}

std::vector<Story> candidate_stories(Depth depth) {
  using enum Ballot;
  std::vector<Story> stories;
  const auto add = [&stories](std::size_t nodes, const Ballots& ballots) {
    stories.push_back({.play = [ballots](Cluster& cluster) { Candidacy(cluster, ballots).play(); },
                       .nodes = nodes,
                       .equal_logs = false});
  };
  if (depth == Depth::kThorough) {
    for (std::size_t nodes = 2; nodes <= 5; ++nodes) {
      for (const Ballots& ballots : all_ballots(std::min<std::size_t>(nodes - 1, 3)))
        add(nodes, ballots);
    }
    add(5, {kRefused, kRefused, kGranted, kGranted});
    return stories;
  }
  // Each kind of reply comes where a vote would win, and before the votes that do win.
  for (const Ballots& one : all_ballots(1)) add(3, one);
  for (const Ballots& one : all_ballots(1)) {
    if (one.empty()) continue;
    add(4, {kGranted, one.front()});
    add(4, {one.front(), kGranted, kGranted});
  }
  add(4, {kGranted, kGranted, kRefused});
  add(4, {kRefusedBefore, kRefusedBefore, kRefused});
  add(4, {kNewerTerm, kNewerTerm, kNewerTerm});
  return stories;
}

}  // namespace

Group candidate_group() {
  return {
      .name = "small-candidates",
      .title = words::phrase("a candidate counts votes correctly, however the replies arrive"),
      .part = "2AA",
      .lab_part = "3A",
      .builds_on = {"election", "majority", "one-vote", "newer-term", "late-vote"},
      .stories = candidate_stories,
      .counts =
          [](const Case& one) {
            return one.received && one.received->message.type == raft::MessageType::kVoteReply;
          },
  };
}

}  // namespace small_cases
