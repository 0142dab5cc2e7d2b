// A Line is a branch's whole history from the boot on, including the part before its fork.
#pragma once

#include <cstdint>
#include <vector>

#include "app/simulation/session/recording.h"

namespace session {

class Line {
 public:
  Line() = default;
  // `recording` must outlive the line, and the line's branches must not be deleted from it. Records
  // that are later added to `branch` become part of the line. Those added to an ancestor after the
  // fork do not.
  Line(const Recording& recording, std::size_t branch);

  std::size_t branch() const { return stretches_.back().branch; }
  // Returns the branch that first reached the position: the line's own branch or an ancestor.
  std::size_t owner(const sim::Position& at) const;
  // The part of one branch that belongs to the line. Stretches are ordered from main to this
  // branch.
  struct Stretch {
    std::size_t branch = 0;
    sim::Position end;                      // unlimited for the last stretch
    std::size_t commands = 0, digests = 0;  // the line's totals before this stretch
  };
  const std::vector<Stretch>& stretches() const { return stretches_; }

  std::size_t commands() const;
  const RecordedCommand& command(std::size_t number) const;  // REQUIRES: number < commands()
  std::size_t commands_before(std::uint64_t events) const;  // commands in the first `events` events
  std::size_t digests() const;
  const DigestMark& digest(std::size_t number) const;
  std::size_t digests_up_to(const sim::Position& at) const;
  std::vector<Mark> marks() const;
  sim::Position end() const;  // the end of the branch

  // Returns the last position that the histories of both branches share.
  sim::Position shared_with(const Line& other) const;

 private:
  const Branch& branch_of(const Stretch& stretch) const {
    return recording_->branch(stretch.branch);
  }
  const Recording* recording_ = nullptr;
  std::vector<Stretch> stretches_;
};

}  // namespace session
