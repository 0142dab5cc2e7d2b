#include "app/presenting/for_desk/logs.h"

#include <algorithm>
#include <string>
#include <utility>

#include "app/explaining/explain/compare.h"
#include "app/explaining/explain/row_note.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/entry_history.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/server_names.h"

namespace presenting {
namespace {

picture::ComingSnapshot snapshot_coming_to(const sim::ClusterView& view,
                                           const sim::NodeView& node) {
  const sim::NodeView* const leader = view.node(view.leader);
  if (leader == nullptr) return {};
  for (const kv::TransferStatus& transfer : leader->transfers) {
    if (transfer.to != node.id || transfer.sent == 0 || transfer.index <= node.last) continue;
    // Until the node has acknowledged a chunk, those on its disk may be of an older snapshot.
    const bool counts = transfer.acked > 0 && node.staged_of == transfer.count;
    return {transfer.index.value, analysis::term_at(view, *leader, transfer.index),
            counts ? node.staged_chunks : 0, transfer.count};
  }
  return {};
}

// Of several entries that were lost at one index, the latest counts.
void add_former_entries(const Marks& marks, raft::NodeId node, picture::Log& log) {
  for (auto gone = marks.gone.rbegin(); gone != marks.gone.rend(); ++gone) {
    const auto is_there = [&gone](const picture::FormerEntry& one) {
      return one.index == gone->index && one.crash == gone->crash;
    };
    if (gone->node != node || (gone->crash && (gone->index <= log.last || log.coming.last > 0)) ||
        std::any_of(log.former.begin(), log.former.end(), is_there))
      continue;
    log.former.push_back(
        {gone->index, gone->term, gone->entry ? cell_command(*gone->entry) : "", gone->crash});
  }
}

picture::Log desk_log_of(const sim::ClusterView& view, const sim::NodeView& node,
                         const Marks& marks, const LogsLook& look) {
  // Only the scroll bar has room for many terms.
  const bool has_bar = look.mouse || look.first != 0;
  picture::Log log = read_log(view, node, {.most_stretches = has_bar ? 200U : 24U});
  // What a lying disk has confirmed may not be stored.
  for (picture::Stretch& stretch : log.stretches) {
    if (node.disk_lies && stretch.state == picture::EntryState::kStored)
      stretch.state = picture::EntryState::kUntold;
  }
  add_skipped(node, marks, log);
  if (marks.foretells) log.coming = snapshot_coming_to(view, node);
  add_former_entries(marks, node.id, log);
  return log;
}

// The selected leader tells its match and next index, or else the newest.
std::optional<picture::Progress> progress_at_desk(const sim::ClusterView& view, raft::NodeId peer,
                                                  raft::NodeId selected) {
  using enum picture::Progress::Sending;
  const sim::NodeView* leader = view.node(selected);
  if (leader == nullptr || !analysis::leads(*leader)) leader = view.node(view.leader);
  const raft::Progress* known = leader == nullptr ? nullptr : analysis::progress_of(*leader, peer);
  if (known == nullptr) return std::nullopt;
  picture::Progress progress{known->match.value, known->next.value, kSnapshot};
  if (known->state == raft::ProgressState::kProbe) progress.sending = kProbes;
  if (known->state == raft::ProgressState::kReplicate) progress.sending = kEntries;
  return progress;
}

picture::ValueAge shown_age(analysis::ValueAge age) {
  using enum picture::ValueAge;
  if (age == analysis::ValueAge::kCurrent) return kCurrent;
  if (age == analysis::ValueAge::kOld) return kOld;
  return age == analysis::ValueAge::kLate ? kLate : kDiverged;
}

words::Phrase store_remark(const sim::ClusterView& view, const sim::NodeView& node,
                           picture::ValueAge worst) {
  using words::phrase;
  if (worst == picture::ValueAge::kDiverged) return phrase("differs");
  if (node.state == sim::NodeState::kDown)
    return node.rows->empty() ? words::Phrase{} : phrase("on its disk");
  const raft::Index newest = analysis::newest_store(view)->applied;
  if (worst != picture::ValueAge::kCurrent && node.commit < newest)
    return phrase("{1} behind", newest.value - node.applied.value);
  if (node.unknown.commit || node.applied >= node.commit) return {};
  return phrase("{1} to apply", node.commit.value - node.applied.value);
}

void add_store_tables(const sim::ClusterView& view, const Marks& marks, picture::Content& content) {
  constexpr std::size_t kShownKeys = 3;
  const std::vector<std::string> keys = analysis::keys_to_show(view, kShownKeys);
  for (picture::Node& out : content.nodes) {
    const sim::NodeView& node = *view.node(out.id);
    // A trace reports no stores.
    content.stores = content.stores || !node.unknown.disk;
    if (!analysis::has_known_store(node)) continue;
    picture::StoreTable table{.keys = node.rows->size()};
    table.values.reserve(keys.size());
    picture::ValueAge worst = picture::ValueAge::kCurrent;
    for (const std::string& key : keys) {
      const kv::Row* row = analysis::stored_row(node, key);
      table.values.push_back({key, row == nullptr ? "" : words::value_label(key, row->value),
                              shown_age(analysis::value_age(view, node, key, marks.overdue))});
      worst = std::max(worst, table.values.back().age);
    }
    table.remark = store_remark(view, node, worst);
    out.table = std::move(table);
  }
}

picture::Node row_node_of(const sim::ClusterView& view, const sim::NodeView& node,
                          const Marks& marks, const LogsLook& look) {
  const sim::Unknown& unknown = node.unknown;
  picture::Node out = circle_of(view, node);
  out.name = words::short_name(node.id);
  out.without_majority = out.role == picture::Role::kLeader && scene::leads_in_vain(view, node);
  out.covered = unknown.term.is_covered() || unknown.last.is_covered() ||
                unknown.commit.is_covered() || unknown.applied.is_covered() ||
                unknown.store.is_covered();
  if (!unknown.commit) out.commit = node.commit.value;
  if (!unknown.applied) out.applied = node.applied.value;
  if (!unknown.last.is_covered()) out.log = desk_log_of(view, node, marks, look);
  if (look.progress) out.progress = progress_at_desk(view, node.id, look.selected);
  if (look.notes && marks.foretells) out.note.text = explain::row_note(view, node, marks.gone);
  return out;
}

// Returns all that the rows show, except the commands.
picture::Content rows_content(const sim::ClusterView& view, const Marks& marks,
                              const LogsLook& look) {
  picture::Content content;
  content.nodes.reserve(view.nodes.size());
  for (const sim::NodeView& node : view.nodes)
    content.nodes.push_back(row_node_of(view, node, marks, look));
  if (look.stores) add_store_tables(view, marks, content);
  if (look.islands) {
    for (std::vector<raft::NodeId>& nodes : analysis::islands_of(view))
      content.islands.push_back({std::move(nodes)});
  }
  const std::uint64_t last = picture::last_index_of(content);
  for (const std::uint64_t index : marks.pointed.entries) {
    if (index > 0 && index <= last) content.highlights.push_back({index, index});
  }
  if (look.kept != 0) content.named = {look.kept};
  return content;
}

// Returns the entries that may get a column with their commands.
std::vector<std::uint64_t> entries_in_sight(const picture::Content& content, std::uint64_t first) {
  using picture::ColumnChoice;
  const std::uint64_t last = picture::last_index_of(content);
  std::vector<std::uint64_t> entries = picture::spoken_entries(content);
  for (const std::uint64_t index : picture::helpful_entries(content)) entries.push_back(index);
  std::uint64_t index = picture::newest_held(content, last);
  for (std::uint64_t count = 0; index > 0 && count < ColumnChoice::kEnoughAtDesk; ++count) {
    entries.push_back(index);
    index = picture::newest_held(content, index - 1);
  }
  if (first == 0) return entries;
  // The logs may have been compacted since the user scrolled.
  first = std::max(first, picture::oldest_held(content));
  for (index = first; index <= last && index - first < ColumnChoice::kMostSingle; ++index)
    entries.push_back(index);
  return entries;
}

picture::Content joined(picture::Content one, const picture::Content& other) {
  one.nodes.insert(one.nodes.end(), other.nodes.begin(), other.nodes.end());
  // Either branch must get the same result.
  std::stable_sort(one.nodes.begin(), one.nodes.end(), [](const auto& a, const auto& b) {
    return (a.log ? a.log->compacted : 0) < (b.log ? b.log->compacted : 0);
  });
  return one;
}

// All that one picture of the rows is made from.
class DeskRows {
 public:
  DeskRows(const sim::ClusterView& view, const Marks& marks, const LogsLook& look)
      : content(rows_content(view, marks, look)) {
    input.panel = look.box;
    input.legend = look.legend;
    input.upright = look.upright;
    input.stores = look.stores;
    input.progress = look.progress;
    input.merges = look.merges;
    input.overview = look.mouse.has_value();
    input.first = look.first;
    input.selected = look.selected;
    input.changed = look.changed;
    if (look.differences != nullptr) mark(*look.differences);
    if (look.other == nullptr) {
      add_whole_commands(view, entries_in_sight(content, look.first), content);
      return;
    }
    const Marks none;
    picture::Content other =
        rows_content(*look.other, look.other_marks == nullptr ? none : *look.other_marks, look);
    const std::vector<std::uint64_t> entries = entries_in_sight(joined(content, other), look.first);
    add_whole_commands(view, entries, content);
    add_whole_commands(*look.other, entries, other);
    both_ = joined(content, other);
    input.both = &both_;
  }
  DeskRows(const DeskRows&) = delete;
  DeskRows& operator=(const DeskRows&) = delete;

