// Searches for an order of one key's operations that explains every answer (Wing and Gong 1993,
// with Lowe's cache of tried configurations). It is fast if an order exists and few operations
// overlap. To show that none exists, it has to try every order.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/checking/checks/key_history.h"

namespace check {

class OrderSearch {
 public:
  // Searches only the first `moments` moments. Operations that return later count as open.
  OrderSearch(const KeyHistory& history, std::size_t moments);
  explicit OrderSearch(const KeyHistory& history)
      : OrderSearch(history, history.moments().size()) {}

  // Returns whether an order exists, or nullopt if `steps` would exceed `max_steps`. Adds the steps
  // that it used to `steps`.
  std::optional<bool> run(std::uint64_t& steps, std::uint64_t max_steps);

 private:
  static constexpr std::uint32_t kHead = 0;
  static constexpr std::uint32_t kEnd = UINT32_MAX;

  // Calls and returns form a linked list, sorted by time. An operation leaves the list when it is
  // placed in the order. It must be placed before any operation that is called after its return.
  struct Item {
    std::uint32_t next = kEnd;
    std::uint32_t previous = kEnd;
    std::uint32_t partner = kEnd;  // the return of this call; kEnd: the operation has no answer
    std::uint32_t subject = 0;     // position in the operations
    bool is_return = false;
  };
  struct Placed {
    std::uint32_t call = 0;
    bool only_way = false;  // placing it here loses nothing, so no alternative is tried
    Fingerprint state_before;
  };
  // A 128-bit hash of the placed operations and the resulting state. Each operation and each state
  // has pseudo-random bits, and these are combined with XOR. Collisions are very unlikely.
  struct Configuration {
    std::uint64_t first = 0, second = 0;
    bool operator==(const Configuration&) const = default;
  };
  // A hash set of the configurations tried, with open addressing. A node-based set would take most
  // of the search's time and memory.
  class Tried {
   public:
    bool add(const Configuration& one);  // returns false if it was already there

   private:
    // Returns the slot that holds `one`, or the free slot for it.
    std::size_t free_place(const Configuration& one) const;

    std::vector<Configuration> places_;  // 0, 0: free
    std::size_t size_ = 0;
  };

  std::optional<Fingerprint> step(const KeyOperation& op, bool answered,
                                  const Fingerprint& state) const;
  bool place_reads(std::uint64_t& steps);
  bool place(std::uint32_t at, const Fingerprint& state, bool only_way);
  std::uint32_t take_back();
  void turn(std::uint32_t subject);
  void unlink(std::uint32_t at);
  void relink(std::uint32_t at);

  const KeyHistory& history_;
  std::vector<Item> list_;  // [kHead] is a dummy before the first item
  std::uint64_t open_returns_ = 0;
  Configuration placed_;
  Fingerprint state_;
  std::vector<Placed> stack_;
  Tried tried_;
};

}  // namespace check
