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

std::optional<std::uint64_t> request_skipped_at(const NodeView& node, raft::Index index) {
  constexpr std::uint64_t kMostLater = 8;
  if (index > node.applied || node.applied.value > index.value + kMostLater) return std::nullopt;
  const auto first = entry_repeated_by(node, index);
  const auto write = short_write_at(node, index);
  if (!first || !write || (write->op != kv::Op::kPut && write->op != kv::Op::kAppend))
    return std::nullopt;
  // Under a mistake, the repeat has written the key again.
  const kv::Row* row = stored_row(node, write->key);
  if (row == nullptr || row->index != *first) return std::nullopt;
  for (std::uint64_t later = first->value; later <= node.applied.value; ++later) {
    const raft::EntryPtr entry = entry_at(node, {later});
    if (entry != nullptr && entry->data.empty()) continue;
    const auto other = short_write_at(node, {later});
    if (!other || (other->client == write->client && other != write)) return std::nullopt;
  }
  return write->sequence;
}

bool puts_new_value(const NodeView& node, raft::Index index) {
  const auto write = short_write_at(node, index);
  if (!write || write->op != kv::Op::kPut) return false;
  const kv::Row* row = stored_row(node, write->key);
  return row == nullptr || row->value != write->value;
}

}  // namespace analysis
