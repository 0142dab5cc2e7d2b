// What has changed on the nodes: in an event, and in a tick.
#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/explaining/step/tick.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/presenting/for_desk/logs.h"
#include "app/simulation/analysis/nodes.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/lists.h"
#include "app/support/words/server_names.h"

namespace ui {
namespace {

// The table has the progress of only one leader.
bool is_in_table(const step::Change& change, bool has_progress) {
  // The first words of the changes' names.
  constexpr std::string_view kInTable[] = {"role",    "term",   "vote",    "last",
                                           "stabled", "commit", "applied", "snapshot"};
  const std::string_view word = std::string_view(change.name).substr(0, change.name.find(' '));
  if (word == "match" || word == "next" || word == "progress") return has_progress;
  return std::find(std::begin(kInTable), std::end(kInTable), word) != std::end(kInTable);
}

// Shows "commit 2 → 3". With a node, a click asks where the new value comes from.
Piece change_piece(const PanelContext& c, const Column& page, const std::string& prefix,
                   raft::NodeId node, const step::ShownChange& change) {
  constexpr std::size_t kLongest = 24;
  const Piece shown = named_value(page, change.name.text(),
                                  characters::shortened(change.before.text(), kLongest) + " → " +
                                      characters::shortened(change.after.text(), kLongest));
  if (node == raft::kNoNode) return shown;
  return askable(c, prefix, shown,
                 change.entry != 0 ? why::Question{why::Asks::kCell, node, {{change.entry}, {}}}
                                   : question_of_name(node, change.value));
}

struct ChangedNode {
  raft::NodeId node;
  std::vector<step::ShownChange> changes;
  std::size_t left_out{};
  std::vector<raft::NodeId> equals{};  // the other nodes with just these changes
};

std::vector<ChangedNode> changed_nodes(const step::TickAccount& tick) {
  static constexpr std::size_t kMost = 4;
  const auto beyond = [](const auto& all) { return all.size() - std::min(all.size(), kMost); };
  std::vector<ChangedNode> rows;
  for (const analysis::NodeChange& node : tick.nodes) {
    ChangedNode row{node.node, step::shown_changes(tick, node, kMost),
                    beyond(node.entries) + beyond(node.keys)};
    const auto equal = std::find_if(rows.begin(), rows.end(), [&row](const ChangedNode& other) {
      return other.left_out + row.left_out == 0 && other.changes == row.changes;
    });
    if (equal != rows.end()) {
      equal->equals.push_back(node.node);
    } else if (!row.changes.empty()) {
      rows.push_back(std::move(row));
    }
  }
  return rows;
}

}  // namespace

void draw_tick_changes(PanelContext& c, Column& page, const step::TickAccount& tick) {
  // Within the tick, a node may not have its new values yet.
  const bool asks = c.part<Stepping>().tick_on_stage() != nullptr;
  for (const ChangedNode& row : changed_nodes(tick)) {
    Pieces values;
    for (const step::ShownChange& change : row.changes)
      values.push_back(change_piece(c, page, "tick.", asks ? row.node : raft::kNoNode, change));
    if (row.left_out > 0)
      values.push_back(piece::label(tr("and {1} more", row.left_out), page.type().faint));
    if (!row.equals.empty())
      values.push_back(
          piece::text(tr("likewise {1}", words::node_list(row.equals).text()), page.type().small));
    const std::string name = words::short_name(row.node);
    const Piece label = piece::touchable(
        "tick.row:" + name, piece::label(name, bold(page.type().small)), {}, [&c, node = row.node] {
          c.state.selected = scene::Target::of_node(node);
          show_selection(c.state);
        });
    page.gap(Gap::kSmall);
    page.between({label}, [&](Column& right) { right.flow(values, Gap::kNone); });
  }
}

// Leaves out what the table shows.
void draw_step_state(const PanelContext& c, Column& page, const step::NodeAccount& node) {
  constexpr std::size_t kMost = 12;
  Pieces values;
  std::size_t count{};
  const sim::NodeView* const leader = presenting::marking_leader(c.view, c.state.selected_node());
  const bool has_table = c.layout.table.h > 0;
  const bool has_progress =
      leader == nullptr || leader->id == node.node || !analysis::leads(*c.view.node(node.node));
  for (const step::Change& change : node.changes) {
    // A timer counts only where nothing else has changed. The input names a finished sync.
    const bool is_noise = change.minor != node.changes.front().minor || change.name == "syncs";
    if (is_noise || (has_table && is_in_table(change, has_progress)) || ++count > kMost) continue;
    values.push_back(
        change_piece(c, page, "step." + change.name + ":", node.node, step::on_screen(change)));
  }
  if (values.empty()) return;
  if (count > kMost)
    values.push_back(piece::label(tr("and {1} more", count - kMost), page.type().faint));
  values.insert(values.begin(), piece::label(tr("Changed"), bold(page.type().small)));
  page.flow(values, Gap::kSmall);
}

}  // namespace ui
