#include "app/addons/own_raft/small_cases/follower_stories.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <tuple>

#include "app/addons/own_raft/small_cases/log_pairs.h"
#include "app/addons/own_raft/small_cases/moves.h"
#include "app/addons/own_raft/small_cases/voter_stories.h"

namespace small_cases {
namespace {

// The sender's term as leader. It remembers each kind of message that the receiver was sent.
class SendersTerm {
 public:
  SendersTerm(Cluster& cluster, const LogPair& pair) : cluster_(cluster) {
    arrange(cluster, pair);
    std::vector<SentPtr> older = cluster.take(kReceiver, kSender);
    for (const SentPtr& sent : cluster.take(kSender, kReceiver)) remember(sent);
    cluster.lose_all();
    elect(cluster, kSender, {kThird});
    // The new leader still gets the last request of the old one.
    if (!older.empty() && is_from_leader(*older.back())) {
      for (const SentPtr& reply : cluster.deliver(older.back()).sent) cluster.lose(reply);
    }
  }

  // Takes the leader's next requests off the link.
  std::vector<SentPtr> hold() {
    std::vector<SentPtr> requests;
    for (int attempt = 0; attempt < 2 && requests.empty(); ++attempt) {
      for (const SentPtr& sent : next_requests(cluster_, kSender, kReceiver)) {
        if (!is_from_leader(*sent)) continue;
        remember(sent);
        requests.push_back(sent);
      }
    }
    return requests;
  }

  void deliver(const std::vector<SentPtr>& requests) {
    for (const SentPtr& request : requests) cluster_.deliver(request);
  }

  // Delivers requests and replies until the receiver has the log. The last replies stay in flight,
  // so that the last entries are not committed. If `reversed`, a heartbeat overtakes each request.
  bool catch_up(bool reversed) {
    for (int round = 0; round < kMostRounds && goes_on(); ++round) {
      std::vector<SentPtr> requests = hold();
      if (requests.empty()) break;
      if (reversed && round < kReversedRounds) {
        for (const SentPtr& later : hold()) requests.push_back(later);
        std::reverse(requests.begin(), requests.end());
      }
      deliver(requests);
      if (has_log_of(cluster_, kReceiver, kSender)) {
        if (cluster_[kReceiver].last() == cluster_[kSender].last()) return true;
        // The receiver's reply must not pass for an acknowledgement of this entry.
        cluster_.propose(kSender);
      }
      reply();
    }
    return false;
  }

  // Adds an entry that the receiver gets, if the leader sends it without waiting for a reply.
  void add_entry() {
    cluster_.propose(kSender);
    deliver(hold());
  }

  // The leader compacts its log while the receiver hears nothing.
  void compact_unheard(raft::Index through) {
    compact(cluster_, kSender, {kThird}, through);
    // Some cores drop the entries only when they add the next one.
    cluster_.propose(kSender);
    hold();
  }

  // Delivers requests and replies until the leader sends a snapshot, which it returns.
  SentPtr await_snapshot() {
    for (int round = 0;
         round < kMostRounds && goes_on() && !has_log_of(cluster_, kReceiver, kSender); ++round) {
      const std::vector<SentPtr> requests = hold();
      if (requests.empty()) break;
      for (const SentPtr& request : requests) {
        if (request->message.snapshot) return request;
      }
      deliver(requests);
      reply();
    }
    return nullptr;
  }

  // Every earlier request arrives once more. A reply gets through only if it claims more than the
  // receiver has, since the judge must see whether the leader believes it.
  void repeat_all() {
    for (const SentPtr& request : earlier_) {
      for (const SentPtr& sent : cluster_.deliver(request).sent) {
        cluster_.lose(sent);
        if (!sent->message.reject &&
            sent->message.index > common_end(sent->sender, cluster_[kSender]))
          cluster_.deliver(sent);
      }
    }
  }

  // The snapshot arrives again at once, and after each earlier request. A receiver that has lost or
  // lowered its commit index takes it for a new one.
  void repeat_snapshot(const SentPtr& snapshot) {
    std::vector<SentPtr> requests{snapshot};
    for (const SentPtr& request : earlier_) requests.insert(requests.end(), {request, snapshot});
    for (const SentPtr& request : requests) {
      for (const SentPtr& reply : cluster_.deliver(request).sent) cluster_.lose(reply);
    }
  }

 private:
  static constexpr int kMostRounds = 24;
  static constexpr int kReversedRounds = 4;

  bool goes_on() const { return !cluster_.stopped() && cluster_[kSender].leads(); }

  void reply() {
    std::vector<SentPtr> replies = cluster_.take(kReceiver, kSender);
    if (replies.empty()) {
      cluster_.tick(kReceiver);
      replies = cluster_.take(kReceiver, kSender);
    }
    deliver(replies);
  }

  void remember(const SentPtr& sent) {
    const auto kind = [](const raft::Message& m) {
      return std::tuple(m.type, m.term, m.index, m.entries.size(), m.commit);
    };
    const auto is_alike = [&](const SentPtr& old) {
      return kind(old->message) == kind(sent->message);
    };
    if (is_from_leader(*sent) && std::none_of(earlier_.begin(), earlier_.end(), is_alike))
      earlier_.push_back(sent);
  }

