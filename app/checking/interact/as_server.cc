// The Ready loop of the program's servers (kv/server.cc), for nodes with as-server=true: what is
// applied reaches the disk with the next write, and rounds that write nothing wait for those before
// them.
#include <algorithm>
#include <utility>

#include "app/checking/interact/environment.h"

namespace interact {

Status Environment::process_ready_as_server(Node& node, const raft::Ready& ready) {
  std::vector<Envelope> messages;
  for (const raft::Message& message : ready.messages) messages.push_back({message});
  std::vector<Envelope> waiting;
  for (const raft::Message& message : ready.messages_after_sync) waiting.push_back({message});

  const bool writes = ready.must_sync || ready.snapshot != nullptr;
  const bool at_once = !writes && node.append_work.empty();
  if (at_once) {
    messages.insert(messages.end(), waiting.begin(), waiting.end());
  }
  std::vector<Envelope> shown = messages;
  if (writes || (!at_once && !waiting.empty())) {
    Envelope work{{.type = raft::MessageType::kStorageAppend,
                   .to = kAppendThread,
                   .from = node.id,
                   .entries = ready.entries,
                   .snapshot = ready.snapshot}};
    if (writes && ready.hard_state) {
      work.message.term = ready.hard_state->term;
      work.message.commit = ready.hard_state->commit;
      work.vote = ready.hard_state->vote;
    }
    work.responses = waiting;
    shown.push_back(work);
    if (writes) {
      node.states_under_way.push_back(node.storage->newest);
      node.append_work.push_back(std::move(work));
    } else {
      std::vector<Envelope>& responses = node.append_work.back().responses;
      responses.insert(responses.end(), waiting.begin(), waiting.end());
    }
  }
  if (!at_once) node.append_work.back().write = ready.id;
  write(ready_text(ready, shown));
  in_flight_.add(messages);
  if (at_once) node.core->persisted(ready.id);
  if (ready.committed_entries.empty()) return ok();
  RAFT_TRY(apply(node, ready.committed_entries));
  node.core->applied(ready.committed_entries.back()->index);
  return ok();
}

void Environment::finish_write_as_server(Node& node, const Envelope& work, State state) {
  const raft::SnapshotPtr& snapshot = work.message.snapshot;
  node.stored_state = snapshot != nullptr ? State(*snapshot) : std::move(state);
  node.core->persisted(work.write);
}

void Environment::crash_as_server(Node& node) {
  node.storage->newest = node.stored_state;
  node.states_under_way.clear();
  raft::HardState state = node.storage->hard_state();
  state.commit = std::max(state.commit, node.stored_state.index());
  node.storage->set_hard_state(state);
}

}  // namespace interact
