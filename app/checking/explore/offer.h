// What a core reads of its storage while it runs, once its log was compacted: how far, and the
// state for a follower that lacks so much. That is made when it is asked for, and is there the next
// time, as on a node.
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
  raft::SnapshotPtr made;  // null: nobody has asked yet
  mutable bool wanted = false;

 private:
  static Error nothing() { return {Code::kUnavailable, "nothing is stored here"}; }
};

}  // namespace explore
