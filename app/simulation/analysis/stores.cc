#include "app/simulation/analysis/stores.h"

#include <algorithm>

#include "app/simulation/analysis/entries.h"
#include "kv/command.h"

namespace analysis {
namespace {

// A search looks at no more entries, requests or keys than this.
constexpr std::size_t kStoreSearch = 16;
// A store with at most so many keys is searched whole.
constexpr std::size_t kSmallStore = 64;

bool stores_agree_on(const NodeView& a, const NodeView& b, const std::string& key) {
  const kv::Row *one = stored_row(a, key), *other = stored_row(b, key);
  return one == nullptr || other == nullptr ? one == other : one->value == other->value;
}

std::vector<std::string> keys_written_by(const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal || entry.data.empty()) return {};
  const Result<kv::Command> command = kv::decode(entry.data);
  if (!command || kv::is_read(command->op) || command->op == kv::Op::kCompact) return {};
  if (command->op != kv::Op::kBatch) return {command->key};
  std::vector<std::string> keys;
  for (const kv::Command& part : command->ops) {
    if (!kv::is_read(part.op)) keys.push_back(part.key);
  }
  return keys;
}

// Also true if the node lacks more overdue entries than can be searched.
bool lacks_overdue_write(const NodeView& node, const NodeView& newest, const std::string& key,
                         raft::Index overdue) {
  if (node.applied >= overdue) return false;
  const kv::Row* row = stored_row(newest, key);
  if (row != nullptr && row->index <= overdue) return true;
  if (overdue.value - node.applied.value > kStoreSearch) return true;
  for (raft::Index i = overdue; i > node.applied; --i.value) {
    const raft::EntryPtr entry = entry_at(newest, i);
    if (entry == nullptr) return true;
    if (entry->data.find(key) == std::string::npos) continue;
    const std::vector<std::string> keys = keys_written_by(*entry);
    if (std::find(keys.begin(), keys.end(), key) != keys.end()) return true;
  }
  return false;
}

// Returns a key that a small store still has, although the newest has deleted it, or null.
const std::string* key_deleted_in(const ClusterView& view, const NodeView& newest) {
  for (const NodeView& node : view.nodes) {
    if (!has_known_store(node) || node.applied == newest.applied || node.rows->size() > kSmallStore)
      continue;
    for (const auto& row : *node.rows) {
      if (!newest.rows->contains(row.first)) return &row.first;
    }
  }
  return nullptr;
}

struct KeyChoice {
  const ClusterView& view;
  const NodeView& newest;
  std::size_t most = 0;
  bool only_differing = false;
  std::vector<std::string> keys{};

  bool is_full() const { return keys.size() >= most; }
  // A key that a client waits for counts even before any store has it.
  void offer(const std::string& key, bool awaited = false) {
    if (is_full() || std::find(keys.begin(), keys.end(), key) != keys.end()) return;
    const auto counts = [&](const NodeView& node) {
      if (!only_differing) return stored_row(node, key) != nullptr;
      return has_known_store(node) && !stores_agree_on(node, newest, key);
    };
    if (awaited || std::any_of(view.nodes.begin(), view.nodes.end(), counts)) keys.push_back(key);
  }
  void offer_open_requests() {
    for (std::size_t i = 0; i < std::min(kStoreSearch, view.open_requests.size()); ++i) {
      const auto id = static_cast<std::size_t>(view.open_requests[i]);
      if (id > view.requests.size()) continue;
      const sim::Request& request = view.requests[id - 1].request;
      offer(request.key, !request.key.empty() && !sim::is_read(request.operation));
    }
  }
  void offer_latest_requests(std::size_t count) {
    const std::size_t all = view.requests.size();
    for (std::size_t i = 1; i <= std::min(count, all); ++i)
      offer(view.requests[all - i].request.key);
  }
  void offer_unapplied(const NodeView& node) {
    const std::uint64_t first = std::max(node.applied.value + 1, newest.first.value);
    for (std::uint64_t i = first; i <= newest.applied.value && i < first + kStoreSearch; ++i) {
      const raft::EntryPtr entry = entry_at(newest, {i});
      if (entry == nullptr || is_full()) return;
      for (const std::string& key : keys_written_by(*entry)) offer(key);
    }
  }
  void offer_latest_entries() {
    for (raft::Index i = newest.applied;
         !is_full() && newest.applied.value - i.value < kStoreSearch; --i.value) {
      const raft::EntryPtr entry = entry_at(newest, i);
      if (entry == nullptr) return;
      for (const std::string& key : keys_written_by(*entry)) {
        // A repeated request or a failed comparison has written nothing.
        const kv::Row* row = stored_row(newest, key);
        if (row == nullptr || row->index == i) offer(key);
      }
    }
  }
  void offer_latest_rows() {
    std::vector<const kv::Rows::value_type*> rows;
    for (const auto& row : *newest.rows) rows.push_back(&row);
    while (!rows.empty() && !is_full()) {
      const auto latest = std::max_element(rows.begin(), rows.end(), [](auto* a, auto* b) {
        return a->second.index < b->second.index;
      });
      offer((*latest)->first);
      rows.erase(latest);
    }
  }
  // Walks along the start of two stores, which needs no search while they are equal.
  void offer_first_keys(const NodeView& node) {
    auto own = node.rows->begin(), other = newest.rows->begin();
    for (std::size_t i = 0; i < kStoreSearch && !is_full(); ++i) {
      const auto* a = own == node.rows->end() ? nullptr : &*own++;
      const auto* b = other == newest.rows->end() ? nullptr : &*other++;
      if (only_differing && a != nullptr && b != nullptr && *a == *b) continue;
      if (b != nullptr) offer(b->first);
      if (a != nullptr) offer(a->first);
    }
  }
};

}  // namespace

