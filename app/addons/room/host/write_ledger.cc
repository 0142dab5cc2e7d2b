#include "app/addons/room/host/write_ledger.h"

#include <algorithm>

#include "app/simulation/analysis/entries.h"
#include "kv/command.h"

namespace host {
namespace {

bool is_write(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal || entry.data.empty()) return false;
  const auto command = kv::decode(entry.data);
  return command && command->op != kv::Op::kRead && command->op != kv::Op::kScan &&
         command->op != kv::Op::kCompact;
}

}  // namespace

bool WriteLedger::has_lost(const sim::NodeView& node, const Write& write) {
  if (node.state == sim::NodeState::kDown || write.index < node.first) return false;
  const bool later_leader = node.role == sim::RoleName::kLeader && node.term > write.committed_by;
  if (!later_leader && node.commit < write.index) return false;
  return analysis::entry_in_log(node, {write.index, write.term}) == nullptr;
}

void WriteLedger::look(const sim::ClusterView& view) {
  for (const sim::NodeView& node : view.nodes) {
    for (Write& write : writes_) write.lost = write.lost || has_lost(node, write);
    if (node.state == sim::NodeState::kDown) continue;
    for (; seen_ < std::min(node.commit, node.last).value; ++seen_) {
      const raft::Index index{seen_ + 1};
      const raft::EntryPtr entry = analysis::entry_at(node, index);
      if (entry != nullptr && is_write(*entry)) writes_.push_back({index, entry->term, node.term});
    }
  }
}

std::uint64_t WriteLedger::lost() const {
  return static_cast<std::uint64_t>(
      std::count_if(writes_.begin(), writes_.end(), [](const Write& write) { return write.lost; }));
}

}  // namespace host
