#include "app/simulation/analysis/repeats.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/stores.h"
#include "kv/command.h"

namespace analysis {
namespace {

std::optional<kv::Command> short_write_at(const NodeView& node, raft::Index index) {
  constexpr std::size_t kMostBytes = 256;
  const raft::EntryPtr entry = entry_at(node, index);
  if (entry == nullptr || entry->type != raft::EntryType::kNormal || entry->data.empty() ||
      entry->data.size() > kMostBytes)
    return std::nullopt;
  auto command = kv::decode(entry->data);
  if (!command || command->op == kv::Op::kRead || command->op == kv::Op::kScan) return std::nullopt;
  command->repeats = false;  // so that a copy equals the first entry
  return *std::move(command);
}

}  // namespace

std::optional<raft::Index> entry_repeated_by(const NodeView& node, raft::Index index) {
  constexpr std::uint64_t kLookedAt = 16;
  const auto write = short_write_at(node, index);
  // A small table of sessions may have forgotten the client in between.
  if (!write || write->client == 0 ||
      (write->session_limit > 0 && write->session_limit <= kLookedAt))
    return std::nullopt;
  for (std::uint64_t back = std::min(kLookedAt, index.value - 1); back > 0; --back) {
    if (short_write_at(node, {index.value - back}) == write) return raft::Index{index.value - back};
  }
  return std::nullopt;
}

bool puts_new_value(const NodeView& node, raft::Index index) {
  const auto write = short_write_at(node, index);
  if (!write || write->op != kv::Op::kPut) return false;
  const kv::Row* row = stored_row(node, write->key);
  return row == nullptr || row->value != write->value;
}

}  // namespace analysis