  picture::Content content;
  scene::SimpleLogsInput input;

 private:
  void mark(const explain::Differences& differences) {
    for (const explain::Differing& one : differences.fields) {
      if (one.commit || one.applied) input.changed.push_back({one.node, one.commit, one.applied});
    }
    for (const explain::LogDifference& entry : differences.entries)
      input.boxed.emplace_back(entry.node, entry.index);
  }

  picture::Content both_;
};

}  // namespace

scene::SimpleLogsLayout layout_logs(const scene::TextMeasure& measure, const sim::ClusterView& view,
                                    const Marks& marks, const LogsLook& look) {
  const DeskRows rows(view, marks, look);
  return scene::layout_simple_logs(measure, rows.content, rows.input);
}

scene::SimpleLogsLayout draw_logs(const scene::Pen& pen, const sim::ClusterView& view,
                                  const Marks& marks, const LogsLook& look) {
  DeskRows rows(view, marks, look);
  scene::SimpleLogsLayout layout =
      scene::layout_simple_logs(pen.list.measure(), rows.content, rows.input);
  if (look.mouse) {
    const scene::SimpleHit hit = scene::hit_simple_logs(layout, *look.mouse);
    if (hit.column != nullptr) rows.input.hovered_index = hit.column->first;
  }
  scene::build_simple_logs(rows.content, rows.input, layout, pen);
  return layout;
}

}  // namespace presenting
