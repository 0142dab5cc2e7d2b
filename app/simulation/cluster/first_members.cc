#include "app/simulation/cluster/first_members.h"

#include <utility>

#include "app/simulation/cluster/config.h"
#include "raft/membership.h"
#include "storage/plain_database.h"

namespace sim {
namespace {

// True if a node that starts with `members`, and applies the store's log, ends as the store did.
bool leads_to(raft::ConfState members, const storage::NodeStore& store) {
  if (store.first_index().value != 1 || store.applied() > store.last_index()) return false;
  std::uint64_t version = 1;
  for (raft::Index at{1}; at <= store.applied(); at = raft::next_index(at)) {
    if (std::optional<raft::ConfState> after = members_after(members, *store.log().at(at))) {
      members = *std::move(after);
      ++version;
    }
  }
  return members == store.config() && version == store.conf_version();
}

}  // namespace

std::optional<raft::ConfState> members_after(const raft::ConfState& before,
                                             const raft::Entry& entry) {
  if (entry.type == raft::EntryType::kNormal) return std::nullopt;
  const Result<raft::ConfChange> change = raft::decode_conf_change(entry.type, entry.data);
  if (!change) return std::nullopt;
  Result<raft::ConfState> after = raft::changed_config(before, *change, entry.index);
  return after ? std::optional(*std::move(after)) : std::nullopt;
}

std::optional<raft::ConfState> first_members(
    const std::vector<std::unique_ptr<storage::NodeStore>>& stores) {
  storage::NewestMembers newest;
  for (const auto& store : stores) newest.add(store->conf_version(), store->config());
  std::optional<raft::ConfState> best = newest.members();
  // A node that has applied nothing may have had a wrong start, so a store counts by its entries.
  // Two starts can lead to the same members, as when the first change removes the last node. Then
  // the number of stores decides, because one that has applied nothing still has the true start.
  std::pair<std::uint64_t, std::size_t> best_weight;
  raft::ConfState tried;
  for (std::uint64_t id = 1; id <= kMaxNodes; ++id) {
    tried.voters.push_back({id});
    std::uint64_t entries = 0;
    std::size_t agreeing = 0;
    for (const auto& store : stores) {
      if (!leads_to(tried, *store)) continue;
      entries += store->applied().value;
      ++agreeing;
    }
    const std::pair weight{entries, agreeing};
    if (entries == 0 || weight <= best_weight) continue;
    best = tried;
    best_weight = weight;
  }
  return best;
}

}  // namespace sim
