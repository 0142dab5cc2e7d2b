// Three Raft nodes in one process count their runs: three_nodes FOLDER. Each keeps its log and its
// keys in an SQLite file there, so a second run continues where the first one ended.
#include <cstdint>
#include <deque>
#include <filesystem>
#include <iostream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "kv/state_machine.h"
#include "raft/raw_node.h"
#include "storage/node_store.h"

namespace {

using Network = std::deque<raft::Message>;

struct Node {
  std::unique_ptr<storage::NodeStore> store;
  raft::RawNode core;
  kv::StateMachine machine;
};

Result<Node> start(raft::NodeId id, const std::filesystem::path& folder) {
  const std::string path = (folder / storage::NodeStore::file_name(id)).string();
  raft::ConfState members;
  members.voters = {raft::NodeId{1}, raft::NodeId{2}, raft::NodeId{3}};
  RAFT_TRY_ASSIGN(auto store, std::filesystem::exists(path)
                                  ? storage::NodeStore::open(path, {})
                                  : storage::NodeStore::create(path, members, {}));
  raft::Config config;
  config.id = id;
  config.applied = store->applied();
  config.rng = raft::Rng(id.value);  // each node needs its own election timeouts
  RAFT_TRY_ASSIGN(raft::RawNode core, raft::RawNode::create(config, *store, nullptr));
  RAFT_TRY_ASSIGN(kv::Rows rows, store->load_rows());
  return Node{std::move(store), std::move(core), kv::StateMachine(std::move(rows))};
}

Status apply(Node& node, const std::vector<raft::EntryPtr>& entries) {
  kv::ApplyWrite write{entries.back()->index, entries.back()->term, {}, {}};
  for (const raft::EntryPtr& entry : entries) {
    if (entry->data.empty()) continue;  // a new leader's no-op
    RAFT_TRY_ASSIGN(const kv::Command command, kv::decode(entry->data));
    node.machine.apply(command, entry->index, true, write);
  }
  RAFT_TRY(node.store->write_apply(write));
  node.machine.keep();
  return ok();
}

// This example never compacts a log, so no Ready has a snapshot.
Status handle_ready(Node& node, Network& network) {
  const raft::Ready ready = node.core.ready();
  // Save. The write is durable when it returns.
  if (ready.hard_state || !ready.entries.empty())
    RAFT_TRY(node.store->write_log({.hard_state = ready.hard_state, .entries = ready.entries}));
  // Send. The second list holds votes and acknowledgements, which had to wait for the write.
  network.insert(network.end(), ready.messages.begin(), ready.messages.end());
  network.insert(network.end(), ready.messages_after_sync.begin(), ready.messages_after_sync.end());
  // Apply.
  if (!ready.committed_entries.empty()) RAFT_TRY(apply(node, ready.committed_entries));
  // Advance.
  node.core.persisted(ready.id);
  node.core.applied(node.store->applied());
  return ok();
}

Status run(const std::filesystem::path& folder) {
  std::vector<Node> nodes;
  for (std::uint64_t id = 1; id <= 3; ++id) {
    RAFT_TRY_ASSIGN(Node node, start(raft::NodeId{id}, folder));
    nodes.push_back(std::move(node));
  }
  Network network;
  bool proposed = false;
  for (int tick = 0; tick < 50; ++tick) {
    for (Node& node : nodes) {
      node.core.tick();
      if (node.core.role() == raft::Role::kLeader && !std::exchange(proposed, true))
        RAFT_TRY(node.core.propose(kv::encode(kv::Command{kv::Op::kAppend, "runs", "I"})));
      while (node.core.has_ready()) RAFT_TRY(handle_ready(node, network));
    }
    for (const raft::Message& message : std::exchange(network, {}))
      RAFT_TRY(nodes[message.to.value - 1].core.step(message));
  }
  for (const Node& node : nodes) {
    for (const auto& [key, row] : node.machine.rows())
      std::cout << "n" << node.core.id().value << ": " << key << " = " << row.value << "\n";
  }
  return ok();
}

}  // namespace

int main(int argc, char** argv) {
  const Status done =
      argc == 2 ? run(argv[1]) : Error{Code::kInvalidArgument, "usage: three_nodes FOLDER"};
  if (!done) std::cerr << done.error().message << "\n";
  return done ? 0 : 1;
}