bool has_known_store(const NodeView& node) {
  const bool unreadable = node.state == sim::NodeState::kDown && !node.reason.empty();
  return node.rows != nullptr && !node.unknown.store && !node.unknown.disk &&
         !node.unknown.applied && !(unreadable && node.rows->empty());
}

const kv::Row* stored_row(const NodeView& node, const std::string& key) {
  if (!has_known_store(node)) return nullptr;
  const auto found = node.rows->find(key);
  return found == node.rows->end() ? nullptr : &found->second;
}

const NodeView* newest_store(const ClusterView& view) {
  const NodeView* newest = nullptr;
  for (const NodeView& node : view.nodes) {
    if (has_known_store(node) && (newest == nullptr || node.applied > newest->applied))
      newest = &node;
  }
  return newest;
}

raft::Index overdue_index(const ClusterView& view, const std::deque<sim::Fact>& facts) {
  const NodeView* newest = newest_store(view);
  if (newest == nullptr) return {};
  auto fact = std::partition_point(facts.begin(), facts.end(), [&view](const sim::Fact& one) {
    return one.at + sim::kHealthyDelay <= view.position.at;
  });
  // Each fact has the applied index of its node, so the latest fact of each node is enough.
  constexpr int kFactsSearched = 512;
  raft::Index overdue;
  Nodes seen;
  for (int i = 0; i < kFactsSearched && fact != facts.begin(); ++i) {
    --fact;
    if (fact->node == raft::kNoNode) continue;
    overdue = std::max(overdue, fact->applied);
    if (!lists(seen, fact->node)) seen.push_back(fact->node);
    if (overdue >= newest->applied || seen.size() == view.nodes.size()) break;
  }
  return std::min(overdue, newest->applied);
}

ValueAge value_age(const ClusterView& view, const NodeView& node, const std::string& key,
                   raft::Index overdue) {
  const NodeView& newest = *newest_store(view);
  if (node.applied == newest.applied) {
    const auto differs = [&](const NodeView& other) {
      return &other != &node && other.applied == node.applied && has_known_store(other) &&
             !stores_agree_on(node, other, key);
    };
    return std::any_of(view.nodes.begin(), view.nodes.end(), differs) ? ValueAge::kDiverged
                                                                      : ValueAge::kCurrent;
  }
  if (stores_agree_on(node, newest, key)) return ValueAge::kCurrent;
  return is_up(node) && lacks_overdue_write(node, newest, key, overdue) ? ValueAge::kLate
                                                                        : ValueAge::kOld;
}

std::vector<std::string> keys_to_show(const ClusterView& view, std::size_t most) {
  const NodeView* newest = newest_store(view);
  if (newest == nullptr) return {};
  KeyChoice choice{view, *newest, most};
  choice.offer_open_requests();
  choice.offer_latest_requests(1);
  choice.only_differing = true;
  bool lags = false;
  for (const NodeView& node : view.nodes) {
    if (&node == newest || !has_known_store(node)) continue;
    lags = lags || node.applied < newest->applied;
    choice.offer_unapplied(node);
    choice.offer_first_keys(node);
  }
  // Their entries may have been compacted.
  if (lags) choice.offer_latest_requests(kStoreSearch);
  choice.only_differing = false;
  choice.offer_latest_requests(kStoreSearch);
  choice.offer_first_keys(*newest);
  return choice.keys;
}

std::vector<std::string> last_written_keys(const ClusterView& view, std::size_t most) {
  const NodeView* newest = newest_store(view);
  if (newest == nullptr) return {};
  KeyChoice choice{view, *newest, most};
  const bool is_small = newest->rows->size() <= kSmallStore;
  const std::string* deleted = is_small ? key_deleted_in(view, *newest) : nullptr;
  // The rows of a small store say when they were written, so its entries need not be decoded.
  if (!is_small || deleted != nullptr) choice.offer_latest_entries();
  if (deleted != nullptr) choice.offer(*deleted);
  if (is_small) choice.offer_latest_rows();
  return choice.keys;
}

}  // namespace analysis
