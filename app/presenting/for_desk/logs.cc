#include "app/presenting/for_desk/logs.h"

#include <algorithm>
#include <string>
#include <utility>

#include "app/explaining/explain/compare.h"
#include "app/explaining/explain/row_note.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/log_table/desk_sizes.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/for_desk/earlier_rows.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/entry_history.h"
#include "app/simulation/analysis/node_change.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"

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

constexpr std::size_t kStretchesInRow = 24;

picture::Log desk_log_of(const sim::ClusterView& view, const sim::NodeView& node,
                         const Marks& marks, const LogsLook& look) {
  // Only the scroll bar has room for many terms.
  const bool has_bar = look.mouse || look.first != 0;
  picture::Log log = read_log(view, node, {.most_stretches = has_bar ? 200U : kStretchesInRow});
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

// An own core reports match and next only if it likes, and never how it sends.
std::optional<picture::Progress> progress_at_desk(const sim::ClusterView& view,
                                                  const sim::NodeView* leader, raft::NodeId peer) {
  using enum picture::Progress::Sending;
  const raft::Progress* known = leader == nullptr ? nullptr : analysis::progress_of(*leader, peer);
  if (known == nullptr || leader->unknown.match) return std::nullopt;
  picture::Progress progress{known->match.value, known->next.value, kSnapshot};
  if (known->state == raft::ProgressState::kProbe) progress.sending = kProbes;
  if (known->state == raft::ProgressState::kReplicate) progress.sending = kEntries;
  if (view.config.is_figure_2() && progress.sending != kSnapshot) progress.sending = kUntold;
  if (view.config.program == nullptr) return progress;
  progress.sending = kUntold;
  return known->recently_active ? std::optional(progress) : std::nullopt;
}

std::string marks_sentence(const sim::NodeView* leader, const picture::Content& content) {
  using words::tr;
  if (leader == nullptr) return tr("Only a leader keeps match and next.");
  const std::string name = words::node_label(leader->id);
  for (const picture::Node& node : content.nodes) {
    if (!node.progress) continue;
    if (node.progress->sending == picture::Progress::Sending::kUntold)
      return tr("What the leader {1} believes: match and next.", name);
    return tr("What the leader {1} believes: match, next, and the word under each role.", name);
  }
  if (leader->unknown.disk || content.nodes.front().own_core)
    return tr("The leader {1} does not report match and next.", name);
  return "";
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

void add_store_tables(const sim::ClusterView& view, const Marks& marks, const EarlierRows* before,
                      picture::Content& content) {
  constexpr std::size_t kShownKeys = 3;
  const std::vector<std::string> keys = analysis::keys_to_show(view, kShownKeys);
  for (picture::Node& out : content.nodes) {
    const sim::NodeView& node = *view.node(out.id);
    // A trace reports no stores.
    content.stores = content.stores || !node.unknown.disk;
    if (!analysis::has_known_store(node)) continue;
    const picture::Node* const earlier = before == nullptr ? nullptr : before->rows.node(out.id);
    const std::uint64_t applied =
        earlier == nullptr ? UINT64_MAX : earlier->applied.value_or(UINT64_MAX);
    picture::StoreTable table{.keys = node.rows->size()};
    table.values.reserve(keys.size());
    picture::ValueAge worst = picture::ValueAge::kCurrent;
    for (const std::string& key : keys) {
      const kv::Row* row = analysis::stored_row(node, key);
      table.values.push_back({key, row == nullptr ? "" : words::value_label(key, row->value),
                              shown_age(analysis::value_age(view, node, key, marks.overdue)),
                              row != nullptr && row->index.value > applied});
      worst = std::max(worst, table.values.back().age);
    }
    table.remark = store_remark(view, node, worst);
    out.table = std::move(table);
  }
}

// Returns a node with its single values.
picture::Node values_of(const sim::ClusterView& view, const sim::NodeView& node) {
  const sim::Unknown& unknown = node.unknown;
  picture::Node out = circle_of(view, node);
  out.own_core = view.config.program != nullptr;
  if (!unknown.role || node.state != sim::NodeState::kUp) out.title = words::role_words(node);
  // The usual words for this role are too long for its column.
  if (!unknown.role && node.state == sim::NodeState::kUp && node.role == sim::RoleName::kNone)
    out.title = words::phrase("no member");
  if (!unknown.vote) out.vote = node.vote == raft::kNoNode ? "" : words::short_name(node.vote);
  if (!unknown.commit) out.commit = node.commit.value;
  if (!unknown.applied) out.applied = node.applied.value;
  if (unknown.last) return out;
  out.last = node.last.value;
  // A trace need not report compactions.
  if (!unknown.disk || node.snapshot_index.value > 0) out.first = node.first.value;
  // A lying disk may lack what it has confirmed, and a lost disk keeps its old figure.
  if (!unknown.durable && !node.disk_lies) out.stabled = analysis::stabled_of(node).value;
  return out;
}

picture::Node row_node_of(const sim::ClusterView& view, const sim::NodeView& node,
                          const Marks& marks, const LogsLook& look) {
  const sim::Unknown& unknown = node.unknown;
  picture::Node out = values_of(view, node);
  out.name = words::short_name(node.id);
  out.without_majority = out.role == picture::Role::kLeader && scene::leads_in_vain(view, node);
  out.covered = unknown.term.is_covered() || unknown.last.is_covered() ||
                unknown.commit.is_covered() || unknown.applied.is_covered() ||
                unknown.store.is_covered();
  if (!unknown.last.is_covered()) out.log = desk_log_of(view, node, marks, look);
  if (look.progress || look.density == picture::Density::kStep)
    out.progress = progress_at_desk(view, marking_leader(view, look.selected), node.id);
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
  if (look.stores) add_store_tables(view, marks, look.before, content);
  if (look.islands && look.density == picture::Density::kWatch) {
    for (std::vector<raft::NodeId>& nodes : analysis::islands_of(view))
      content.islands.push_back({std::move(nodes)});
    content.healed = marks.last_partition;
  }
  const std::uint64_t last = picture::last_index_of(content);
  for (const std::uint64_t index : marks.pointed.entries) {
    if (index > 0 && index <= last) content.highlights.push_back({index, index});
  }
  for (const std::uint64_t index : {look.kept, look.followed}) {
    if (index != 0) content.named.push_back(index);
  }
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

// All that one picture of the table is made from.
class DeskRows {
 public:
  DeskRows(const sim::ClusterView& view, const Marks& marks, const LogsLook& wish)
      : content(rows_content(view, marks, wish)),
        look{.selected = wish.selected,
             .acting = wish.acting,
             .marked_index = wish.followed,
             .legend = wish.legend,
             .upright = wish.upright,
             .overview = wish.mouse.has_value()},
        panel_{wish.box, wish.density, wish.stores, wish.progress, wish.first} {
    const sim::NodeView* const leader = marking_leader(view, wish.selected);
    if (wish.density == picture::Density::kStep) look.foot = marks_sentence(leader, content);
    if (wish.before != nullptr) compare_with(*wish.before, leader);
    if (wish.differences != nullptr) mark(*wish.differences);
    if (wish.other == nullptr) {
      add_whole_commands(view, entries_in_sight(content, wish.first), content);
      return;
    }
    const Marks none;
    other_ =
        rows_content(*wish.other, wish.other_marks == nullptr ? none : *wish.other_marks, wish);
    const std::vector<std::uint64_t> entries =
        entries_in_sight(joined(content, other_), wish.first);
    add_whole_commands(view, entries, content);
    add_whole_commands(*wish.other, entries, other_);
    both_ = joined(content, other_);
    panel_.both = &both_;
    look.before = &other_;
  }
  DeskRows(const DeskRows&) = delete;
  DeskRows& operator=(const DeskRows&) = delete;

  picture::Table lay_out(const scene::TextMeasure& measure) const {
    return picture::desk_table(measure, content, panel_, look);
  }

  picture::Content content;
  picture::TableLook look;

 private:
  void compare_with(const EarlierRows& before, const sim::NodeView* leader) {
    other_ = before.rows;
    look.before = &other_;
    const auto kept = before.progress.find(leader == nullptr ? raft::kNoNode : leader->id);
    for (picture::Node& node : other_.nodes) {
      if (kept != before.progress.end() && kept->second.contains(node.id))
        node.progress = kept->second.at(node.id);
    }
  }

  void mark(const explain::Differences& differences) {
    for (const explain::LogDifference& entry : differences.entries)
      look.boxed.emplace_back(entry.node, entry.index);
  }

  picture::DeskPanel panel_;
  picture::Content other_, both_;
};

}  // namespace

EarlierRows::EarlierRows(const sim::ClusterView& view) {
  for (const sim::NodeView& node : view.nodes) {
    picture::Node& row = rows.nodes.emplace_back(values_of(view, node));
    if (!node.unknown.last) row.log = read_log(view, node, {.most_stretches = kStretchesInRow});
    for (const sim::ProgressView& peer : node.progress) {
      if (const auto known = progress_at_desk(view, &node, peer.node))
        progress[node.id][peer.node] = *known;
    }
  }
}

const sim::NodeView* marking_leader(const sim::ClusterView& view, raft::NodeId selected) {
  const sim::NodeView* const node = view.node(selected);
  return node != nullptr && analysis::leads(*node) ? node : view.node(view.leader);
}

picture::Table layout_logs(const scene::TextMeasure& measure, const sim::ClusterView& view,
                           const Marks& marks, const LogsLook& look) {
  return DeskRows(view, marks, look).lay_out(measure);
}

picture::Table draw_logs(const scene::Pen& pen, const sim::ClusterView& view, const Marks& marks,
                         const LogsLook& look) {
  DeskRows rows(view, marks, look);
  picture::Table table = rows.lay_out(pen.list.measure());
  if (look.mouse) {
    const picture::TableHit hit = picture::hit_table(table, *look.mouse);
    if (hit.column != nullptr) rows.look.marked_index = hit.column->first;
  }
  const picture::Brush brush(pen);
  pen.list.push_clip(look.box);
  picture::draw_table_ground(brush, rows.content, table, rows.look);
  picture::draw_table(brush, rows.content, table, rows.look);
  pen.list.pop_clip();
  return table;
}

}  // namespace presenting
