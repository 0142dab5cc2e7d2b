// Three ways to decide whether the operations on one key are linearizable. Each is fast for a
// different kind of history, and linearizability.cc tries them in this order.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "app/simulation/checks/key_history.h"
#include "app/simulation/checks/key_orders.h"

namespace check {

struct Judgement {
  Fit fit = Fit::kExplained;  // kExplained only if every answer is explained
  std::size_t moment = 0;     // otherwise the position in `moments` of the first unexplained answer
};

// Checks a key that has only plain writes and reads, provided that each value read was written at
// most once. Each read then identifies its write, so no search is needed, however many clients
// write at once (Gibbons and Korach 1997). Returns nullopt for any other key.
std::optional<Judgement> judge_register(const KeyHistory& key);

// Searches for an order that explains the first `moments` calls and returns. Operations that return
// later count as open (Wing and Gong 1993, with Lowe's cache of tried configurations). It is fast
// if an order exists and few operations overlap. To show that none exists, it has to try every
// order. A call adds its steps to `steps`, and returns nullopt when they reach `max_steps`. The
// next call goes on from there. `key` must outlive the search.
using OrderFinder =
    std::function<std::optional<bool>(std::uint64_t& steps, std::uint64_t max_steps)>;
OrderFinder order_finder(const KeyHistory& key, std::size_t moments);

// Checks the answers in time order, each against the orders that explain the earlier answers
// (key_orders.h). A late answer costs no more than an early one.
class AnswersInTurn {
 public:
  // Checks one more call or answer, and returns nullopt if that decides nothing yet. Gives up as
  // undecided after `max_steps`, or if very many orders are possible. Always pass the same key.
  std::optional<Judgement> next(const History& history, const KeyHistory& key,
                                std::uint64_t max_steps);
  std::uint64_t steps() const { return steps_; }

 private:
  KeyOrders orders_;
  std::vector<std::uint32_t> numbers_;  // what `orders_` calls each write
  std::size_t moment_ = 0;
  std::uint64_t steps_ = 0;
};

}  // namespace check
