#include "app/explaining/explain/row_note.h"

#include <algorithm>

#include "app/pictures/desk_picture/log_cells.h"
#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/teller/labels.h"
#include "kv/command.h"

namespace explain {

using words::phrase;
using words::Phrase;

namespace {

// A note is worked out in every frame, so it does not search further back than this.
constexpr std::uint64_t kLooked = 64;

// True if a snapshot may hold an earlier try. A client tries again only after its timeout.
bool may_be_compacted(const sim::ClusterView& view, const raft::Entry& entry) {
  const Result<kv::Command> write = kv::decode(entry.data);
  const auto has_compacted = [](const sim::NodeView& node) { return node.first.value > 1; };
  if (!write || std::none_of(view.nodes.begin(), view.nodes.end(), has_compacted)) return false;
  const sim::RequestView* sent = analysis::request_of(view, write->client, write->sequence);
  return sent != nullptr && sent->request.via == raft::kNoNode && sent->timeouts > 0;
}

// True if a log has another entry with the same content, as after a client has tried again.
bool has_other_copy(const sim::ClusterView& view, const raft::Entry& entry) {
  if (entry.type != raft::EntryType::kNormal || entry.data.empty()) return false;
  for (const sim::NodeView& node : view.nodes) {
    for (raft::Index i = node.last;
         node.log != nullptr && i >= node.first && i.value + kLooked > node.last.value; --i.value) {
      const raft::EntryPtr other = node.log->entry(i);
      if (other != nullptr && other->data == entry.data &&
          (other->index != entry.index || other->term != entry.term))
        return true;
    }
  }
  return may_be_compacted(view, entry);
}

// `one` is the entry, if there is just one and it is known.
Phrase named_or_counted(const sim::ClusterView& view, std::uint64_t count,
                        const raft::EntryPtr& one) {
  if (count != 1) return phrase("{1} entries", count);
  constexpr std::size_t kShort = 10;
  const std::string label = one == nullptr ? "" : words::entry_label(*one);
  if (label.empty() || label.size() > kShort) return phrase("{1} entry", count);
  return has_other_copy(view, *one) ? phrase("its copy of {1}", label) : Phrase::as_is(label);
}

// Returns the first index from which on the entries are under at least this threat, or 0.
std::uint64_t first_under(analysis::Threat threat, const sim::NodeView& node,
                          const sim::NodeView* leader) {
  std::uint64_t first = 0;
  for (raft::Index i = node.last;
       node.foretells && i >= node.first && analysis::threat_to(node, i, leader) >= threat;
       --i.value)
    first = i.value;
  return first;
}

// The leader of an older term has nothing that the node must catch up on.
bool is_behind(const sim::NodeView& node, const sim::NodeView& leader) {
  if (leader.last.value <= node.last.value + 1) return false;
  if (leader.term >= node.term || leader.unknown.term) return true;
  return leader.commit >= leader.last;
}

}  // namespace

Phrase row_note(const sim::ClusterView& view, const sim::NodeView& node,
                const std::vector<scene::GoneEntry>& gone) {
  const bool covered = std::any_of(view.nodes.begin(), view.nodes.end(), [](const auto& one) {
    return one.unknown.last.is_covered() || one.unknown.commit.is_covered();
  });
  if (covered) return {};
  std::vector<raft::EntryPtr> lost;
  for (const scene::GoneEntry& entry : gone) {
    if (entry.node != node.id || !entry.crash) continue;
    // Only the newest entries are listed, so their number would be too low.
    if (entry.whole_log) return phrase("lost its whole log in its crash");
    lost.push_back(entry.entry);
  }
  if (!lost.empty())
    return phrase("lost {1} in its crash", named_or_counted(view, lost.size(), lost.front()));
  if (node.log == nullptr || node.state != sim::NodeState::kUp) return {};
  const auto entries_from = [&](std::uint64_t first) {
    return named_or_counted(view, node.last.value - first + 1, node.log->entry({first}));
  };
  const sim::NodeView* leader = view.node(view.leader);
  // With a rule switched off, this log may yet win against the committed one.
  const auto errs = [](const sim::NodeView& one) { return !one.mistakes.empty(); };
  const std::uint64_t rival = first_under(analysis::Threat::kRival, node, leader);
  if (rival != 0 && std::any_of(view.nodes.begin(), view.nodes.end(), errs)) return {};
  if (const std::uint64_t first = first_under(analysis::Threat::kDoomed, node, leader); first != 0)
    return phrase("will lose {1}", entries_from(first));
  if (rival != 0) return phrase("may lose {1}", entries_from(rival));
  if (scene::cell_view(node, node.last.value, leader).state == scene::CellState::kUnsynced) {
    const Phrase waiting = entries_from(std::max(node.durable.value + 1, node.first.value));
    return node.disk_full ? phrase("has not stored {1}", waiting)
                          : phrase("writes {1} to its disk", waiting);
  }
  if (leader != nullptr && is_behind(node, *leader))
    return phrase("lacks {1} entries", leader->last.value - node.last.value);
  const bool told =
      std::none_of(view.nodes.begin(), view.nodes.end(), [](const sim::NodeView& one) {
        return one.unknown.durable || one.unknown.disk || one.disk_lies;
      });
  const bool open = told && node.role == sim::RoleName::kLeader && node.commit < node.last;
  const raft::EntryPtr newest = open ? node.log->entry(node.last) : nullptr;
  if (newest == nullptr) return {};
  return phrase("{1} is on {2} of {3} disks", entries_from(node.last.value),
                analysis::holders_of(view, {newest->index, newest->term}).stored.size(),
                view.nodes.size());
}

}  // namespace explain
