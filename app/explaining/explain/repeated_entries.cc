#include "app/explaining/explain/repeated_entries.h"

#include <algorithm>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/session/session.h"
#include "kv/command.h"

namespace explain {
namespace {

bool has_switched_dedupe(const session::Session& session) {
  const std::vector<session::RecordedCommand> commands = session.commands();
  return std::any_of(commands.begin(), commands.end(), [](const session::RecordedCommand& command) {
    const auto* mistake = command.as<sim::SetMistake>();
    return mistake != nullptr && mistake->mistake == raft::Mistake::kNoDedupe;
  });
}

}  // namespace

bool has_skipped(const sim::NodeView& node, const RepeatedEntry& entry) {
  if (!analysis::has_known_store(node) || entry.index > node.applied || entry.index < node.first ||
      analysis::term_in_log(node, entry.index) != entry.term)
    return false;
  if (!entry.doubtful) return true;
  // A row knows which entry has written it last.
  const Result<kv::Command> write = kv::decode(analysis::entry_at(node, entry.index)->data);
  if (!write || (write->op != kv::Op::kPut && write->op != kv::Op::kAppend)) return false;
  const kv::Row* row = analysis::stored_row(node, write->key);
  return row != nullptr && row->index < entry.index;
}

void RepeatedEntries::see_applied(const raft::Entry& entry) {
  constexpr std::size_t kMostKept = 64;
  if (entry.index <= applied_) return;
  applied_ = entry.index;
  if (entry.type != raft::EntryType::kNormal || entry.data.empty()) return;
  const Result<kv::Command> write = kv::decode(entry.data);
  if (!write || write->client == 0 || kv::is_read(write->op)) return;
  if (write->session_limit > 0) least_sessions_ = std::min(least_sessions_, write->session_limit);
  LastWrite& last = clients_[write->client];
  if (last.index.value == 0 || write->sequence > last.sequence) {
    last = {write->sequence, entry.index};
    return;
  }
  if (list_.size() == kMostKept) list_.erase(list_.begin());
  list_.push_back({entry.index, entry.term,
                   !write->repeats && entry.index.value - last.index.value > least_sessions_});
}

void RepeatedEntries::update(const std::deque<sim::Fact>& facts, const session::Session& session,
                             const sim::ClusterView& view) {
  if (facts.empty() || facts.back().id < last_) *this = {};
  const raft::Index known = applied_;
  for (auto fact = analysis::fact_after(facts, last_); fact != facts.end(); ++fact) {
    last_ = fact->id;
    if (fact->kind != sim::FactKind::kApply) continue;
    for (const raft::EntryPtr& entry : fact->entries) see_applied(*entry);
  }
  for (const sim::NodeView& node : view.nodes)
    had_mistake_ = had_mistake_ || node.mistakes.has(raft::Mistake::kNoDedupe);
  // A run may have many commands, so they are read only for a new repeat.
  if (!had_mistake_ && !list_.empty() && list_.back().index > known)
    had_mistake_ = has_switched_dedupe(session);
  for (RepeatedEntry& entry : list_) entry.doubtful = entry.doubtful || had_mistake_;
}

}  // namespace explain
