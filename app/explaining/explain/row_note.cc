#include "app/explaining/explain/row_note.h"

#include <algorithm>

#include "app/pictures/scene/entry_label.h"
#include "app/pictures/scene/log_cells.h"
#include "app/support/words/tr.h"

namespace explain {

using words::tr;

namespace {

std::string named_or_counted(const std::vector<raft::EntryPtr>& entries) {
  if (entries.size() == 1 && entries.front() != nullptr) {
    const std::string label = scene::entry_label(*entries.front());
    constexpr std::size_t kShort = 10;
    if (label.size() <= kShort) return label;
  }
  return tr(entries.size() == 1 ? "{1} entry" : "{1} entries", entries.size());
}

std::size_t holders(const sim::ClusterView& view, const raft::Entry& entry) {
  std::size_t count = 0;
  for (const sim::NodeView& node : view.nodes) {
    // A node that could not start shows no log, whatever its disk had before.
    const raft::Index end = std::min(node.durable, node.last);
    if (node.log == nullptr || entry.index > end || entry.index < node.first) continue;
    const raft::EntryPtr held = node.log->entry(entry.index);
    count += held != nullptr && held->term == entry.term ? 1 : 0;
  }
  return count;
}

}  // namespace

std::string row_note(const sim::ClusterView& view, const sim::NodeView& node,
                     const std::vector<scene::GoneEntry>& gone) {
  std::vector<raft::EntryPtr> lost, waiting, wrong;
  bool for_sure = true;  // the entries that will replace `wrong` are committed
  for (const scene::GoneEntry& entry : gone) {
    if (entry.node == node.id && entry.crash) lost.push_back(entry.entry);
  }
  const bool covered = std::any_of(view.nodes.begin(), view.nodes.end(), [](const auto& one) {
    return one.unknown.last.is_covered() || one.unknown.commit.is_covered();
  });
  if (covered) return "";
  if (!lost.empty()) return tr("lost {1} in its crash", named_or_counted(lost));
  if (node.log == nullptr || node.state != sim::NodeState::kUp) return "";
  const sim::NodeView* leader = view.node(view.leader);
  // Look only at the last entries, which the picture shows one by one.
  constexpr std::uint64_t kLooked = 12;
  const std::uint64_t from =
      std::max(node.first.value, node.last.value > kLooked ? node.last.value - kLooked + 1 : 1);
  for (std::uint64_t i = std::max(from, node.commit.value + 1); i <= node.last.value; ++i) {
    const scene::CellView cell = scene::cell_view(node, i, leader);
    const scene::CellState state = cell.state;
    if (state == scene::CellState::kConflict) for_sure = for_sure && cell.doomed;
    // What follows a replaced entry goes with it.
    if (state == scene::CellState::kConflict || !wrong.empty())
      wrong.push_back(node.log->entry({i}));
    if (state == scene::CellState::kUnsynced) waiting.push_back(node.log->entry({i}));
  }
  if (!wrong.empty())
    return tr(for_sure ? "will lose {1}" : "may lose {1}", named_or_counted(wrong));
  if (!waiting.empty()) return tr("writes {1} to its disk", named_or_counted(waiting));
  if (leader != nullptr && leader->id != node.id && leader->last.value > node.last.value + 1)
    return tr("{1} behind", leader->last.value - node.last.value);
  const bool told = std::none_of(
      view.nodes.begin(), view.nodes.end(),
      [](const sim::NodeView& one) { return one.unknown.durable || one.unknown.disk; });
  const bool open = told && node.role == sim::RoleName::kLeader && node.commit < node.last;
  const raft::EntryPtr newest = open ? node.log->entry(node.last) : nullptr;
  if (newest == nullptr) return "";
  return tr("{1} is on {2} of {3} disks", named_or_counted({newest}), holders(view, *newest),
            view.nodes.size());
}

}  // namespace explain
