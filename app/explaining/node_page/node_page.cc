#include "app/explaining/node_page/node_page.h"

#include <algorithm>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/timers.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace explain {

using words::tr;

bool hides_crash(const sim::NodeView& node) { return !node.foretells && has_memory(node); }

bool hides_disk_fault(const sim::NodeView& node) {
  return hides_crash(node) && (node.disk_lies || node.disk_fault != sim::DiskFaultKind::kOk);
}

namespace {

class ValueList {
 public:
  ValueList(const sim::NodeView& node, const NodeDatabase* database)
      : node_(node), database_(database) {}

  void add_volatile(NodeField field, std::string label, std::string memory, sim::Untold untold) {
    NodeValue value{field, std::move(label), {std::move(memory)}, {tr("not stored"), false}};
    if (untold) value.memory = {words::figure_text(0, untold)};
    if (database_ != nullptr && !has_memory(node_)) value.memory = {tr("lost"), false};
    if (hides_crash(node_)) value.disk = {words::figure_text(0, sim::Untold::covered())};
    values.push_back(std::move(value));
  }

  void add_stored(NodeField field, std::string label, std::string memory, std::string disk,
                  sim::Untold untold) {
    add_volatile(field, std::move(label), std::move(memory), untold);
    if (database_ == nullptr) return;
    NodeValue& value = values.back();
    if (untold.is_covered() || hides_crash(node_)) {
      value.disk = {words::figure_text(0, sim::Untold::covered())};
    } else if (const auto& stored = database_->stored(); !stored) {
      value.disk = {stored.error().code == Code::kNotFound ? tr("no file") : tr("damaged"), false};
    } else {
      value.unsynced = has_memory(node_) && !untold && value.memory.text != disk;
      value.disk = {std::move(disk)};
    }
  }

  std::vector<NodeValue> values;

 private:
  const sim::NodeView& node_;
  const NodeDatabase* database_;
};

void add_timer_value(ValueList& list, const sim::ClusterView& view, const sim::NodeView& node) {
  if (node.role != sim::RoleName::kLeader) {
    const raft::Timer timer = node.timer.value_or(raft::Timer{});
    return list.add_volatile(NodeField::kTimer, tr("election timer"),
                             std::to_string(timer.elapsed) + "/" + std::to_string(timer.limit),
                             !node.timer);
  }
  constexpr std::uint64_t kTick = sim::ticks(1).millis, kTenth = kTick / 10;
  // An own core, a traced node and a paused one do not say when their next heartbeat is due.
  const bool known = view.config.program == nullptr && node.next_tick != sim::Instant{};
  const sim::Instant now = view.position.at;
  const std::uint64_t left =
      known ? std::max(now, analysis::next_heartbeat(node)).millis - now.millis : 0;
  list.add_volatile(NodeField::kTimer, tr("heartbeat in"),
                    tr("{1}.{2} ticks", left / kTick, left % kTick / kTenth), !known);
}

}  // namespace

std::vector<NodeValue> node_values(const sim::ClusterView& view, const sim::NodeView& node,
                                   const NodeDatabase* database) {
  const bool readable = database != nullptr && database->stored();
  const storage::StoredState disk = readable ? *database->stored() : storage::StoredState{};
  const sim::Unknown& unknown = node.unknown;
  const auto text = [](auto number) { return std::to_string(number.value); };
  ValueList list(node, database);
  const bool is_figure_2 = node.options.is_figure_2();
  list.add_stored(NodeField::kTerm, is_figure_2 ? "currentTerm" : tr("term"), text(node.term),
                  text(disk.hard_state.term), unknown.term);
  list.add_stored(NodeField::kVote, is_figure_2 ? "votedFor" : tr("vote"),
                  words::node_label(node.vote), words::node_label(disk.hard_state.vote),
                  unknown.vote);
  if (node.first.value > 1 && !unknown.last)
    list.add_stored(NodeField::kFirst, tr("compacted to"), text(raft::previous_index(node.first)),
                    text(raft::previous_index(disk.first)), {});
  // The index alone would not show that the node has replaced its last entry in memory.
  const raft::Term last_term = analysis::term_in_log(node, node.last);
  const bool replaced = readable && has_memory(node) && !hides_crash(node) &&
                        node.last == disk.last && last_term != disk.last_term;
  list.add_stored(NodeField::kLast, tr("last entry"),
                  text(node.last) + (replaced ? ":" + text(last_term) : ""),
                  text(disk.last) + (replaced ? ":" + text(disk.last_term) : ""), unknown.last);
  if (database == nullptr && !unknown.durable)
    list.add_volatile(NodeField::kStoredTo, tr("stabled"), text(node.durable), {});
  if (is_figure_2) {
    list.add_volatile(NodeField::kCommit, "commitIndex", text(node.commit), unknown.commit);
    list.add_volatile(NodeField::kApplied, "lastApplied", text(node.applied), unknown.applied);
  } else {
    list.add_stored(NodeField::kCommit, tr("commit"), text(node.commit),
                    text(disk.hard_state.commit), unknown.commit);
    list.add_stored(NodeField::kApplied, tr("applied"), text(node.applied), text(disk.applied),
                    unknown.applied);
  }
  list.add_volatile(NodeField::kLeader, tr("leader"), words::node_label(node.leader),
                    unknown.leader);
  add_timer_value(list, view, node);
  return std::move(list.values);
}

bool follows_leader(const sim::NodeView& node) {
  return node.state == sim::NodeState::kUp && node.role == sim::RoleName::kFollower &&
         node.leader != raft::kNoNode && !node.unknown.role && !node.unknown.leader &&
         !node.unknown.running;
}

std::string node_standing(const sim::NodeView& node) {
  if (!follows_leader(node)) return words::role_label(node);
  return tr("follower of {1}", words::node_label(node.leader));
}

std::string synced_words(const NodeDatabase& database) {
  if (database.synced() == Synced::kLied) return tr("the disk has lied");
  if (!database.stored() || !database.stored()->damage.empty())
    return database.bytes() == 0 ? tr("no file") : tr("damaged");
  if (database.is_unchecked()) return tr("pause to check it");
  if (database.synced() == Synced::kAllButCommit) return tr("commit not stored yet");
  return database.synced() == Synced::kAll ? tr("all synced") : tr("not all synced");
}

std::string damage_words(const NodeDatabase& database) {
  const auto& stored = database.stored();
  if (!stored && stored.error().code == Code::kNotFound)
    return tr("The disk has no database. The node would start with an empty one.");
  const std::string& damage = stored ? stored->damage : stored.error().message;
  return damage.empty() ? "" : tr("The file is damaged ({1}).", damage);
}

std::string rows_words(const DatabaseTable& table) {
  if (table.more) return tr("over {1} rows", table.rows);
  return table.rows == 1 ? tr("{1} row", table.rows) : tr("{1} rows", table.rows);
}

bool has_hidden_value(const sim::NodeView& node) {
  const sim::Unknown& unknown = node.unknown;
  return unknown.term.is_covered() || unknown.vote.is_covered() || unknown.commit.is_covered() ||
         unknown.last.is_covered() || unknown.store.is_covered() || hides_disk_fault(node);
}

bool is_hidden_table(const sim::NodeView& node, TableKind table) {
  if (table == TableKind::kKeys) return node.unknown.store.is_covered() || hides_disk_fault(node);
  return has_hidden_value(node) ||
         (hides_crash(node) && (table == TableKind::kHardState || table == TableKind::kMeta));
}

}  // namespace explain
