#include "app/addons/own_raft/small_cases/log_pairs.h"

#include <algorithm>
#include <set>

#include "app/addons/own_raft/small_cases/moves.h"

namespace small_cases {
namespace {

constexpr std::size_t kMostSmallEntries = 4;
constexpr int kMostSmallTerms = 3;

int small_term_at(const std::vector<int>& log, std::size_t index) {
  return index == 0 || index > log.size() ? 0 : log[index - 1];
}

// Returns the index of the term's last entry, or 0.
std::size_t end_of_term(const std::vector<int>& log, int term) {
  return static_cast<std::size_t>(log.rend() - std::find(log.rbegin(), log.rend(), term));
}

std::vector<std::vector<int>> small_logs() {
  std::vector<std::vector<int>> logs(1);
  for (std::size_t i = 0; logs[i].size() < kMostSmallEntries; ++i) {
    for (int term = logs[i].empty() ? 1 : logs[i].back(); term <= kMostSmallTerms; ++term) {
      logs.push_back(logs[i]);
      logs.back().push_back(term);
    }
  }
  return logs;
}

// A term has one leader, so two logs with entries of that term agree up to them. A pair that skips
// a term is left out, because it only repeats another.
bool is_listed_pair(const LogPair& pair) {
  bool skipped = false;
  for (int term = 1; term <= kMostSmallTerms; ++term) {
    const std::size_t one = end_of_term(pair.receiver, term);
    const std::size_t other = end_of_term(pair.sender, term);
    if (std::min(one, other) > pair.common() || (skipped && one + other > 0)) return false;
    skipped = one + other == 0;
  }
  return true;
}

std::vector<int> comparisons_in(const LogPair& pair) {
  const std::size_t one = pair.receiver.size();
  const std::size_t other = pair.sender.size();
  return {order_of(one, other),
          order_of(small_term_at(pair.receiver, one), small_term_at(pair.sender, other)),
          pair.order_at(std::min(one, other)), order_of(pair.common(), pair.committed)};
}

}  // namespace

std::size_t LogPair::common() const {
  const auto differs =
      std::mismatch(receiver.begin(), receiver.end(), sender.begin(), sender.end());
  return static_cast<std::size_t>(differs.first - receiver.begin());
}

int LogPair::order_at(std::size_t index) const {
  return order_of(small_term_at(receiver, index), small_term_at(sender, index));
}

std::vector<LogPair> log_pairs(Depth depth) {
  const std::vector<std::vector<int>> logs = small_logs();
  std::vector<LogPair> all;
  for (const std::vector<int>& receiver : logs) {
    for (const std::vector<int>& sender : logs) {
      LogPair pair{receiver, sender};
      if (!is_listed_pair(pair)) continue;
      for (; pair.committed <= pair.common(); ++pair.committed) all.push_back(pair);
    }
  }
  std::stable_sort(all.begin(), all.end(),
                   [](const LogPair& a, const LogPair& b) { return a.size() < b.size(); });
  if (depth == Depth::kThorough) return all;
  std::vector<LogPair> chosen;
  std::set<std::vector<int>> seen;
  for (const LogPair& pair : all) {
    if (seen.insert(comparisons_in(pair)).second) chosen.push_back(pair);
  }
  return chosen;
}

void arrange(Cluster& cluster, const LogPair& pair) {
  const auto at = [&cluster](std::size_t index) {
    return raft::Index{cluster.base().value + index};
  };
  for (int term = 1; term <= kMostSmallTerms; ++term) {
    const std::size_t one = end_of_term(pair.receiver, term);
    const std::size_t other = end_of_term(pair.sender, term);
    if (one + other == 0) continue;
    const raft::NodeId leader = one > other ? kReceiver : kSender;
    const raft::NodeId follower = one > other ? kSender : kReceiver;
    cluster.lose_all();
    elect(cluster, leader, {kThird});
    if (small_term_at(pair.sender, pair.committed) == term) {
      grow(cluster, leader, at(pair.committed));
      commit_all(cluster, leader, {follower}, true);
    }
    if (std::min(one, other) > 0) {
      grow(cluster, leader, at(std::min(one, other)));
      // A reply would let the leader commit, so it gets one only if it waits for that.
      pass_on(cluster, leader, follower);
      replicate(cluster, leader, follower);
    }
    grow(cluster, leader, at(std::max(one, other)));
  }
  if (has_log_of(cluster, kSender, kReceiver) != (pair.common() == pair.receiver.size()) ||
      has_log_of(cluster, kReceiver, kSender) != (pair.common() == pair.sender.size()))
    cluster.give_up(words::phrase("two nodes do not get the intended logs"));
}

}  // namespace small_cases
