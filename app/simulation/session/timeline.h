// Stores the checkpoints of all branches. Sparse checkpoints lie thousands of events apart. If they
// exceed the memory budget, every second one is dropped, and seeking gets slower. Dense checkpoints
// lie close together where the user steps back. Only the latest few of those are kept.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>

#include "app/simulation/session/line.h"
#include "app/simulation/session/world.h"

namespace session {

// Returns the later of two checkpoints. Either may be null.
const World* later_of(const World* one, const World* other);

inline constexpr std::uint64_t kCheckpointBudget = std::uint64_t{232} << 20U;

class Timeline {
 public:
  using Fits = std::function<bool(const sim::Position&)>;
  // Returns the latest checkpoint on `line`, up to position `last`, for which `fits` returns true.
  // Returns null if there is none.
  const World* latest(const Line& line, const sim::Position& last, const Fits& fits) const;
  // Adds a sparse or a dense checkpoint, unless there is one of that kind at that position.
  void add(const Line& line, std::unique_ptr<World> world, bool dense);
  // Whether a run at `at` should take a sparse checkpoint.
  bool is_due(const Line& line, const sim::Position& at) const;
  // Call this when a branch is deleted. The numbers of later branches decrease by one.
  void forget_branch(std::size_t branch);
  // Replaces the branch's checkpoints with those of `other`'s main branch that fit.
  void replace_branch(std::size_t branch, const Timeline& other, const Fits& fits);

  void set_budget(std::uint64_t bytes) {
    budget_ = bytes;
    thin_out();
  }
  bool has_budget() const { return budget_ > 0; }
  std::uint64_t bytes() const;  // an estimate
  std::size_t size() const { return count(sparse_) + count(dense_); }
  std::uint64_t spacing() const { return spacing_; }  // world events between checkpoints

 private:
  struct Checkpoint {
    std::shared_ptr<World> world;  // copies of the timeline share it
    std::uint64_t bytes = 0;       // if sparse: memory not shared with the previous one
    std::uint64_t number = 0;      // if dense: counts them in the order of adding
  };
  // A position: event count, then time in thousandths of a tick.
  using Key = std::pair<std::uint64_t, std::uint64_t>;
  using Checkpoints = std::map<Key, Checkpoint>;
  using Branches = std::map<std::size_t, Checkpoints>;

  static const World* latest_of(const Branches& branches, const Line& line,
                                const sim::Position& last, const Fits& fits);
  static std::size_t count(const Branches& branches);
  // Estimates a sparse checkpoint's memory again, and updates the total.
  void weigh(Checkpoints& of, Checkpoints::iterator which);
  void erase(Checkpoints& of, Checkpoints::iterator which);
  void thin_out();
  // `newest` is the event of the checkpoint that was just added.
  void limit_dense(std::uint64_t newest);

  std::uint64_t budget_ = kCheckpointBudget;  // bytes for the sparse checkpoints
  std::uint64_t bytes_ = 0;                   // the memory of all sparse checkpoints
  // Replaying this many events takes tens of milliseconds. Closer checkpoints would slow down every
  // run, because each takes memory and forces the run to copy shared data before changing it.
  std::uint64_t spacing_ = 10000;
  std::uint64_t next_dense_ = 1;
  Branches sparse_, dense_;
};

}  // namespace session
