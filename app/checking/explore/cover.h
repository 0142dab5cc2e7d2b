// Shows that a cluster with pre-vote breaks no property, without visiting each of its states.
//
// A message need never arrive. So a world *covers* another that has the same members, but only some
// of its messages and no more crashes left: it can do all that the other can. Covered worlds are
// dropped. To make worlds cover many others, this search allows more than the exact one: the
// messages of a pre-vote stay in flight when they arrive, and each request is answered at once.
// README.md gives the reasons, and the one thing that it leaves out.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <vector>

#include "app/checking/explore/largest_sets.h"
#include "app/checking/explore/search.h"
#include "app/checking/explore/worlds.h"

namespace explore {

class Cover {
 public:
  // `bounds` and `limits` must outlive it. REQUIRES: bounds.pre_vote, and no Bounds::refused.
  Cover(const Bounds& bounds, const Base& base, const Limits& limits);
  ~Cover();

  // Starts at the current moment of `from`, or with new nodes if it is null. Returns nothing if it
  // cannot decide: it has met a violation, or a world with too many messages. The outcome is the
  // same for any number of threads. Its depth is 0, since short schedules do not come first.
  std::optional<Outcome> run(session::Session* from);

  // True if the search has met a world that covers this one, whose numbers are those of atlas().
  bool covers(const World& world);
  Atlas& atlas() { return atlas_; }

 private:
  class Walker;
  struct Found;

  // Returns the bit that stands for the message with this hash. Threads may call it at once.
  std::uint32_t bit_of(std::uint64_t message);
  // Tries every move in these worlds. Returns false if the search ends.
  bool expand(std::vector<Worlds> batches);
  void keep(std::vector<Found>& found);
  bool may_go_on();

  const Bounds& bounds_;
  const Limits& limits_;
  Atlas atlas_;
  LargestSets known_;
  std::vector<std::unique_ptr<Walker>> walkers_;          // one for each thread
  std::map<std::uint32_t, std::vector<Worlds>> waiting_;  // by rank
  std::uint64_t waiting_bytes_ = 0;
  std::mutex mutex_;  // guards the two below
  NumberMap bits_;
  std::uint32_t next_bit_ = kMostOfAKind;  // the lower bits count the crashes that are left
  Outcome out_;
  bool undecided_ = false;
};

}  // namespace explore
