// The state machine as it was at the last compacted entry. The user's own program names that index
// in its snapshot messages, so the server must send exactly this state. For the built-in core it
// sends the newest state.
#pragma once

#include <memory>

#include "kv/core.h"
#include "kv/state_machine.h"
#include "kv/store.h"

namespace kv {

class PastState {
 public:
  PastState(StateMachine machine, raft::Index index, raft::Term term, raft::ConfState config,
            std::uint64_t conf_version)
      : machine_(std::move(machine)),
        index_(index),
        term_(term),
        config_(std::move(config)),
        conf_version_(conf_version) {}

  // Returns the state at `through`, by applying the entries of `log` to a copy of this one. Returns
  // null if an entry is missing or unreadable.
  std::shared_ptr<const PastState> at(const Core& log, raft::Index through) const;

  const StateMachine& machine() const { return machine_; }
  raft::Index index() const { return index_; }
  raft::Term term() const { return term_; }
  const raft::ConfState& config() const { return config_; }
  std::uint64_t conf_version() const { return conf_version_; }

 private:
  StateMachine machine_;
  raft::Index index_;
  raft::Term term_;
  raft::ConfState config_;
  std::uint64_t conf_version_;
};

std::unique_ptr<StateView> view_of(std::shared_ptr<const PastState> state);

}  // namespace kv
