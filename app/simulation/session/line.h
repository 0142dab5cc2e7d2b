// A branch together with the past that it inherits, as one timeline from the boot on.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/session/recording.h"

namespace session {

class Line {
 public:
  Line() = default;
  // `recording` must outlive the line and keep the branches that the line passes through. Later
  // additions to `branch` belong to the line. Additions to its ancestors after the fork do not.
  Line(const Recording& recording, std::size_t branch);

  std::size_t branch() const { return stretches_.back().branch; }
  // Returns the branch on which the position was first reached.
  std::size_t owner(const sim::Position& at) const;
  // The part of one branch that belongs to the line. The stretches run from main to this branch.
  struct Stretch {
    std::size_t branch = 0;
    sim::Position end;                      // unlimited for the last stretch
    std::size_t commands = 0, digests = 0;  // the counts before this stretch
  };
  const std::vector<Stretch>& stretches() const { return stretches_; }

  std::size_t commands() const;
  const RecordedCommand& command(std::size_t number) const;  // REQUIRES: number < commands()
  std::size_t commands_before(std::uint64_t events) const;   // how many ran within these events
  std::size_t digests() const;
  const DigestMark& digest(std::size_t number) const;
  std::size_t digests_up_to(const sim::Position& at) const;
  std::vector<Mark> marks() const;
  sim::Position end() const;  // the tip of the branch

  // Returns the last position that both lines share.
  sim::Position shared_with(const Line& other) const;

 private:
  const Branch& branch_of(const Stretch& stretch) const {
    return recording_->branch(stretch.branch);
  }
  const Recording* recording_ = nullptr;
  std::vector<Stretch> stretches_;
};

}  // namespace session
