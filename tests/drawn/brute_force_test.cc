// Plays every run of a small model, and compares the results with the rules. In each term at most
// one node leads and appends entries, and each follower takes any prefix of its log. Unless
// RAFTARIUM_SEEDS is set, the two slower tests take a part of their drawings.
#include <algorithm>
#include <iostream>
#include <set>

#include "tests/drawn/drawings.h"

namespace drawn {
namespace {

// One character for each entry.
using Logs = std::vector<std::string>;
using States = std::set<Logs>;

bool may_win(const Logs& logs, std::size_t leader, std::size_t first) {
  const auto rank = [](const std::string& log) {
    return std::pair(log.empty() ? '0' : log.back(), log.size());
  };
  const auto votes =
      std::count_if(logs.begin() + static_cast<std::ptrdiff_t>(first), logs.end(),
                    [&](const auto& log) { return rank(log) <= rank(logs[leader]); });
  return static_cast<std::size_t>(votes) > logs.size() / 2;
}

// The nodes from `first` on take part. If they are `alike`, their order is dropped.
struct Rules {
  char term;
  std::size_t first, longest, most_appends;
  bool alike;
};

void send(Logs& logs, std::size_t leader, std::size_t to, const Rules& rules, States& into) {
  if (to == logs.size()) {
    Logs state = logs;
    if (rules.alike) std::sort(state.begin(), state.end());
    into.insert(std::move(state));
    return;
  }
  send(logs, leader, to + 1, rules, into);
  const std::string own = logs[to];
  for (std::size_t length = 1; length <= logs[leader].size(); ++length) {
    if (own.starts_with(logs[leader].substr(0, length))) continue;
    logs[to] = logs[leader].substr(0, length);
    send(logs, leader, to + 1, rules, into);
  }
  logs[to] = own;
}

States one_term(const States& before, const Rules& rules) {
  States after = before;
  for (const Logs& state : before) {
    for (std::size_t leader = rules.first; leader < state.size(); ++leader) {
      if (!may_win(state, leader, rules.first)) continue;
      Logs logs = state;
      for (std::size_t n = 0; n <= rules.most_appends && logs[leader].size() <= rules.longest;
           ++n) {
        send(logs, leader, rules.first, rules, after);
        logs[leader] += rules.term;
      }
    }
  }
  return after;
}

// `terms` are the nodes' current terms, in ascending order.
States reachable(const std::string& terms, std::size_t longest) {
  States states{Logs(terms.size())};
  for (char term = '1'; term <= terms.back(); ++term) {
    const auto first = static_cast<std::size_t>(std::lower_bound(terms.begin(), terms.end(), term) -
                                                terms.begin());
    states = one_term(states, {term, first, longest, longest, terms.front() == terms.back()});
  }
  return states;
}

// All texts of up to `longest` digits from `low` to `high` that never go down.
std::vector<std::string> rising(char low, char high, std::size_t longest) {
  std::vector<std::string> all{""};
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (all[i].size() == longest) continue;
    for (char next = all[i].empty() ? low : all[i].back(); next <= high; ++next)
      all.push_back(all[i] + next);
  }
  std::sort(all.begin(), all.end());
  return all;
}

template <class Look>
void each_drawing(const std::string& terms, std::size_t longest, Logs& logs, const Look& look) {
  if (logs.size() == terms.size()) return look(logs);
  for (const std::string& log : rising('1', terms.back(), longest)) {
    if (terms.front() == terms.back() && !logs.empty() && log < logs.back()) continue;
    logs.push_back(log);
    each_drawing(terms, longest, logs, look);
    logs.pop_back();
  }
}

Drawing drawing_from(const Logs& logs, const std::string& terms) {
  const auto term_of = [](char digit) {
    return raft::Term{static_cast<std::uint64_t>(digit - '0')};
  };
  Drawing drawing(logs.size());
  for (std::size_t i = 0; i < logs.size(); ++i) {
    for (const char term : logs[i]) drawing[i].log.push_back(term_of(term));
    drawing[i].term = term_of(terms[i]);
  }
  return drawing;
}

// Logs may grow one entry longer than the drawn ones. Returns the number of drawings.
std::uint64_t compare_pasts(const std::string& terms, std::size_t longest) {
  const States states = reachable(terms, longest + 1);
  std::uint64_t count = 0;
  Logs logs;
  each_drawing(terms, longest, logs, [&](const Logs& one) {
    ++count;
    const Drawing drawing = drawing_from(one, terms);
    EXPECT_EQ(can_occur(drawing).can, states.contains(one)) << boot_lines(drawing);
  });
  return count;
}

TEST(BruteForce, AgreesOnWhichDrawingsOfThreeNodesOccur) {
  std::uint64_t count = 0;
  for (const std::string& terms : rising('0', '4', 3)) {
    if (terms.size() == 3) count += compare_pasts(terms, 3);
  }
  std::cout << count << " drawings of three nodes.\n";
  EXPECT_GT(count, 100'000U);
}

TEST(BruteForce, AgreesOnWhichShortDrawingsOfMoreNodesOccur) {
  EXPECT_GT(compare_pasts("4444", 2), 3'000U);
  if (seeds_wanted(0) > 0) {
    EXPECT_GT(compare_pasts("5555", 2), 10'000U);
    EXPECT_GT(compare_pasts("44444", 2), 10'000U);
  }
}

// The logs of all who can win within four elections. The last of them changes nothing any more.
std::set<std::string> future_leaders(const Logs& start, char term) {
  States states{start};
  for (int election = 1; election <= 3; ++election)
    states = one_term(states, {static_cast<char>(term + election), 0, 5, 1, true});
  std::set<std::string> leaders;
  for (const Logs& logs : states) {
    for (std::size_t i = 0; i < logs.size(); ++i) {
      if (may_win(logs, i, 0)) leaders.insert(logs[i]);
    }
  }
  return leaders;
}

void compare_futures(const Logs& logs, const Drawing& drawing) {
  const std::set<std::string> leaders = future_leaders(logs, '4');
  for (std::size_t i = 0; i < logs.size(); ++i) {
    EXPECT_EQ(ballot_of(drawing, i).wins, may_win(logs, i, 0));
    for (std::size_t index = 1; index <= logs[i].size(); ++index) {
      const auto holders = std::count_if(leaders.begin(), leaders.end(), [&](const auto& log) {
        return log.starts_with(logs[i].substr(0, index));
      });
      const Fate fate = holders == 0                     ? Fate::kDoomed
                        : holders == std::ssize(leaders) ? Fate::kSafe
                                                         : Fate::kPossible;
      EXPECT_EQ(Fates(drawing).of(entry_at(drawing[i].log, index)), fate) << boot_lines(drawing);
    }
  }
}

TEST(BruteForce, AgreesOnElectionsAndEntriesOfThreeNodes) {
  std::uint64_t count = 0;
  for (const Logs& logs : reachable("444", 4)) {
    if (std::any_of(logs.begin(), logs.end(), [](const auto& log) { return log.size() > 3; }))
      continue;
    if (++count % (seeds_wanted(0) > 0 ? 1 : 10) != 0) continue;
    compare_futures(logs, drawing_from(logs, "444"));
  }
  std::cout << count << " drawings occur.\n";
  EXPECT_GT(count, 1'000U);
}

}  // namespace
}  // namespace drawn
