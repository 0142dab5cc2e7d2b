// The storage of a member whose log is compacted. A running core asks storage only for the first
// index and for a snapshot. As in the simulation, the first request for a snapshot fails, and the
// member then makes one.
#pragma once

#include "raft/storage.h"

namespace explore {

class Offer : public raft::Storage {
 public:
  Result<raft::InitialState> initial_state() const override { return nothing(); }
  Result<std::vector<raft::EntryPtr>> entries(raft::Index /*first*/, raft::Index /*end*/,
                                              std::uint64_t /*max_bytes*/) const override {
    return nothing();
  }
  Result<raft::Term> term(raft::Index /*index*/) const override { return nothing(); }
  raft::Index first_index() const override { return first; }
  raft::Index last_index() const override { return raft::previous_index(first); }
  Result<raft::SnapshotPtr> snapshot() const override {
    if (made != nullptr) return made;
    wanted = true;
    return nothing();
  }

  raft::Index first{1};
  raft::SnapshotPtr made;  // null until the core has asked for one
  mutable bool wanted = false;

 private:
  static Error nothing() { return {Code::kUnavailable, "nothing is stored here"}; }
};

}  // namespace explore