  Cluster& cluster_;
  std::vector<SentPtr> earlier_;
};

// By figure 2, a leader may wait for its next entry before it goes back.
void bring_up_to_date(Cluster& cluster, SendersTerm& term, bool reversed) {
  if (term.catch_up(reversed)) return;
  cluster.propose(kSender);
  replicate(cluster, kSender, kReceiver);
}

// The receiver leaves the term, and then gets a request that it would have accepted. With pre-vote
// it may be unable to leave, and the case cannot occur.
void play_outdated(Cluster& cluster, const std::vector<SentPtr>& requests) {
  if (!stand_in(cluster, kReceiver, {kThird}, {cluster[kSender].term.value + 1})) return;
  for (const SentPtr& request : requests) cluster.deliver(request);
}

// Makes the receiver a candidate in the leader's term. With pre-vote, it stays in its own term.
void make_rival(Cluster& cluster) {
  while (!cluster[kReceiver].leads() && cluster[kReceiver].term < cluster[kSender].term) {
    const Case& one = cluster.campaign(kReceiver);
    if (one.after.term == one.before.term) break;
  }
  cluster.take(kReceiver, kSender);
}

struct AppendPlan {
  bool commits_first =
      false;  // the leader commits with the third node before the receiver hears it
  bool reversed = false;
  bool rival = false;  // the receiver is a candidate in the leader's term
};

void play_appends(Cluster& cluster, const LogPair& pair, AppendPlan plan) {
  SendersTerm term(cluster, pair);
  if (plan.rival) make_rival(cluster);
  if (plan.commits_first) {
    cluster.propose(kSender);
    commit_all(cluster, kSender, {kThird}, false);
  }
  bring_up_to_date(cluster, term, plan.reversed);
  term.add_entry();
  if (!plan.commits_first) term.add_entry();
  term.repeat_all();
  if (!plan.rival) return;
  commit_all(cluster, kSender, {kReceiver}, true);
  term.repeat_all();
  pass_on(cluster, kReceiver, kSender);
  cluster.propose(kSender);
  play_outdated(cluster, term.hold());
}

// An election shows whether the receiver has shortened its log in memory, too.
void play_vote_after_conflict(Cluster& cluster) {
  SendersTerm term(cluster, {{1, 1, 1, 1}, {2}});
  bring_up_to_date(cluster, term, false);
  ask_each_other(cluster);
}

void play_restart_after_append(Cluster& cluster, const LogPair& pair) {
  SendersTerm term(cluster, pair);
  // The receiver first learns the term, so that only the entries give it a reason to write.
  term.deliver(term.hold());
  cluster.propose(kSender);
  bring_up_to_date(cluster, term, false);
  cluster.restart(kReceiver);
  term.repeat_all();
  ask_for_vote(cluster, kThird, kReceiver);
}

// The receiver votes in a term that it already has, since it has refused the third node.
void play_restart_after_vote(Cluster& cluster) {
  arrange(cluster, {{1}, {1}});
  ask_for_vote(cluster, kSender, kReceiver);
  cluster.restart(kReceiver);
  if (stand(cluster, kReceiver, {kThird})) cluster.restart(kReceiver);
}

enum class AfterSnapshot : std::uint8_t { kAppends, kVotes, kRestart, kOutdated };

void finish_snapshot(Cluster& cluster, SendersTerm& term) {
  term.repeat_all();
  pass_on(cluster, kReceiver, kSender);
  bring_up_to_date(cluster, term, false);
  term.add_entry();
  term.repeat_all();
}

void play_snapshot(Cluster& cluster, const LogPair& pair, std::size_t through, AfterSnapshot next) {
  SendersTerm term(cluster, pair);
  const std::uint64_t base = cluster.base().value;
  cluster.propose(kSender);
  grow(cluster, kSender, {base + through});
  term.compact_unheard({base + through});
  make_rival(cluster);
  SentPtr snapshot = term.await_snapshot();
  if (!snapshot && !has_log_of(cluster, kReceiver, kSender)) {
    cluster.propose(kSender);
    snapshot = term.await_snapshot();
  }
  // A leader may keep entries that its host has dropped.
  if (!snapshot && through > pair.common())
    cluster.give_up(words::phrase("the leader sends no snapshot"));
  if (next == AfterSnapshot::kOutdated) return play_outdated(cluster, {snapshot});
  cluster.deliver(snapshot);
  if (next == AfterSnapshot::kRestart) {
    cluster.restart(kReceiver);
    term.repeat_snapshot(snapshot);
  }
  if (next != AfterSnapshot::kVotes) return finish_snapshot(cluster, term);
  ask_each_other(cluster);
}

// Slow appends with `overtaking` entries arrive just before a snapshot that covers two of them. At
// the end, the receiver has a newer snapshot of its own.
void play_overtaken_snapshot(Cluster& cluster, std::size_t overtaking) {
  SendersTerm term(cluster, {});
  cluster.propose(kSender);
  commit_all(cluster, kSender, {kReceiver, kThird}, true);
  pass_on(cluster, kReceiver, kSender);
  std::vector<SentPtr> slow;
  for (std::size_t i = 0; i < 3; ++i) {
    cluster.propose(kSender);
    if (i >= overtaking) continue;
    for (const SentPtr& request : term.hold()) slow.push_back(request);
  }
  if (cluster.stopped()) return;
  term.compact_unheard(raft::previous_index(cluster[kSender].last()));
  const SentPtr snapshot = term.await_snapshot();
  term.deliver(slow);
  cluster.deliver(snapshot);
  finish_snapshot(cluster, term);
  compact(cluster, kSender, {kReceiver}, cluster[kSender].last());
  commit_all(cluster, kSender, {kReceiver}, true);
  term.repeat_all();
}

// Gives all nodes a snapshot, so that an entry's index is no longer its place in the log.
void begin_after_snapshot(Cluster& cluster) {
  if (cluster[kReceiver].snapshot.value > 0) return;
  elect(cluster, kSender, {kThird});
  cluster.propose(kSender);
  commit_all(cluster, kSender, {kReceiver, kThird}, true);
  compact(cluster, kSender, {kReceiver, kThird}, cluster[kSender].last());
  commit_all(cluster, kSender, {kReceiver, kThird}, true);
  if (!cluster.stopped()) cluster.begin_story();
}

}  // namespace

void play_late_follower(Cluster& cluster, const LogPair& pair) {
  play_appends(cluster, pair, {.commits_first = true});
}

std::vector<Story> append_stories(Depth depth) {
  std::vector<Story> stories;
  bool rival = true;
  for (const LogPair& pair : log_pairs(depth)) {
    std::vector<AppendPlan> plans{{false, false, rival}, {true, true, false}};
    if (depth == Depth::kThorough)
      plans.insert(plans.end(), {{false, true, !rival}, {true, false, true}});
    rival = !rival;
    for (const AppendPlan plan : plans) {
      // Only new processes show how a leader goes back to the very first entry.
      const bool at_edge =
          pair.sender.size() == 1 && pair.size() == 2 && pair.order_at(1) < 0 && plan.commits_first;
      stories.push_back({[pair, plan](Cluster& cluster) { play_appends(cluster, pair, plan); },
                         depth == Depth::kThorough ? pair.size() <= 3 : at_edge});
    }
  }
  stories.push_back({play_vote_after_conflict});
  return stories;
}

std::vector<Story> restart_stories(Depth depth) {
  // Each restart costs a process. The receiver's log keeps its length, or shrinks.
  std::vector<LogPair> pairs{{{1}, {}}, {{1, 1, 1}, {}}};
  if (depth == Depth::kThorough) {
    for (const LogPair& pair : log_pairs(Depth::kDefault)) pairs.push_back(pair);
  }
  std::vector<Story> stories{{play_restart_after_vote}};
  for (const LogPair& pair : pairs)
    stories.push_back({[pair](Cluster& cluster) { play_restart_after_append(cluster, pair); }});
  return stories;
}

std::vector<Story> snapshot_stories(Depth depth) {
  std::vector<Story> stories;
  const auto add = [&stories](const LogPair& pair, std::size_t through, AfterSnapshot next) {
    stories.push_back({[=](Cluster& cluster) { play_snapshot(cluster, pair, through, next); }});
  };
  std::set<std::vector<int>> seen;
  for (const LogPair& pair : log_pairs(Depth::kThorough)) {
    for (std::size_t through = std::max<std::size_t>(pair.committed, 1);
         through <= pair.sender.size() + 1; ++through) {
      const std::size_t length = pair.receiver.size();
      const int terms = through > pair.sender.size() ? -1 : pair.order_at(through);
      const bool is_new = seen.insert({order_of(through, length), order_of(through, pair.common()),
                                       terms, order_of(length, pair.common())})
                              .second;
      if (is_new || depth == Depth::kThorough) add(pair, through, AfterSnapshot::kAppends);
      if (is_new && depth == Depth::kThorough) add(pair, through, AfterSnapshot::kRestart);
    }
  }
  for (std::size_t overtaking = 1; overtaking <= 3; ++overtaking)
    stories.push_back(
        {[overtaking](Cluster& cluster) { play_overtaken_snapshot(cluster, overtaking); }});
  const std::vector<LogPair> some{{{1, 1}, {1}}, {{1, 1}, {1, 2}}, {{2}, {1, 1}}};
  for (const LogPair& pair : depth == Depth::kThorough ? log_pairs(depth) : some) {
    stories.push_back({[pair](Cluster& cluster) {
      begin_after_snapshot(cluster);
      arrange(cluster, pair);
      ask_each_other(cluster);
    }});
    stories.push_back({[pair](Cluster& cluster) {
      begin_after_snapshot(cluster);
      play_appends(cluster, pair, {});
    }});
  }
  for (const AfterSnapshot next :
       {AfterSnapshot::kVotes, AfterSnapshot::kRestart, AfterSnapshot::kOutdated})
    add({{1, 1, 1}, {}}, 2, next);
  return stories;
}

}  // namespace small_cases
