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

class Timeline {
 public:
  // Returns the latest checkpoint on `line`, up to position `last`, for which `fits` returns true.
  // Returns null if there is none.
  const World* latest(const Line& line, const sim::Position& last,
                      const std::function<bool(const sim::Position&)>& fits) const;
  // Adds a sparse or a dense checkpoint, unless there is one at that position.
  void add(const Line& line, std::unique_ptr<World> world, bool dense);
  // Whether a run at `at` should take a checkpoint.
  bool is_due(const Line& line, const sim::Position& at) const;
  // Call this when a branch is deleted. The numbers of later branches decrease by one.
  void forget_branch(std::size_t branch);

  void set_budget(std::uint64_t bytes) {
    budget_ = bytes;
    thin_out();
  }
  bool has_budget() const { return budget_ > 0; }
  std::uint64_t bytes() const { return bytes_ + dense_bytes_; }  // an estimate
  std::size_t size() const;
  std::uint64_t spacing() const { return spacing_; }  // world events between checkpoints

 private:
  struct Checkpoint {
    std::unique_ptr<World> world;
    std::uint64_t bytes = 0;  // memory not shared with the previous checkpoint
    std::uint64_t dense = 0;  // 0 if sparse; dense ones are numbered from 1
  };
  // A position: event count, then time in thousandths of a tick.
  using Key = std::pair<std::uint64_t, std::uint64_t>;
  using Checkpoints = std::map<Key, Checkpoint>;

  std::uint64_t& sum_of(const Checkpoint& checkpoint) {
    return checkpoint.dense != 0 ? dense_bytes_ : bytes_;
  }
  // Estimates the checkpoint's memory again, and updates the total.
  void weigh(Checkpoints& of, Checkpoints::iterator which);
  void erase(Checkpoints& of, Checkpoints::iterator which);
  void thin_out();
  // `newest` is the event of the checkpoint that was just added.
  void limit_dense(std::uint64_t newest);

  std::uint64_t budget_ = 224ull << 20;  // bytes for the sparse checkpoints
  std::uint64_t bytes_ = 0;              // the memory of all sparse checkpoints
  std::uint64_t dense_bytes_ = 0;        // the memory of all dense checkpoints
  // Replaying this many events takes tens of milliseconds. Closer checkpoints would slow down every
  // run, because each takes memory and forces the run to copy shared data before changing it.
  std::uint64_t spacing_ = 12000;
  std::uint64_t next_dense_ = 1;
  std::map<std::size_t, Checkpoints> branches_;
};

}  // namespace session
