// The search for an order of one key's operations that explains every answer (Wing and Gong 1993,
// with Lowe's cache of what was tried). It finds one quickly where there is one and few operations
// overlap; that there is none it knows only once it has tried everything.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/checking/checks/key_history.h"

namespace check {

class OrderSearch {
 public:
  // Of the history up to its first `moments`: what returns later is still open there.
  OrderSearch(const KeyHistory& history, std::size_t moments);
  explicit OrderSearch(const KeyHistory& history)
      : OrderSearch(history, history.moments().size()) {}

  // Adds what it needed to `steps`. nullopt: there would be more than `max_steps`.
  std::optional<bool> run(std::uint64_t& steps, std::uint64_t max_steps);

 private:
  static constexpr std::uint32_t kHead = 0;
  static constexpr std::uint32_t kEnd = UINT32_MAX;

  // Calls and returns stand in a list by time; an operation that gets its place leaves the list.
  // Whoever's return comes first must have its place before anything that is called behind that
  // return.
  struct Item {
    std::uint32_t next = kEnd;
    std::uint32_t previous = kEnd;
    std::uint32_t partner = kEnd;  // the return of a call; kEnd: it may come at any time, or never
    std::uint32_t subject = 0;     // position in the operations
    bool is_return = false;
  };
  struct Placed {
    std::uint32_t call = 0;
    bool only_way = false;  // nothing is lost by it, so that nothing else need be tried there
    Fingerprint state_before;
  };
  // Which operations have their place in the order, and the state that they lead to, as 128 bits,
  // whatever their number: each operation and each state has its own random ones, and they are
  // added without carry. Two that differ agree in all of them as good as never.
  struct Configuration {
    std::uint64_t first = 0, second = 0;
    bool operator==(const Configuration&) const = default;
  };
  // What was tried: so many that a set of nodes would need most of the time and the memory.
  class Tried {
   public:
    bool add(const Configuration& one);  // false: it was there

   private:
    std::size_t free_place(const Configuration& one) const;  // or where it is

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
  std::vector<Item> list_;  // [kHead] is before the first
  std::uint64_t open_returns_ = 0;
  Configuration placed_;
  Fingerprint state_;
  std::vector<Placed> stack_;
  Tried tried_;
};

}  // namespace check
