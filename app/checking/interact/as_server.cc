// Nodes with as-server=true behave like Raftarium's servers (kv/server.cc). A new commit index
// alone starts no write. It reaches the disk with the next write, and so does the state machine.
#include <algorithm>
#include <utility>
#include <vector>

#include "app/checking/interact/environment.h"

namespace interact {
namespace {

// Sets the hard state that the append thread's work stores.
void put_into(Envelope& work, const std::optional<raft::HardState>& to_store) {
  const raft::HardState state = to_store.value_or(raft::HardState{});
  work.message.term = state.term;
  work.message.commit = state.commit;
  work.vote = state.vote;
}

}  // namespace

// raft::Driver calls this host to write to storage, send messages and apply entries. The host
// prints these actions in etcd's format.
struct Environment::ServerHost {
  Status write(const raft::Ready& ready) {
    const auto state = node.hard_state_writer.to_store(ready, node.core->mistakes());
    std::vector<Envelope> shown = envelopes_of(ready.messages);
    Envelope work = append_work_of(node.id, ready);
    if (raft::needs_write(ready)) {
      put_into(work, state);
      shown.push_back(work);
      work.responses.clear();  // the driver keeps them
      node.driver.start_write({std::move(work), node.storage->newest});
    } else if (node.driver.pending().empty()) {
      shown.insert(shown.end(), work.responses.begin(), work.responses.end());
    } else if (!work.responses.empty()) {
      // The responses wait for an earlier write. The hard state is not written.
      put_into(work, std::nullopt);
      shown.push_back(std::move(work));
    }
    environment.write(ready_text(ready, shown));
    return ok();
  }
  Status store(raft::Driver<ServerWrite>::Pending& done) {
    RAFT_TRY(environment.store_work(node, done.write.work, envelopes_of(done.waiting)));
    const raft::SnapshotPtr& snapshot = done.write.work.message.snapshot;
    node.stored_state = snapshot != nullptr ? State(*snapshot) : std::move(done.write.state);
    return ok();
  }
  Status send(const std::vector<raft::Message>& messages) {
    environment.in_flight_.add(envelopes_of(messages));
    return ok();
  }
  Status apply(const std::vector<raft::EntryPtr>& entries) {
    return environment.apply(node, entries);
  }

  Environment& environment;
  Node& node;
};

Status Environment::process_ready_as_server(Node& node) {
  ServerHost host{*this, node};
  raft::Ready ready;
  return node.driver.handle_ready(*node.core, host, ready);
}

Status Environment::finish_write_as_server(Node& node) {
  ServerHost host{*this, node};
  return node.driver.finish_write(*node.core, host);
}

void Environment::crash_as_server(Node& node) {
  node.storage->newest = node.stored_state;
  node.driver.crash();
  node.hard_state_writer = {};
  raft::HardState state = node.storage->hard_state();
  state.commit = std::max(state.commit, node.stored_state.index());
  node.storage->set_hard_state(state);
}

}  // namespace interact
